import ArgumentParser
import Lessons
import Shell

/// `raft-tui lessons`: lists the lessons.
struct ListLessons: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lessons", abstract: "List the lessons.")

    func run() {
        Console.print(heading: "lesson  what it shows")
        let (onEtcd, onPrograms) = (Set(Lesson.onEtcd.map(\.name)), Set(Lesson.onPrograms.map(\.name)))
        for lesson in Lesson.all {
            let others =
                (onEtcd.contains(lesson.name) ? ["etcd"] : [])
                + (onPrograms.contains(lesson.name) ? ["your own program"] : [])
            let note = others.isEmpty ? "" : " (also with --on \(others.joined(separator: " or ")))"
            Console.print("\(lesson.name)  \(lesson.title)\(note)")
        }
        Console.print(heading: "The course also has exercises, stories and tasks: start raft-tui, and press s.")
    }
}
