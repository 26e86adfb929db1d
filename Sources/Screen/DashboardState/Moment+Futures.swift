import Futures
import RaftAudit
import RaftCore
import ScreenContent
import ScriptPlayer

// The futures of the moment on the screen. Nothing is kept for them, so they cost nothing while their view is closed.

extension Moment {
    package func outlook() throws(BoardError) -> Outlook {
        let typed = activeLesson?.typed
        if typed?.given.brokenRule != nil { throw BoardError("these logs can't exist") }
        // The answers don't wait for the nodes to start.
        if let typed, activeLesson?.phase.hasEnded == false { return Outlook(typed.board) }
        var board = try Board(disksOf: clusterState, from: run.look?.first ?? 1)
        for node in board.rows.indices { board.rows[node].name = run.names[NodeID(node + 1)] }
        if run.shownAudit.safety.findings.contains(where: isShown) { throw BoardError("a safety property was broken") }
        board.omitted += omittedEntries
        return Outlook(board)
    }

    /// The number by which the indices on the user's board exceed those on the nodes.
    package var omittedEntries: UInt64 {
        activeLesson?.typed.map { $0.given.hasRealIndices ? 0 : $0.given.omitted } ?? 0
    }

    /// The way in which the user starts an election; `nil` while a script does that.
    package var electionInput: Picture.ElectionInput? {
        guard !isStaged, activeLesson?.isWorking != true, !activity.isTrace else { return nil }
        if let task = activity.task {
            // The advice to elect or to write could lead away from the goals.
            let hasLeader = !clusterState.leaders.isEmpty
            if task.isSolved || task.showing != nil || task.hasTrouble { return hasLeader ? nil : .unwanted }
            if run.shownRecent.hasOpenCampaign { return .unwanted }
            if hasLeader { return nil }
        }
        return hasConsole ? .console : display.hasButtons ? .tap : .key(selected: selected)
    }

    /// The chosen entry; `nil` if a node is chosen, or the entry is gone.
    package var chosenEntry: LogPosition? {
        run.viewport.entry.flatMap { (try? outlook())?.board.entries.contains($0) == true ? $0 : nil }
    }
}
