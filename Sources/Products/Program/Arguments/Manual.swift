import ArgumentParser
import Canvas
import Dashboard
import Essentials
import Platform
import Script
import TextColumns

/// The manual page, made from the subcommands' descriptions and from the dashboard's help.
enum Manual {
    /// The page in the macros of man(7).
    static var page: String {
        """
        .TH RAFT-TUI 1 \(LocalTime.now("%Y-%m-%d")) "\(RaftTUI.configuration.version)"
        .SH NAME
        raft-tui \\- \(text(RaftTUI.configuration.abstract))
        .SH SYNOPSIS
        .B raft-tui
        [\\fIsubcommand\\fR] [\\fIoptions\\fR]
        .SH DESCRIPTION
        \(text(RaftTUI.configuration.discussion))
        .SH SUBCOMMANDS
        \(subcommands)
        \(Help.topics.filter { $0.name != "signs" }.map(section).joined(separator: "\n"))
        .SH ENVIRONMENT
        .TP
        .B NO_COLOR
        If it is set and \\-\\-theme is not given, the theme is mono.
        .TP
        .B XDG_STATE_HOME
        The file raft\\-tui/history in this directory keeps the typed commands.
        The default is ~/.local/state.
        .SH EXIT STATUS
        0 on success,
        1 if an expectation failed or a property of Raft was broken,
        2 if the program could not do what it was asked,
        64 for invalid arguments,
        128 and the signal's number after a signal.

        """
    }

    // MARK: - Subcommands

    /// The description that ArgumentParser prints for `--experimental-dump-help`.
    private struct Description: Decodable {
        var command: Command
    }

    private struct Command: Decodable {
        var commandName: String
        var abstract: String?
        var discussion: String?
        var shouldDisplay: Bool
        var subcommands: [Command]?
        var arguments: [Argument]?
    }

    private struct Argument: Decodable, Hashable {
        struct Name: Decodable, Hashable {
            var kind: String
            var name: String
        }

        var kind: String
        var abstract: String?
        var valueName: String?
        var names: [Name]?
        var defaultValue: String?
        var allValues: [String]?
        var isOptional: Bool
        var shouldDisplay: Bool
    }

    private static var subcommands: String {
        guard let description = try? JSONDecoder().decode(Description.self, from: Data(RaftTUI._dumpHelp().utf8)) else {
            preconditionFailure("ArgumentParser describes the subcommands in a form that this page can't read")
        }
        // ArgumentParser adds a help command of its own at the end.
        let commands = (description.command.subcommands ?? []).dropLast().filter(\.shouldDisplay)
        let open = commands.first { $0.commandName == Open._commandName }
        return commands.map { command in
            let all = arguments(of: command)
            let shared = command.commandName == open?.commandName ? [] : open.map(arguments) ?? []
            let hasShared = !shared.isEmpty && Set(shared).isSubset(of: all)
            let own = hasShared ? all.filter { !shared.contains($0) } : all
            let positional = all.filter { $0.kind == "positional" }.map { argument in
                let value = "\\fI\(argument.valueName ?? "")\\fR"
                return argument.isOptional ? " [\(value)]" : " \(value)"
            }
            return """
                .SS "raft\\-tui \(command.commandName)\(positional.joined())"
                \(text(command.abstract ?? ""))
                \(text(command.discussion ?? ""))
                \(own.map(item).joined(separator: "\n"))
                \(hasShared ? ".PP\nIt also has the options of \\fBraft\\-tui open\\fR." : "")
                """
        }.joined(separator: "\n").split(separator: "\n").joined(separator: "\n")
    }

    private static func arguments(of command: Command) -> [Argument] {
        (command.arguments ?? []).filter { $0.shouldDisplay && !["help", "version"].contains($0.valueName) }
    }

    private static func item(_ argument: Argument) -> String {
        let names = (argument.names ?? []).map { ($0.kind == "long" ? "--" : "-") + $0.name }.joined(separator: ", ")
        let value = argument.kind == "flag" ? "" : "\\fI\(text(argument.valueName ?? ""))\\fR"
        let form = [names.isEmpty ? "" : "\\fB\(text(names))\\fR", value].filter { !$0.isEmpty }.joined(separator: " ")
        let values = argument.allValues.map { " One of \($0.joined(separator: ", "))." } ?? ""
        let defaultValue = argument.defaultValue.map { " (default: \($0))" } ?? ""
        return ".TP\n\(form)\n\(text((argument.abstract ?? "") + values + defaultValue))"
    }

    // MARK: - The help

    /// How a key or command is written, in one line, because the macro for its heading takes only one.
    private static func form(_ entry: HelpEntry) -> String { text(entry.form).replacing("\n", with: " ") }

    private static func section(_ topic: Help.Topic) -> String {
        let groups = topic.groups.map { group in
            let items = group.entries.map { ".TP\n.B \(form($0))\n\(text($0.sentence))" }
            return (topic.groups.count == 1 ? [] : [".SS \(text(group.title))"]) + items
        }
        return ([".SH \(topic.name.uppercased())"] + groups.joined()).joined(separator: "\n")
    }

    /// Escapes text for roff, and wraps it, because roff limits the length of a line.
    private static func text(_ text: String) -> String {
        Glyph.wrapped(text.replacing("\n", with: " "), columns: 72).map { line in
            let escaped = line.replacing("\\", with: "\\e").replacing("-", with: "\\-").replacing("…", with: "...")
            return escaped.hasPrefix(".") || escaped.hasPrefix("'") ? "\\&" + escaped : escaped
        }.joined(separator: "\n")
    }
}
