import ClusterControl
import Dashboard
import Homework
import KeyValue
import Moment
import RaftEvents
import RaftSimulator
import Script

// A task is played by writing its script: after each command, simulated nodes play the whole script again.

extension EffectRunner {
    /// Starts a task, with the script that the student has left it with.
    func open(_ task: Script, named name: String) {
        let fresh = Workbench(task, named: name)
        stage.presenter = nil
        stage.workbench = fresh
        update(.beganTask)
        playTask()
        if fresh.isBuiltIn, let kept = keptScript(ofTask: name) { rewriteTask(to: kept) }
    }

    /// Replaces the script, and shows its end. The screen stays as it is if the script can't be read.
    package func rewriteTask(to text: String) {
        stage.workbench?.draft.text = text
        playTask()
    }

    /// Adds a command as a line, unless the task or the cluster refuses it.
    func addToTask(_ command: Command) throws(CommandError) {
        guard let before = stage.workbench else { return }
        if let problem = before.problem, command != .undo, command != .reset {
            throw CommandError("\(problem): correct the script, undo, or reset")
        }
        guard command.name != .load else {
            throw CommandError("a task is played again after each command, which a load makes too slow: write with set")
        }
        guard command.name != .compact, command.name != .defragment else { throw .onlyEtcd }
        var draft = before.draft
        try draft.add(command)
        if command == .undo {
            let removed = before.draft.text.dropFirst(draft.text.count).prefix { !$0.isNewline }
            update(.done("takes back \(removed)"))
        } else if let call = try tryOut(draft, endingWith: command) {
            update(.called(call, line: command.description))
        }
        let answer = command.capability == .calls ? "\(command) is in your script" : dashboard?.run.notice.text ?? ""
        rewriteTask(to: draft.text)
        // The notice covers a row of keys, so it stays only if the picture may not answer the command.
        let isDrawn =
            command.capability == .calls || [.kill, .revive, .timeout, .partition, .heal].contains(command.name)
        let isSeen = dashboard.map { $0.moment.hasConsole || isDrawn && $0.moment.lens == nil } ?? true
        if !isSeen, stage.workbench?.problem == nil { update(.done(answer)) }
        if before.isBuiltIn { keep(draft.text, ofTask: before.name) }
    }

    /// Plays a script unseen, and throws if its last command is refused. Returns that command's call, if it makes one.
    private func tryOut(_ draft: Draft, endingWith command: Command) throws(CommandError) -> UInt64? {
        var lastCall: UInt64?
        let ending = try draft.play(on: SimulatedCluster.forHomework) { event in
            guard case .client(let typed) = command, case .called(let call) = event.kind else { return }
            if call.request == typed.request { lastCall = call.call }
        }
        guard let ending else { return lastCall }
        // The student has typed no line with a number.
        if ending.isRefusal { throw CommandError(String(ending.problem.drop { $0 != ":" }.dropFirst(2))) }
        return nil
    }

    private func playTask() {
        guard let workbench = stage.workbench else { return }
        var events: [Event] = []
        // The events are over, so nothing reacts to them.
        func flush() {
            if let last = events.last { _ = show(.events(events, now: last.at)) }
            events = []
        }
        do {
            update(.restarted(.task(try workbench.state())))
            let ending = try workbench.draft.play(on: SimulatedCluster.forHomework) { event in
                events.append(event)
                if events.count >= 1_000 { flush() }
            }
            flush()
            stage.workbench?.problem = ending?.isRefusal == false ? ending?.problem : nil
        } catch {
            stage.workbench?.problem = error.description
        }
        update(stage.workbench?.problem.map { .refused($0) } ?? .done(""))
    }
}
