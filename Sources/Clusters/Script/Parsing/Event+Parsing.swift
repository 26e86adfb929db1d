import RaftEvents

extension Event {
    /// The decoded event with the command that its text stands for. Other events stay as they are.
    package var parsingCommand: Event {
        guard case .command(let done) = kind else { return self }
        return Event(at: at, sequence: sequence, kind: .command(done.parsed))
    }
}

extension CommandDone {
    /// The event with the command that its text stands for, if there is one.
    ///
    /// Only the standard spelling counts. The prompt's synonyms could turn a remark into a command.
    package var parsed: CommandDone {
        guard var parser = try? LineParser(text, nodes: nil) else { return self }
        guard let word = parser.take(), let name = CommandName(rawValue: word.name) else { return self }
        guard let command = try? parser.command(name), parser.next == nil else { return self }
        return CommandDone(command, takesBack: takesBack)
    }
}
