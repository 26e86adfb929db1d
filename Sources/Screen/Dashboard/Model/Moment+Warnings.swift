import DashboardState
import RaftCore
import RaftEvents
import ScreenContent

// The answers to the first press of a key that destroys something. A second press confirms it.

extension Moment {
    /// True in `watch`, where the nodes are servers that may store real data.
    private var isOnServers: Bool { clusterState.kind == .watched && !activity.isTrace }

    /// People press `w` in order to write.
    var warningOfWipe: Advice {
        let node = run.name(of: selected)
        if isOnServers { return "press w again to wipe the disk of the real server \(node)" }
        return "press w again to wipe the disk of \(node); \(recipe(for: .write)) writes a value"
    }

    /// A wiped server that starts again can't get its disk back by a command.
    var warningOfEmptyStart: Advice? {
        guard isOnServers, selectedNode?.isWiped == true else { return nil }
        return "press x again to start \(run.name(of: selected)) empty; raft-tui heal would bring its disk back"
    }

    var warningOfPowerCut: Advice? {
        isOnServers ? "press P again to cut the power of the real server \(run.name(of: selected))" : nil
    }

    /// Only the first invented value needs a confirmation.
    func warningOfInventedValue(by key: String) -> Advice? {
        guard isOnServers, run.lastWritten == 0 else { return nil }
        return "press \(key) again to write \(nextWriteText) on the real servers, over any value that x has"
    }
}
