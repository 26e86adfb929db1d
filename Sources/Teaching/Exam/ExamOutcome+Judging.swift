import KeyValue
import OutsideView
import ProgramCluster
import RaftAudit
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

extension ExamOutcome {
    /// Judges a scenario that was played.
    init(of run: ExamRun, _ mistake: Mistake?) {
        let state = run.player.auditedState
        let trace = run.trace
        let finding = state.audit.firstFinding
        if trace.contains(where: \.isWithoutData) {
            self = .noData
        } else if let reason = run.reader.misreading, finding?.property != .linearizability,
            run.reader.dialect.numbering.conflict == nil
        {
            self = .relearned(reason)
        } else if let finding {
            self = .broken(finding)
        } else if let end = state.clusterState.nodes.first(where: { $0.failure != nil }) {
            self = .ended("\(end.id): \(end.failure ?? "")")
        } else if mistake?.sign == .refusedVote, state.audit.safety.unchecked == 0,
            let refusal = RefusedVote.first(in: trace)
        {
            self = .refusedVote(refusal)
        } else if let end = trace.lazy.compactMap(\.threadEnd).first {
            self = .ended(end)
        } else if state.audit.safety.unchecked > 0 {
            self = .unread(trace.gap ?? state.audit.safety.gaps.min() ?? "some messages aren't understood")
        } else if state.audit.isUndecided {
            self = .undecided
        } else {
            self = ExamOutcome.course(of: run, mistake)
        }
    }

    /// Judges a run whose messages are understood and break no rule.
    private static func course(of run: ExamRun, _ mistake: Mistake?) -> ExamOutcome {
        let situations = run.player.auditedState.audit.safety.situations
        if situations.contains(.ignoredTerm) { return .ignoredTerm }
        if case .failed(let line, let reason) = run.outcome { return failure(of: run, at: line, reason, mistake) }
        // A node that leads already needs no timeout.
        if mistake != nil, let omission = run.player.omissions.first(where: { $0.rejected?.isTimeout != true }) {
            return .missed(omission.sentence)
        }
        if mistake?.situation == .laterTerm, QuietLeader.wasDeposedByRequest(NodeID(1), in: run.trace) {
            return .missed("a request has brought the later term to the leader, and not only answers")
        }
        if mistake?.situation == .longerLog, run.reader.dialect.lacksCandidateLog {
            return .unread("no fields of a vote request are known to say where the log ends: see --print-dialect")
        }
        if let situation = mistake?.situation {
            return situations.contains(situation)
                ? .held : .missed("the nodes never came into the situation in which the mistake shows")
        }
        return run.player.script.statements.contains(where: \.isRead) && !run.trace.hasServedClients
            ? .noClients : .held
    }

    /// Judges a run whose script has failed at a line.
    private static func failure(of run: ExamRun, at line: Int, _ reason: String, _ mistake: Mistake?) -> ExamOutcome {
        let rest = run.player.script.statements.drop { $0.line < line }
        if case .wait(.not(.role(.node(let node), .leader)), _)? = rest.first?.kind,
            QuietLeader.hasSteppedDown(node, in: run.trace)
        {
            return .held
        }
        if mistake?.sign == .silence, !rest.dropFirst().contains(where: \.isWait) {
            if case .expect(.result)? = rest.first?.kind { return .unservedWrite }
            return .silence(reason)
        }
        let sentence = "line \(line): \(reason)"
        if case .expect? = rest.first?.kind { return .missed(sentence) }
        // On a busy machine, another node may have become the leader.
        return run.player.clusterState.leader == nil ? .stopped(sentence) : .missed(sentence)
    }
}

extension Command {
    fileprivate var isTimeout: Bool { if case .nodes(.timeout, _) = self { true } else { false } }
}

extension Statement {
    fileprivate var isWait: Bool { if case .wait = kind { true } else { false } }
    fileprivate var isRead: Bool { if case .command(.client(let call)) = kind { call.request.isRead } else { false } }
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
