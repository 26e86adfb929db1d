import Basics
import DashboardState
import RaftAudit
import RaftEvents
import ScreenContent

/// The audit's result at the moment on the screen.
package struct ShownVerdict: Hashable, Sendable {
    /// The state of Raft's safety properties.
    package enum Safety: Hashable, Sendable {
        case holds
        /// A part of the run wasn't checked, for this reason.
        case unproven(String)
        /// The cluster reveals nothing that could be checked.
        case unchecked
        case broken
        /// The nodes themselves report these alarms.
        case alarms([String])
    }

    /// The state of the clients' results.
    package enum Calls: Hashable, Sendable {
        case linearizable, unproven, notLinearizable
        /// A read that skips Raft's check has returned an old value, and its client is still on the screen.
        case staleRead
        case earlierStaleRead
    }

    package let safety: Safety
    package let calls: Calls
    /// True if an entry was committed, and no node has it any more.
    package let isCommitLost: Bool

    package init(_ moment: Moment) {
        safety = moment.safety
        calls = moment.calls
        isCommitLost = moment.run.shownRecent.peaks.lostCommit(in: moment.clusterState) != nil
    }

    /// The words for everything that has gone wrong, the worst first.
    package var alarms: [String] {
        var words: [String] = []
        if case .alarms(let names) = safety { words.append("ALARM " + names.joined(separator: " ")) }
        if safety == .broken { words.append("NOT SAFE") }
        if calls == .notLinearizable { words.append("NOT LINEARIZABLE") }
        if calls == .staleRead, safety != .broken { words.append("STALE READ") }
        return words + (isCommitLost ? ["COMMIT LOST"] : [])
    }
}

extension Moment {
    fileprivate var safety: ShownVerdict.Safety {
        guard clusterState.shows(.messages) else {
            let alarms = Set(clusterState.nodes.flatMap { $0.report?.alarms ?? [] }).sorted()
            return alarms.isEmpty ? .unchecked : .alarms(alarms)
        }
        let audit = run.shownAudit.safety
        if audit.findings.contains(where: isShown) { return .broken }
        let isJudged = audit.unchecked == 0 && !audit.judged.isEmpty && !clusterState.nodes.isEmpty
        return isJudged ? .holds : .unproven(uncheckedPart)
    }

    fileprivate var calls: ShownVerdict.Calls {
        guard clusterState.shows(.messages) else { return .unproven }
        let audit = run.shownAudit.clients
        if audit.findings.contains(where: isShown) { return .notLinearizable }
        if let stale = run.staleReads.first, stale.sequence <= clusterState.sequence {
            return showsStaleRead ? .staleRead : .earlierStaleRead
        }
        let isChecked = audit.unchecked == 0 && (clusterState.shows(.settings) || audit.checked > 0)
        return isChecked ? .linearizable : .unproven
    }

    /// The part of the run whose safety the audit couldn't check.
    var uncheckedPart: String {
        let audit = run.shownAudit
        if audit.isMidway { return "start wasn't seen" }
        if clusterState.droppedEvents > 0 { return "events were dropped" }
        if run.derived.earlierVerdict?.isSafetyProven == false { return "earlier run unchecked" }
        if audit.safety.unchecked == 0 { return "nothing checked yet" }
        if !clusterState.shows(.decisions) { return audit.safety.unchecked.of("step", "steps") + " unchecked" }
        let namesResume = run.derived.resumeEnd > 0 && sizeClass == .large
        return namesResume ? "entries before the resume unchecked" : "old entries unchecked"
    }
}
