import ClusterControl
import RaftEvents

extension Command {
    /// Parses a command.
    ///
    /// - Parameter nodes: The cluster's size, if known.
    /// - Throws: ``CommandError`` if the line is invalid, or isn't a command.
    package static func reading(_ line: String, nodes: Int?) throws(CommandError) -> Command {
        let kind: Statement.Kind?
        do throws(ScriptError) { kind = try Statement.Kind(parsing: line, nodes: nodes) } catch {
            throw CommandError(error.description)
        }
        guard case .command(let command)? = kind else { throw CommandError("'\(line)' is not a command") }
        return command
    }
}
