import ClusterControl
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

/// A condition on a cluster's state, as in `wait`, `expect` and `when`. `isEqual` is true for `=` and false for `!=`.
package indirect enum Condition: Hashable, Sendable {
    /// A running node leads in the latest term.
    case leader
    /// This node leads in the latest term.
    case leads(NodeID)
    /// The node has this role.
    case role(Subject, StateWord)
    /// A number in the node's state compares like this with a value.
    case number(NodeNumber, Subject, Comparison, UInt64)
    /// The node has this value.
    case node(Subject, isEqual: Bool, NodeValue)
    /// The key has this value on this node; on the leader if `on` is `nil`.
    case key(Bytes, isEqual: Bool, Bytes, Store, on: Subject?)
    /// A message is on its way on this link.
    case message(ClusterState.LinkID)
    /// A leader's index for a follower compares like this with a value.
    case progress(ProgressIndex, ClusterState.LinkID, Comparison, UInt64)
    /// This link is cut.
    case cut(ClusterState.LinkID)
    /// The last result of a client is that of a write of this value; without a value, that of a read of the key.
    case answered(Bytes, Bytes?)
    /// The last result of a client has this name, and this value if one is given.
    case result(isEqual: Bool, String, Bytes?)
    /// The number of acknowledged writes compares like this with a value.
    case acknowledged(Comparison, UInt64)
    /// All running members have the same log on disk, and have committed and applied all of it.
    case converged
    /// The last read missed a write that was acknowledged before it began.
    case stale
    /// No property of Raft is broken.
    case safe
    /// The results of all clients are linearizable.
    case linearizable
    /// This property is broken.
    case violation(Property)
    /// The condition is false.
    case not(Condition)
    /// Both conditions are true at the same time.
    case and(Condition, Condition)

    /// The node that a condition is about.
    package enum Subject: Hashable, Sendable {
        case node(NodeID)
        /// Any node: the condition must be true of at least one. Nodes that are down count only for `role`.
        case any
    }

    /// A comparison of two numbers.
    package enum Comparison: String, Hashable, Sendable, CaseIterable {
        case equal = "="
        case unequal = "!="
        case less = "<"
        case atMost = "<="
        case more = ">"
        case atLeast = ">="

        func holds(_ left: UInt64, _ right: UInt64) -> Bool {
            switch self {
            case .equal: left == right
            case .unequal: left != right
            case .less: left < right
            case .atMost: left <= right
            case .more: left > right
            case .atLeast: left >= right
            }
        }
    }
}

extension Condition {
    /// Whether the condition is known to be true now.
    package func holds(for auditedState: AuditedState) -> Bool { truth(for: auditedState) == true }

    /// Evaluates the condition. Returns `nil` if the events don't decide it: neither the condition nor its negation holds.
    package func truth(for auditedState: AuditedState) -> Bool? {
        var searches = LogSearches()
        return truth(for: auditedState, &searches)
    }

    /// The same for a caller that asks again and again.
    package func truth(for auditedState: AuditedState, _ searches: inout LogSearches) -> Bool? {
        let clusterState = auditedState.clusterState
        switch self {
        case .leader: return clusterState.leader != nil
        case .leads(let node): return clusterState.leader?.id == node
        case .role(let subject, let standing):
            // A node that is down has a role, too.
            return subject.nodes(in: clusterState, areRunning: false).contains { $0.standing == standing }
        case .number(let number, let subject, let comparison, let value):
            return subject.nodes(in: clusterState).contains { comparison.holds(number.value(in: $0), value) }
        case .node(let subject, let isEqual, let value):
            return subject.holds(in: clusterState, isEqual, value.isTrue)
        case .key(let key, let isEqual, let value, let store, let subject):
            let answers = Condition.nodes(subject, in: clusterState).map { node in
                store == .entry
                    ? searches.finds(value, for: key, on: node, auditedState.audit) : store.has(key, value, on: node)
            }
            return answers.contains(isEqual) ? true : answers.contains(nil) ? nil : false
        case .message(let link):
            return clusterState.inFlight.all.contains {
                $0.sent.message.from == link.from && $0.sent.message.to == link.to
            }
        case .progress(let index, let link, let comparison, let value):
            return index.value(for: link, in: clusterState).map { comparison.holds($0, value) }
                ?? (clusterState.shows(.decisions) ? false : nil)
        case .cut(let link): return clusterState.link(from: link.from, to: link.to).isCut
        case .answered(let key, let value):
            switch clusterState.lastAnswered {
            case .get(let read, _)?: return read == key && value == nil
            case .write(.set(let written, let new))?: return written == key && value?.isReported(as: new) ?? false
            default: return false
            }
        case .result(let isEqual, let name, let value):
            guard let result = clusterState.lastReturn?.result else { return !isEqual }
            return (result.name == name && (value?.isReported(as: result.detail) ?? true)) == isEqual
        case .acknowledged(let comparison, let count):
            return comparison.holds(UInt64(clusterState.acknowledgedWrites), count)
        case .converged: return clusterState.isConverged
        case .stale:
            let clients = auditedState.audit.clients.finished
            return clients.isLastReadUndecided ? nil : clients.isLastReadStale
        case .safe:
            guard auditedState.audit.safety.findings.isEmpty else { return false }
            // An audit that missed the cluster's beginning can't call it safe.
            return auditedState.audit.isMidway ? nil : true
        case .linearizable:
            let clients = auditedState.audit.clients.finished
            guard clients.findings.isEmpty else { return false }
            return auditedState.audit.isMidway || clients.undecided > 0 ? nil : true
        case .violation(.linearizability): return Condition.not(.linearizable).truth(for: auditedState)
        case .violation(let property): return auditedState.audit.safety.findings.contains { $0.property == property }
        case .not(let condition): return condition.truth(for: auditedState, &searches).map { !$0 }
        case .and(let one, let other):
            let first = one.truth(for: auditedState, &searches)
            guard first != false else { return false }
            let second = other.truth(for: auditedState, &searches)
            return first == true || second == false ? second : nil
        }
    }

    /// Returns the answer to `expect` at a prompt.
    package func answer(for auditedState: AuditedState) -> String {
        guard let isTrue = truth(for: auditedState) else { return actual(for: auditedState) }
        return isTrue ? "yes: \(self)" : "no: \(actual(for: auditedState))"
    }

    /// False if the condition is the same after this event as before it.
    package func mayChange(at event: Event) -> Bool {
        switch event.kind {
        case .returned: true
        case .sent, .delivered, .lost, .called, .attempted: seesMessages
        default: !isAboutAnswers
        }
    }

    /// The number of conditions that `and` joins.
    package var partCount: Int {
        switch self {
        case .not(let condition): condition.partCount
        case .and(let one, let other): one.partCount + other.partCount
        default: 1
        }
    }

    /// Whether a message can change the condition. The audit checks messages, too.
    private var seesMessages: Bool {
        switch self {
        case .message, .safe, .violation: !isAboutAnswers
        case .not(let condition): condition.seesMessages
        case .and(let one, let other): one.seesMessages || other.seesMessages
        case .leader, .leads, .role, .number, .node, .key, .progress, .cut, .converged, .stale, .linearizable, .result,
            .answered, .acknowledged:
            false
        }
    }

    /// Whether only clients' results can change the condition.
    private var isAboutAnswers: Bool {
        switch self {
        case .stale, .linearizable, .violation(.linearizability), .result, .answered, .acknowledged: true
        case .not(let condition): condition.isAboutAnswers
        case .and(let one, let other): one.isAboutAnswers && other.isAboutAnswers
        case .leader, .leads, .role, .number, .node, .key, .progress, .message, .cut, .converged, .safe, .violation:
            false
        }
    }

    /// The actual state as a sentence, to explain why the condition is false.
    package func actual(for auditedState: AuditedState) -> String {
        let clusterState = auditedState.clusterState
        switch self {
        case .leader, .leads: return clusterState.leader.map { "\($0.id) leads" } ?? "there is no leader"
        case .role(let subject, _):
            return subject.sentence(in: clusterState, areRunning: false) { "\($0.id) is \($0.standing.words)" }
        case .number(let number, let subject, _, _):
            return subject.sentence(in: clusterState) { "\(number.rawValue) of \($0.id) is \(number.value(in: $0))" }
        case .node(let subject, _, let value): return subject.sentence(in: clusterState, value.actual)
        case .key(let key, _, let value, let store, let subject):
            return Condition.sentence(subject, in: clusterState) { store.actual(of: key, value, on: $0) }
        case .message(let link):
            return "\(holds(for: auditedState) ? "a" : "no") message is on its way from \(link.from) to \(link.to)"
        case .progress(let index, let link, _, _):
            return index.value(for: link, in: clusterState).map { "\(index.words(for: link)) is \($0)" }
                ?? (clusterState.shows(.decisions)
                    ? "\(link.from) isn't the leader of \(link.to)" : "unknown: these nodes don't report it")
        case .cut, .answered: return holds(for: auditedState) ? sentence : Condition.not(self).sentence
        case .result: return "the last result is \(clusterState.lastReturn.map { "\($0.result)" } ?? "missing")"
        case .acknowledged: return "\(clusterState.acknowledgedWrites) writes are acknowledged"
        case .converged: return "the logs of the running nodes differ"
        case .stale where truth(for: auditedState) == nil: return "undecided: \(Audit.undecidedReason)"
        case .stale: return "the last read \(auditedState.audit.clients.isLastReadStale ? "is" : "isn't") stale"
        case .safe, .linearizable, .violation:
            let findings = auditedState.audit.findingsSoFar
            if findings.isEmpty, auditedState.audit.isMidway {
                return "unknown: the cluster ran before the watch began"
            }
            if truth(for: auditedState) == nil { return "undecided: \(Audit.undecidedReason)" }
            return findings.isEmpty
                ? "no property was violated" : findings.map { $0.description }.joined(separator: "; ")
        case .not(let condition): return condition.actual(for: auditedState)
        case .and(let one, let other): return (one.holds(for: auditedState) ? other : one).actual(for: auditedState)
        }
    }
}
