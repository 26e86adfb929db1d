import RaftAudit
import RaftCore

extension Catalogue {
    /// Returns where a lowercase word of the manual belongs, as the rest of a sentence that begins with the word; `nil` if
    /// the manual doesn't have it.
    static func usage(of word: String) -> String? {
        if let form = form(with: word, in: [suffixes]) { return "goes after a client's command: set x 1 \(form)" }
        if let rule = Rule.allCases.first(where: { $0.name.lowercased() == word }) {
            return "is a safety rule: rule \(rule.name) on|off"
        }
        if let entry = conditions.entries.first(where: { $0.names.first == word }), !allNames.contains(word) {
            return "begins a condition: expect \(entry.forms[0])"
        }
        if let property = Property.allCases.first(where: { $0.rawValue.lowercased() == word }) {
            return "is a property: expect violation \(property.rawValue)"
        }
        if allNames.contains(word) { return "can't be used here: raft-tui help \(word) explains it" }
        if let form = form(with: word, in: commands + [prompt, scripts]) { return "is part of a command: \(form)" }
        if let form = form(with: word, in: [conditions]) { return "is part of a condition: expect \(form)" }
        if word == "all" { return "stands for every node: revive all" }
        if word == "details" || word == "picture" { return "is a view: the key b shows or hides the details" }
        return subcommands.contains(word) ? "is a subcommand: in a shell, run raft-tui \(word)" : nil
    }

    /// The program's subcommands. A test compares the list with the command line's.
    private static let subcommands = [
        "open", "run", "rules", "simulate", "explore", "soak", "bench", "etcd", "why", "node", "watch", "exam", "go",
        "make", "check", "replay", "lecture", "play", "link", "grade",
    ]

    private static func form(with word: String, in groups: [HelpGroup]) -> String? {
        // Numbers in a form are only examples.
        guard !word.contains(where: { $0.isNumber }) else { return nil }
        return groups.flatMap { $0.entries }.flatMap { $0.forms }.first { form in
            form.split { " []|=".contains($0) }.contains { $0 == word }
        }
    }
}
