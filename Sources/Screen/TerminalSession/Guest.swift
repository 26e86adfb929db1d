import Lessons
import Script
import CommandLineIO

/// Another program's Raft that a cluster's nodes run, such as etcd or the user's own.
package struct Guest {
    package let name: String
    /// The value of `--on` that chooses it, as it is typed in a shell.
    let argument: String
    /// The lessons that work with it.
    package let lessons: [Lesson]

    package init(name: String, argument: String, lessons: [Lesson]) {
        self.name = name
        self.argument = argument
        self.lessons = lessons
    }
}

extension Lesson {
    /// The lesson called `name`.
    ///
    /// - Parameter guest: `nil` for this program's own nodes.
    /// - Throws: ``Failure`` if there is no such lesson, or it doesn't work on `guest`.
    package static func find(_ name: String, on guest: Guest?) throws -> Lesson {
        if let lesson = (guest?.lessons ?? Lesson.all).first(where: { $0.name == name }) { return lesson }
        guard let own = Lesson(named: name) else { throw Failure(unknown(name)) }
        guard let guest else { return own }
        let names = guest.lessons.map(\.name).joined(separator: ", ")
        let others = names.isEmpty ? "None does yet." : "These do: \(names)"
        throw Failure("the lesson \(name) doesn't work on \(guest.name). \(others)")
    }

    /// The script of the lesson called `name`.
    package static func read(_ name: String, on guest: Guest?) throws -> Script {
        let lesson = try find(name, on: guest)
        do { return try lesson.script() } catch { throw Failure("the lesson \(name), \(error)") }
    }
}
