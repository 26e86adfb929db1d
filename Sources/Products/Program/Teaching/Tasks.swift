import ArgumentParser
import CommandLineIO
import Grading
import Homework
import PageLinks
import Script

/// `raft-tui tasks`: lists the tasks for students, or prints one.
struct Tasks: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List tasks for students, or print one.",
        discussion:
            "raft-tui lesson TASK opens one in the dashboard. raft-tui grade checks a student's script with a task.")

    @Argument(help: "A task's name, or a file with a task of your own.", completion: .list(HomeworkTask.names))
    var task: String?

    @Flag(help: "Print the task's hints, too.")
    var hints = false

    @OptionGroup var variant: VariantOption

    @OptionGroup var page: PageOption

    func validate() throws {
        if task == nil, hints || variant.word != nil {
            throw ValidationError("Name a task: raft-tui tasks lists them.")
        }
    }

    func run() throws {
        if let task { return try print(ChosenTask(task, variant)) }
        IgnoredOptions("--page", because: "the list has no links").report()
        let rows = try HomeworkTask.all.map { Console.Row($0.name, try $0.script().title ?? "") }
        Console.print(list: rows, heading: .init("task", "what to build"))
        Console.print(conclusion: "To solve one in the dashboard: raft-tui lesson two-down")
    }

    private func print(_ task: ChosenTask) throws {
        var ending = ["Check your script with: raft-tui grade \(task.arguments) mine.raft"]
        if !hints, !task.script.hints.isEmpty { ending.append("For hints: raft-tui tasks \(task.arguments) --hints") }
        // A link to a file's task contains the whole file, so it is printed only on request.
        let isBuiltIn = HomeworkTask(named: task.name) != nil
        if isBuiltIn, task.variant == nil {
            ending.append("Or solve it in the dashboard: raft-tui lesson \(task.name)")
        }
        if isBuiltIn || page.page != nil && task.original.isOnlyTask {
            let link = try PageLink(isBuiltIn ? .task(task.name) : .script(task.original.description), task.variant)
            ending.append("Or solve it in a browser: \(page.address(of: link))")
        } else {
            IgnoredOptions("--page", because: "the file has more than a task, so it gets no link").report()
        }
        let text = task.script.taskText(named: task.name, showsHints: hints)
        try Console.print(page: text + ending.map { "\n\($0)\n" }.joined())
    }
}
