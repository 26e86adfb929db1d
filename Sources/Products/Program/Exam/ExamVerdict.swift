import Essentials
import KeyValue
import ProgramCluster
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// A scenario's verdict on a program.
struct ExamVerdict {
    var name: ExamResult.Verdict
    var reason: String?
    /// The proof, if a rule was broken.
    var finding: Finding?

    static let held = ExamVerdict(name: .held)

    /// Whether the nodes did what the scenario wants, but not in the order in which the mistake would show. Another run
    /// can say more.
    var isMissed = false
    /// True if late messages can cause this verdict. They can't cause a proof.
    var dependsOnTime = false

    static func notReached(_ reason: String) -> ExamVerdict { ExamVerdict(name: .notReached, reason: reason) }
    static func suspected(_ reason: String) -> ExamVerdict { ExamVerdict(name: .suspected, reason: reason) }
    static func broken(_ finding: Finding) -> ExamVerdict {
        ExamVerdict(name: .broken, reason: finding.sentence, finding: finding)
    }

    /// Judges a scenario that was played.
    init(on run: ExamRun, of mistake: Mistake?) {
        let (state, trace) = (run.player.auditedState, run.trace)
        if trace.contains(where: \.isWithoutData) {
            self = .notReached("the program keeps no data in the directory RAFT_DATA")
        } else if let finding = state.audit.firstFinding {
            self = .broken(finding)
        } else if let end = state.clusterState.nodes.first(where: { $0.failure != nil }) {
            self = .suspected("\(end.id): \(end.failure ?? "")")
        } else if mistake?.sign == .refusedVote, state.audit.safety.unchecked == 0,
            let refusal = RefusedVote.first(in: trace)
        {
            self = .suspected(refusal)
        } else if let end = trace.lazy.compactMap(\.threadEnd).first {
            self = .suspected(end)
        } else if state.audit.safety.unchecked > 0 {
            self = .notReached(trace.gap ?? "some messages aren't understood")
        } else if state.audit.isUndecided {
            self = .notReached("linearizability is undecided: \(Audit.undecidedReason)")
        } else {
            self = ExamVerdict.onCourse(of: run, mistake)
            dependsOnTime = name != .held || mistake?.isAboutTimer == true
        }
    }

    /// Judges a run whose messages are understood and break no rule.
    private static func onCourse(of run: ExamRun, _ mistake: Mistake?) -> ExamVerdict {
        let situations = run.player.auditedState.audit.safety.situations
        if situations.contains(.ignoredTerm) {
            return .suspected("a leader went on for a while after answers had named a later term")
        }
        if case .failed(let line, let reason) = run.outcome { return onFailure(of: run, at: line, reason, mistake) }
        // A node that leads already needs no timeout.
        if mistake != nil, let hint = run.player.hints.first(where: { !$0.contains(": timeout ") }) {
            return .missed(hint)
        }
        if mistake?.situation == .laterTerm, QuietLeader.wasDeposedByRequest(NodeID(1), in: run.trace) {
            return .missed("a request has brought the later term to the leader, and not only answers")
        }
        if let situation = mistake?.situation {
            return situations.contains(situation)
                ? .held : .missed("the nodes never came into the situation in which the mistake shows")
        }
        if run.text.contains("\nget "), !run.trace.hasServedClients {
            return .notReached("the mistake shows in clients' results, but no write or no read has succeeded")
        }
        return .held
    }

    /// Judges a run whose script has failed at a line.
    private static func onFailure(of run: ExamRun, at line: Int, _ reason: String, _ mistake: Mistake?) -> ExamVerdict {
        let rest = run.text.split(separator: "\n", omittingEmptySubsequences: false).dropFirst(max(0, line - 1))
        let words = rest.first?.split(separator: " ") ?? []
        if words.starts(with: ["wait", "not", "role"]), words.count > 3, let node = Int(words[3]),
            QuietLeader.hasSteppedDown(NodeID(node), in: run.trace)
        {
            return .held
        }
        if mistake?.sign == .silence, !rest.dropFirst().contains(where: { $0.hasPrefix("wait") }) {
            let isClient = reason.hasPrefix("expected result")
            return .suspected(isClient ? "a client's write wasn't done, although a majority of the nodes runs" : reason)
        }
        var verdict = notReached("line \(line): \(reason)")
        // On a busy machine, another node may have become the leader.
        verdict.isMissed = run.player.clusterState.leader != nil || words.first == "expect"
        return verdict
    }

    /// Returns this verdict, unless the machine's delays can have caused it.
    func considering(_ lag: ExamLag) -> ExamVerdict {
        dependsOnTime && lag.isSevere ? .notReached("the machine is too busy to deliver messages in time") : self
    }

    private static func missed(_ reason: String) -> ExamVerdict {
        var verdict = notReached(reason)
        verdict.isMissed = true
        return verdict
    }

    private init(name: ExamResult.Verdict, reason: String? = nil, finding: Finding? = nil) {
        (self.name, self.reason, self.finding) = (name, reason, finding)
    }
}

extension [Event] {
    /// True if a write was acknowledged, and a read was answered.
    fileprivate var hasServedClients: Bool {
        var (hasWritten, hasRead) = (false, false)
        for case .returned(let answer) in lazy.map(\.kind) {
            switch answer.result {
            case .ok: hasWritten = true
            case .value, .notFound: hasRead = true
            default: break
            }
        }
        return hasWritten && hasRead
    }

    /// The reason why most rules can't be checked.
    var gap: String? {
        for case .dropped(_, let reason?) in lazy.map(\.kind) { return reason }
        return nil
    }
}

extension Event {
    /// A sentence about a part of a node's program that has ended by a mistake, while the process runs on.
    fileprivate var threadEnd: String? {
        guard case .printed(let printed) = kind, let node = printed.node, printed.line.saysEnd else { return nil }
        return "\(node) runs on after it has printed: \(printed.line)"
    }

    /// Whether a node has started again without its data.
    fileprivate var isWithoutData: Bool {
        if case .node(_, _, .started(let started)) = kind { started.incarnation != .first } else { false }
    }
}
