import RaftCore

/// A message of another program, in the terms of the paper's Figure 2. What isn't known is `nil`.
package struct ReadMessage: Sendable {
    /// The kind of the request, or of the request that is answered.
    package var kind: RequestKind
    package var term: Term
    package var isPreVote = false
    /// The candidate's last entry, or the last one of a snapshot.
    package var last: LogPosition?
    package var previous: LogPosition?
    package var entries: [ObservedEntry]?
    package var commit: LogIndex?
    /// Whether an answer says yes.
    package var answer: Bool?
    /// Whether only the message's type says yes. Then ``highest`` can still say that the follower's log ends earlier.
    package var isNamedYes = false
    /// The highest index that an answer names. It can be the end of the follower's log, or what it wants next.
    package var highest: LogIndex?
    /// The lowest index that an answer names, except 0, which may mean nothing.
    package var lowest: LogIndex?

    /// The message without anything about logs.
    package var withoutLog: ReadMessage {
        ReadMessage(kind: kind, term: term, isPreVote: isPreVote, answer: answer, isNamedYes: isNamedYes)
    }
}

/// The result of decoding a message.
package enum Reading: Sendable {
    case message(ReadMessage)
    /// A message that may be Raft's, but isn't understood. The reason continues a sentence about its type.
    case unclear(String)
    /// A message that nothing shows to be Raft's.
    case unknown

    package var message: ReadMessage? { if case .message(let message) = self { message } else { nil } }
}
