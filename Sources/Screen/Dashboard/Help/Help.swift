import ClusterControl
import RaftCore
import Script
import Views

extension HelpGroup {
    init(_ title: String, _ entries: HelpEntry...) { self.init(title, entries) }
}

/// The help: keys, signs, commands and conditions. `?` shows all of it, and `raft-tui help` a part.
package enum Help {
    /// A part of the help.
    package struct Topic: Sendable {
        /// The word after `raft-tui help`.
        package let name: String
        package let groups: [HelpGroup]
    }

    /// The parts of the help, in the order in which `?` shows them.
    package static let topics = topics(Symbols(isASCII: false))

    /// The same parts, with the signs of a dashboard in ASCII.
    package static let topicsInASCII = topics(Symbols(isASCII: true))

    /// The dashboard's keys.
    private static let keys = Action.groups.map { title, actions in
        // Actions such as those of the digits share a row.
        var listed = Set<HelpEntry>()
        return HelpGroup(title, actions.map { $0.help }.filter { !$0.sentence.isEmpty && listed.insert($0).inserted })
    }

    /// The mouse's actions.
    private static let mouse = HelpGroup(
        "Mouse",
        HelpEntry(
            "Click",
            does:
                "Press a key that the screen names. Cut or heal a link. Select a node, an event, a line, or a message that stands still; a second click opens it."
        ),
        HelpEntry("Wheel", does: "Scroll what is under the pointer."),
        HelpEntry("Shift", does: "Hold it to select text. This works in most terminals."))

    private static func topics(_ symbols: Symbols) -> [Topic] {
        [
            Topic(name: "keys", groups: keys + [mouse]),
            Topic(name: "signs", groups: signs(symbols)),
            Topic(
                name: "commands",
                groups: Catalogue.commands + [Catalogue.suffixes, Catalogue.prompt, Catalogue.synonyms]),
            Topic(name: "scripts", groups: [Catalogue.scripts]),
            Topic(name: "conditions", groups: [Catalogue.conditions]),
        ]
    }

    /// Returns the groups of the help, with only the entries that contain `filter`. Each title begins with its topic,
    /// because keys and commands have groups of the same name.
    ///
    /// - Parameter isEtcd: Whether the nodes run etcd. Adds what differs in etcd, and the commands that only etcd
    ///   has.
    static func groups(matching filter: String, _ symbols: Symbols, isEtcd: Bool = false) -> [HelpGroup] {
        let wanted = filter.lowercased()
        let topics = (isEtcd ? [Topic(name: "What differs in etcd", groups: [etcd])] : []) + topics(symbols)
        return topics.flatMap { topic in
            topic.groups.compactMap { group in
                let name = topic.name.asTitle
                let title = topic.groups.count == 1 ? name : "\(name): \(group.title.lowercased())"
                return HelpGroup(title, group.entries).filtered {
                    (isEtcd || $0.capability != .maintenance)
                        && (wanted.isEmpty || "\($0.form) \($0.sentence)".lowercased().contains(wanted))
                }
            }
        }
    }
}

extension String {
    /// The text with a capital first letter.
    var asTitle: String { prefix(1).uppercased() + dropFirst() }
}
