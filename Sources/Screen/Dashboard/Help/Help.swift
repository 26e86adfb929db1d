import ClusterControl
import DashboardState
import Drawing
import RaftCore
import Script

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
    }.filter { !$0.entries.isEmpty }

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

    /// Returns the topics of the help, with only the entries that contain `filter`, or whose group's title does. Each title
    /// begins with its topic, because keys and commands have groups of the same name.
    ///
    /// - Parameters:
    ///   - isEtcd: Whether the nodes run etcd. Adds what differs in etcd, and the commands that only etcd has.
    ///   - course: The items that a search finds, too.
    static func topics(
        matching filter: String, _ symbols: Symbols, isEtcd: Bool = false, course: [LecturePlan.Part] = []
    ) -> [Topic] {
        let wanted = filter.lowercased()
        let all = (isEtcd ? [Topic(name: "What differs in etcd", groups: [etcd])] : []) + topics(symbols)
        let found = all.map { topic in
            let groups = topic.groups.compactMap { group in
                let name = topic.name.asTitle
                let title =
                    topic.groups.count == 1
                    ? name : "\(name): \(group.title.prefix(1).lowercased())\(group.title.dropFirst())"
                // A letter or two are more likely a key than the beginning of a title.
                let isWhole = wanted.isEmpty || wanted.count > 2 && " \(title.lowercased())".contains(" \(wanted)")
                return HelpGroup(title, group.entries).filtered { entry in
                    guard isEtcd || entry.capability != .maintenance else { return false }
                    return isWhole || "\(entry.form) \(entry.sentence)".lowercased().contains(wanted)
                }
            }
            return Topic(name: topic.name, groups: groups)
        }
        let items = course.filter { wanted.count > 2 && $0.matches(wanted) }.map { HelpEntry($0.name, does: $0.title) }
        let lessons = Topic(
            name: "course", groups: [HelpGroup("In the course, which \(ActionID.lessons.key) lists", items)])
        return found.filter { !$0.groups.isEmpty } + (items.isEmpty ? [] : [lessons])
    }
}

extension String {
    /// The text with a capital first letter.
    var asTitle: String { prefix(1).uppercased() + dropFirst() }
}
