import DashboardState
import Futures
import RaftCore
import ScreenContent
import Script
import ScriptPlayer

// Typed logs, and demonstrations of their futures.

extension Model {
    /// Starts nodes with these logs. The cluster or the lesson on the screen returns afterwards.
    mutating func open(_ board: Board) {
        guard moment.hasOwnNodes else { return reject(Model.needsOwnNodes) }
        guard moment.canSetAside || !run.isUsed || run.activity.isScript else { return reject(Model.needsShelf) }
        visit(board.lineWithNames)
    }

    private static let needsOwnNodes = "this needs raft-tui's own nodes: start raft-tui without --on or a trace"
    private static let needsShelf = "this cluster can't be set aside during --trace, or with phones as nodes"

    /// Ends the script of a board. The way to its leader isn't news.
    mutating func open(_ board: StagedBoard, after script: Script) {
        run.pace = Pace()
        run.derived.endPrologue()
        guard board.isLed, let leader = board.leader else { return }
        run.derived.transcript.endPrologue(script)
        if run.viewport.lens == nil { run.viewport.selected = leader.node }
    }

    mutating func editLogs() {
        var board = try? moment.outlook().board
        for node in 0..<(board?.rows.count ?? 0) { board?.rows[node].term = nil }
        if board?.logs.contains([]) == true { board?.omitted = 0 }
        if let typed = run.activeLesson?.typed?.given, typed.logs == board?.logs ?? typed.logs, !run.isUsed {
            board = typed
        }
        openPrompt(board?.lineWithNames ?? "futures ")
    }

    /// Moves to another entry. The first one is the open one with the most copies, if there is any.
    mutating func chooseEntry(by step: Int) {
        guard let outlook = try? moment.outlook() else { return say("without a verdict, no entry can be chosen") }
        let entries = outlook.board.entries
        if entries.allSatisfy({ $0 == run.viewport.entry }) { return say("there is no other entry") }
        guard let index = entries.firstIndex(where: { $0 == run.viewport.entry }) else {
            let open = entries.filter { outlook.fate(of: $0) == .open }
            run.viewport.entry =
                open.max { outlook.board.holders(of: $0).count < outlook.board.holders(of: $1).count } ?? entries.last
            return
        }
        run.viewport.entry = entries[(index + step + entries.count) % entries.count]
    }

    /// Plays the chosen entry's loss or commit, or else the selected node's election.
    mutating func demonstrate(isCommitted: Bool) {
        do throws(BoardError) {
            var outlook = try moment.outlook()
            if run.look != nil { outlook = Outlook(outlook.board.asDrawn) }
            guard let entry = moment.chosenEntry else {
                let node = min(Int(moment.selected.rawValue), outlook.board.rows.count) - 1
                return demonstrate(.demonstration(try outlook.script(electing: node)))
            }
            guard outlook.fate(of: entry) != (isCommitted ? .doomed : .safe) else {
                return say("no future \(isCommitted ? "commits a doomed" : "loses a safe") entry")
            }
            demonstrate(.demonstration(try outlook.script(for: entry, isCommitted: isCommitted)))
        } catch {
            reject(error.description)
        }
    }

    mutating func demonstrateHistory() {
        guard let typed = run.activeLesson?.typed else {
            return say("B is for typed logs, and Left goes back in time; is Caps Lock on?")
        }
        let origin = Origin(typed.origin.given.asDrawn, endsWithLeader: true)
        do { demonstrate(.demonstration(try origin.script())) } catch { reject(error.description) }
    }

    mutating func demonstrate(_ subject: ActivitySubject) {
        guard moment.hasOwnNodes else { return reject(Model.needsOwnNodes) }
        guard moment.canSetAside else { return reject(Model.needsShelf) }
        replaceCluster(by: .start(ActivityStart(subject)))
    }
}
