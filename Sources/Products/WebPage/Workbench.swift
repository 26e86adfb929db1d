import ClusterControl
import Dashboard
import Homework
import Moment
import RaftEvents
import RaftSimulator
import Script
import WebPicture

/// A task with the student's script. The dashboard shows the cluster at the script's end.
struct Workbench {
    private(set) var draft: Draft
    /// Why the script can't be read, or stops early.
    private(set) var problem: String?

    init(_ task: Script) { draft = Draft(for: task) }

    /// Replaces the script, and shows its end. The screen stays as it is if the script can't be read.
    mutating func replace(by text: String, in model: inout Model) {
        draft.text = text
        show(in: &model)
    }

    /// Adds a command as a line, unless the cluster refuses it.
    mutating func add(_ command: Command, in model: inout Model) throws(CommandError) {
        if let problem, command != .undo { throw CommandError("\(problem): correct the script, or undo") }
        let before = draft.text
        try draft.add(command)
        guard let refusal = show(in: &model), command != .undo else { return }
        replace(by: before, in: &model)
        throw CommandError(refusal)
    }

    /// Plays the script from its beginning. Returns why its last command was refused.
    @discardableResult
    private mutating func show(in model: inout Model) -> String? {
        model.setup.task = (draft.text, draft.task.writes)
        var events: [Event] = []
        var shown = model
        _ = shown.update(.restarted)
        func flush() {
            if let last = events.last { _ = shown.update(.events(events, now: last.at)) }
            events = []
        }
        let ending: (problem: String, isRefusal: Bool)?
        do {
            ending = try draft.play(on: SimulatedCluster.forHomework) { event in
                events.append(event)
                if events.count >= 1_000 { flush() }
            }
        } catch {
            problem = error.description
            _ = model.update(.refused(error.description))
            return nil
        }
        flush()
        model = shown
        problem = ending?.isRefusal == false ? ending?.problem : nil
        if let problem { _ = model.update(.refused(problem)) }
        return ending?.isRefusal == true ? ending?.problem : nil
    }

    /// Returns what `raft-tui grade` prints.
    func check() throws(CommandError) -> JSON {
        let assessment = try Assessment(of: draft.script(), by: draft.task, on: SimulatedCluster.forHomework)
        return JSON(fields: ["isPassed": JSON(assessment.isPassed), "lines": JSON(strings: assessment.lines)])
    }

    func menus(for model: Model) -> JSON {
        JSON(
            list: draft.menus(for: model.present).map { menu in
                let items = menu.items.map { JSON(strings: [$0.name, $0.command.description]) }
                return JSON(list: [JSON(menu.title), JSON(list: items)])
            })
    }
}
