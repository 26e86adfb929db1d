import RaftAudit
import RaftCore

/// The outcome of a scenario, which determines the verdict and its text.
enum ExamOutcome {
    case held
    case broken(Finding)

    // These are suspected.
    /// A node, or a thread of it, has ended.
    case ended(String)
    /// A node has refused a vote without a known reason.
    case refusedVote(String)
    case ignoredTerm
    /// The scenario's last condition has stayed false.
    case silence(String)
    case unservedWrite

    // These aren't reached.
    case noData
    /// Messages aren't understood.
    case unread(String)
    /// Later messages have changed the meaning of earlier ones. The next run knows it from its start.
    case relearned(String)
    case undecided
    /// The nodes took another course than the scenario needs.
    case missed(String)
    /// The script has stopped without a leader.
    case stopped(String)
    case noClients
    case busyMachine

    var verdict: ExamResult.Verdict {
        switch self {
        case .held: .held
        case .broken: .broken
        case .ended, .refusedVote, .ignoredTerm, .silence, .unservedWrite: .suspected
        case .noData, .unread, .relearned, .undecided, .missed, .stopped, .noClients, .busyMachine: .notReached
        }
    }

    var reason: String? {
        switch self {
        case .held: nil
        case .broken(let finding): finding.sentence
        case .ended(let text), .refusedVote(let text), .silence(let text), .unread(let text), .relearned(let text),
            .missed(let text), .stopped(let text):
            text
        case .ignoredTerm: "a leader went on for a while after answers had named a later term"
        case .unservedWrite: "a client's write wasn't done, although a majority of the nodes runs"
        case .noData: "the program keeps no data in the directory RAFT_DATA"
        case .undecided: "linearizability is undecided: \(Audit.undecidedReason)"
        case .noClients: "the mistake shows in clients' results, but no write or no read has succeeded"
        case .busyMachine: "the machine is too busy to deliver messages in time"
        }
    }

    /// True if another run can say more.
    var canDifferNextTime: Bool {
        switch self {
        case .missed, .relearned: true
        default: false
        }
    }

    /// Returns true if late messages can cause this outcome. They can't cause a proof.
    func dependsOnTime(in mistake: Mistake?) -> Bool {
        switch self {
        case .held: mistake?.isAboutTimer == true
        case .ignoredTerm, .silence, .unservedWrite, .missed, .stopped, .noClients: true
        case .broken, .ended, .refusedVote, .noData, .unread, .relearned, .undecided, .busyMachine: false
        }
    }

    /// Returns this outcome, unless the machine's delays can have caused it.
    func considering(_ lag: ExamLag, in mistake: Mistake?) -> ExamOutcome {
        dependsOnTime(in: mistake) && lag.isSevere ? .busyMachine : self
    }
}
