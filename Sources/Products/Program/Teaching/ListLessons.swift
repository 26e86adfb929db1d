import ArgumentParser
import CommandLineIO
import Lessons

/// `raft-tui lessons`: lists the lessons.
struct ListLessons: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lessons", abstract: "List the lessons.")

    func run() {
        let (onEtcd, onPrograms) = (Set(Lesson.onEtcd.map(\.name)), Set(Lesson.onPrograms.map(\.name)))
        let rows = Lesson.all.map { lesson in
            let others =
                (onEtcd.contains(lesson.name) ? ["etcd"] : [])
                + (onPrograms.contains(lesson.name) ? ["your own program"] : [])
            let note = others.isEmpty ? "" : " (also with --on \(others.joined(separator: " or ")))"
            return Console.Row(lesson.name, lesson.title + note)
        }
        Console.print(list: rows, heading: .init("lesson", "what it shows"))
        Console.print(conclusion: "The course also has exercises, stories and tasks: start raft-tui, and press s.")
    }
}
