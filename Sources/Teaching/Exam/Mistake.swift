import RaftAudit
import Script

/// A mistake that students make often in their own Raft, as a scenario that provokes it. A correct node passes it.
package struct Mistake: BuiltInScript {
    package static let kind = "mistake"
    /// The name by which it is called, like `cut-always`.
    package let name: String
    package let text: String
    /// The rule that the mistake breaks, from the script's first line.
    package let title: String
    package let sign: Sign
    /// The situation in which the mistake shows, where the audit can tell whether a node was in it.
    package let situation: Situation?
    /// True if an election acquits the node. Late messages make a wrong node stand for election, too.
    package let isAboutTimer: Bool

    /// The sign of a mistake.
    package enum Sign: Sendable {
        /// Messages or answers that break a rule.
        case proof
        /// The last condition that the script waits for stays false. That is no proof: the program may only be slow.
        case silence
        /// A refused vote without a known reason. That is no proof: a node may have reasons that its messages don't show.
        case refusedVote
    }

    private init(_ name: String, _ sign: Sign = .proof, in situation: Situation? = nil, isAboutTimer: Bool = false) {
        self.isAboutTimer = isAboutTimer
        (self.name, self.sign, self.situation) = (name, sign, situation)
        text = Mistake.text(ofFile: "\(name).raft")
        title = (try? Script(parsing: String(text.prefix { $0 != "\n" }), nodes: nil))?.title ?? name
    }

    /// The mistakes: those of elections, of logs, and of clients.
    package static let all = [
        Mistake("no-retry", .silence), Mistake("restless", .silence, isAboutTimer: true),
        Mistake("old-leader", .silence, isAboutTimer: true),
        Mistake("no-step-down", .silence, in: .laterTerm), Mistake("late-term", .refusedVote),
        Mistake("stale-replies", in: .oldVotes), Mistake("lost-vote", in: .votedBeforeLeader),
        Mistake("longest-log", in: .longerLog), Mistake("blind-heartbeat", in: .missingEntry),
        Mistake("cut-always", in: .lateMessage), Mistake("match-by-length", in: .partCopied),
        Mistake("old-term-commit", in: .earlierTerm), Mistake("old-copies", in: .oldCopies),
        Mistake("commit-unbounded"), Mistake("early-answer"), Mistake("old-clients"), Mistake("followers"),
        Mistake("two-crashes", .silence),
        Mistake("forgetful", in: .restartedLog), Mistake("second-vote", in: .votedBeforeRestart),
    ]
}
