import AudienceServer
import Canvas
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import EffectRunner
import Lessons
import LiveCluster
import RaftCore
import RaftEvents
import RealNode
import Script

// Continuing a saved run.

extension TerminalSession.Options {
    /// Takes over the speed, the colours and the audience's address of a saved run.
    package mutating func adopt(_ run: SavedRun) {
        display.chosenTheme = display.chosenTheme ?? run.theme.flatMap(Theme.init)
        audienceCode = run.audienceCode.flatMap(AudienceCode.init) ?? audienceCode
        if electsInRealTime { speed = ClockSpeed(rate: run.speed, isAutomatic: run.hasAutomaticPace) }
    }

    /// Prepares the session's first cluster. For a resumed lesson it never starts, and leaves the data directory alone.
    func firstRequest() throws -> ClusterRequest {
        guard let run = launch?.resumed else {
            return ClusterRequest(nodes: lecture.first?.script.nodes, isForScript: !lecture.isEmpty)
        }
        guard let cluster = run.cluster else { return ClusterRequest(isForScript: true, beginning: (1, .zero)) }
        // The resumed cluster wipes these disks again, so that `undo` works.
        if case .directory(let path) = cluster.contents {
            try DataDirectory(path: path).unwipe(cluster.faults.wipedNodes)
        }
        let isForScript = if case .script = cluster.contents { true } else { false }
        return ClusterRequest(
            nodes: cluster.nodes, isForScript: isForScript, contents: cluster.contents, committed: cluster.committed,
            lastBareTerm: cluster.lastBareTerm)
    }
}

extension TerminalSession {
    /// Starts the nodes with their faults, and then the lesson at its step.
    func resume(_ run: SavedRun, ignoring lesson: String?) throws {
        let remark = lesson.map { "--resume continues the last run: leave it out to start \($0)" }
        defer { if let remark, dashboard?.run.activity.acceptsInput != false { update(.done(remark)) } }
        guard let saved = run.cluster, options.outsideRaft == nil else {
            if let step = run.step { try open(.lesson(step)) }
            return
        }
        let message = DashboardMessage.resumed(saved.resumption)
        if case .script(let text) = saved.contents {
            let script = try Script(parsing: text, nodes: saved.nodes)
            update(.presenting(script, ActivityStart(.restoring(script, then: run.step, remark: remark))))
            return update(message)
        }
        // No timer may expire before the faults are in place.
        execute(.perform(.freeze))
        clusterManager.cluster?.start()
        revert(to: saved.faults)
        settle()
        if let failure = present.nodes.compactMap(\.failure).first { throw Failure(failure) }
        if let undoStack = saved.undoStack { realNodes?.undoStack = undoStack }
        update(message)
        if let step = run.step { tryOpening(.lesson(step)) }
    }
}
