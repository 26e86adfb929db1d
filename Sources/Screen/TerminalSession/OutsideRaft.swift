import CommandLineIO
import Lessons
import Script

/// Another program's Raft that a cluster's nodes run, such as etcd or the user's own.
package struct OutsideRaft {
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
    /// - Parameter outsideRaft: `nil` for this program's own nodes.
    /// - Throws: ``Failure`` if there is no such lesson, or it doesn't work on `outsideRaft`.
    package static func find(_ name: String, on outsideRaft: OutsideRaft?) throws -> Lesson {
        if let lesson = (outsideRaft?.lessons ?? Lesson.all).first(where: { $0.name == name }) { return lesson }
        guard let own = Lesson(named: name) else { throw Failure(unknown(name)) }
        guard let outsideRaft else { return own }
        let names = outsideRaft.lessons.map(\.name).joined(separator: ", ")
        let others = names.isEmpty ? "None does yet." : "These do: \(names)"
        throw Failure("the lesson \(name) doesn't work on \(outsideRaft.name). \(others)")
    }

    /// The script of the lesson called `name`.
    package static func read(_ name: String, on outsideRaft: OutsideRaft?) throws -> Script {
        let lesson = try find(name, on: outsideRaft)
        do { return try lesson.script() } catch { throw Failure("the lesson \(name), \(error)") }
    }
}
