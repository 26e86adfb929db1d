/// A situation of another program's node in which a certain mistake would have shown. What a node does right outside of
/// it says nothing about the mistake.
package enum Situation: Sendable {
    /// A candidate got enough votes of an earlier term.
    case oldVotes
    /// A leader got an answer with a later term.
    case laterTerm
    /// A leader went on for a while after such an answer. It may have had many others to read before.
    case ignoredTerm
    /// A leader got acknowledgements of an earlier term.
    case oldCopies
    /// A node with a newer log was asked for its vote by one with a longer log.
    case longerLog
    /// A node was asked for its vote after it had restarted in the term of its last vote.
    case votedBeforeRestart
    /// A node was asked for its vote after it had heard the leader in the term of its last vote.
    case votedBeforeLeader
    /// A follower was sent a message whose previous entry it lacks.
    case missingEntry
    /// A follower got an older message after a newer one, and then stood for election.
    case lateMessage
    /// A node stood for election after a restart.
    case restartedLog
    /// A majority had acknowledged only a part of the leader's log.
    case partCopied
    /// A majority had an earlier term's entry, but not one of the leader's own term.
    case earlierTerm
}
