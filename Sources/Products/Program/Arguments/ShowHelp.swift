import ArgumentParser
import Canvas
import ClusterControl
import CommandLineIO
import Dashboard
import Platform
import RaftEvents
import Script
import TerminalSession
import TextColumns

/// `raft-tui help`: the help of a subcommand, or of a key, command or condition of the dashboard.
struct ShowHelp: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "help",
        abstract: "Show the help of a subcommand, or all keys, commands or conditions.",
        discussion: """
            Topics: \(Help.topics.map(\.name).joined(separator: ", ")). A command's name, as in raft-tui help set, shows \
            that command. raft-tui help --man | man -l - opens the manual page.
            """)

    @Argument(
        help: "A subcommand, a topic, or the name of a command.",
        completion: .list(Help.topics.map(\.name) + subcommandNames))
    var topic: String?

    @Flag(help: "Print the manual page.")
    var man = false

    @Flag(help: .hidden)
    var markdown = false

    func run() throws {
        if man { return try Console.print(page: Manual.page) }
        guard let topic else { return try Console.print(page: RaftTUI.helpPage + "\n") }
        let subcommand = ShowHelp.subcommands.first { $0._commandName == topic }
        let groups = ShowHelp.groups(for: topic)
        if markdown {
            return try Console.print(
                page: groups.filter { $0 != Catalogue.synonyms }.map(\.markdown).joined(separator: "\n"))
        }
        let parts = [subcommand.map { RaftTUI.helpMessage(for: $0) }, groups.isEmpty ? nil : ShowHelp.text(of: groups)]
            .compactMap { $0 }
        guard !parts.isEmpty else {
            let names = Help.topics.map(\.name)
            let end = Spelling.end(for: topic, among: names + ShowHelp.subcommandNames + ShowHelp.entryNames)
            throw ValidationError(
                "There is no help on '\(topic)'\(end) Topics are \(names.joined(separator: ", "))."
            )
        }
        try Console.print(page: parts.joined(separator: "\n"))
    }

    private static var subcommands: [any ParsableCommand.Type] { RaftTUI.configuration.subcommands }
    static var subcommandNames: [String] { subcommands.map { $0._commandName } }

    /// The help for the topic called `name`, or for the commands and conditions of that name.
    private static func groups(for name: String) -> [HelpGroup] {
        let isASCII = isatty(STDOUT_FILENO) == 1 && CharacterSupport.prepare().reason != nil
        if let topic = (isASCII ? Help.topicsInASCII : Help.topics).first(where: { $0.name == name }) {
            return topic.groups
        }
        let name = entryNames.contains(name) ? name : Catalogue.entry(for: name)?.names.first ?? name
        let found = groupsOfNames.compactMap { group in group.filtered { $0.names.contains(name) } }
        let isOfClient = CommandName(rawValue: name)?.capability.isCall == true
        return isOfClient ? found + [Catalogue.suffixes] : found
    }

    /// The groups of commands and conditions, whose entries begin with a name.
    private static var groupsOfNames: [HelpGroup] {
        Help.topics.filter { $0.name != "keys" && $0.name != "signs" }.flatMap(\.groups)
    }
    private static var entryNames: [String] { groupsOfNames.flatMap(\.entries).flatMap(\.names) }

    /// The groups in two columns, for a terminal that is 80 columns wide.
    private static func text(of groups: [HelpGroup]) -> String {
        groups.map { group in
            group.rows(left: 26, right: 50).map { row in
                if row.isHeading { return "\(row.left.uppercased())\n" }
                guard !row.right.isEmpty else { return "  \(row.left)\n" }
                return "  \(row.left.padded(to: 28))\(row.right)\n"
            }.joined()
        }.joined(separator: "\n")
    }
}

extension HelpGroup {
    /// The group as a table.
    fileprivate var markdown: String {
        let rows = entries.map { entry in
            let forms = entry.forms.map { "`\($0.replacing("|", with: "\\|"))`" }.joined(separator: " or ")
            return "| \(forms) | \(entry.sentence.replacing("|", with: "\\|")) |\n"
        }
        return "| \(title) | |\n| --- | --- |\n" + rows.joined()
    }
}
