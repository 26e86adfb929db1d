import Basics
import Dashboard
import DashboardState
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

// The way from a running cluster to a saved one, and back.

extension SavedRun.Cluster {
    private static let keysMax = 3
    private static let keyLengthMax = 14

    init(_ state: ClusterState, faults: Faults, contents: SavedRun.Contents, verdict: EarlierVerdict) {
        self.init(nodes: state.began?.nodes ?? state.nodes.count, contents: contents, faults: faults)
        self.faults.isFrozen = false
        self.verdict = verdict
        lastBareTerm = state.lastBareTerm
        let newest = state.nodes.max { $0.applied < $1.applied }
        let own = newest?.store.keys().lazy.filter { Owner(ofKey: $0) == .user }.prefix(Self.keysMax)
        keys = own?.map { String(decoding: $0, as: UTF8.self).abridged(to: Self.keyLengthMax) }
    }

    /// Describes a run of the dashboard.
    ///
    /// - Parameter contents: The disks of real nodes; `nil` for simulated ones.
    package init(of run: Run, at moment: Moment, contents: SavedRun.Contents?) {
        self.init(
            run.present, faults: moment.userFaults(in: run),
            contents: contents ?? .script(run.scriptToResume(savedAt: "at its end")), verdict: run.derived.verdict)
        (console, ended, look) = (run.console.entries, run.ended, run.look)
        (hasOwnWrite, hasChosenValue) = (run.hasOwnWrite, run.hasChosenValue)
        committed = run.lastCommitted
    }

    package var resumption: Resumption {
        var resumption = Resumption()
        resumption.console = ConsoleLog(console)
        (resumption.ended, resumption.look) = (ended, look)
        resumption.hasOwnWrite = hasOwnWrite != false
        resumption.hasChosenValue = hasChosenValue ?? resumption.hasOwnWrite
        resumption.verdict = verdict ?? .unknown
        return resumption
    }
}
