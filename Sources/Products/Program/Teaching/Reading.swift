import Shell
import Script

// Reads the scripts and lessons that are named on the command line.

extension Script {
    /// Reads the script in `file`, or on standard input if `file` is `-`.
    ///
    /// - Throws: ``Failure`` if it can't be read.
    static func read(_ file: String, nodes: Int?) throws -> Script {
        let text = try Files.read(file)
        do {
            return try Script(parsing: text, nodes: nodes)
        } catch {
            throw Failure("\(file == "-" ? "standard input" : file), \(error)")
        }
    }
}

extension Lesson {
    /// The lesson called `name`.
    ///
    /// - Throws: ``Failure`` if there is no such lesson, or it doesn't work on `engine`.
    static func find(_ name: String, on engine: Engine) throws -> Lesson {
        if let lesson = engine.lessons.first(where: { $0.name == name }) { return lesson }
        guard let own = Lesson(named: name) else { throw Failure(unknown(name)) }
        if engine == .raft { return own }
        let names = engine.lessons.map(\.name).joined(separator: ", ")
        throw Failure(
            "the lesson \(name) doesn't work on \(engine). \(names.isEmpty ? "None does yet." : "These do: \(names)")")
    }

    /// The script of the lesson called `name`.
    static func read(_ name: String, on engine: Engine) throws -> Script {
        let lesson = try find(name, on: engine)
        do { return try lesson.script() } catch { throw Failure("the lesson \(name), \(error)") }
    }
}
