import RaftCore
import Script

/// The way through all lessons, exercises, stories and tasks, for a student alone.
package enum Course {
    package enum Kind: String, Hashable, Sendable {
        case lesson, exercise, story, task
    }

    package struct Item: Hashable, Sendable {
        package let kind: Kind
        /// The name of its file, such as `two-down`. No two items have the same.
        package let shortName: String
        package let chapter: String

        /// The name by which it is noted as finished: `commit`, `story logMatching` or `task two-down`.
        package var name: String { Course.name(of: shortName, kind) }
        package var text: String { Lesson.text(ofFile: "\(shortName).raft") }

        package var title: String { Course.titles[shortName] ?? shortName }

        /// The rule of a story; `nil` for other items.
        package var rule: Rule? { Rule.allCases.first { kind == .story && $0.name == shortName } }

        /// The script of a task or an exercise; `nil` for other items.
        package var task: Script? { kind == .task || kind == .exercise ? try? Script(parsing: text, nodes: nil) : nil }
    }

    private struct Chapter {
        let title: String
        let contents: [(kind: Kind, name: String)]

        var items: [Item] { contents.map { Item(kind: $0.kind, shortName: $0.name, chapter: title) } }
    }

    /// The shortest way through elections, replication, safety and clients. An exercise follows the lesson that prepares it.
    package static let core: [Item] = Chapter(
        title: "Core",
        contents: [
            (.lesson, "copies"), (.lesson, "basics"), (.exercise, "new-leader"), (.lesson, "election"),
            (.exercise, "vote-twice"), (.lesson, "leader-crash"), (.lesson, "commit"), (.lesson, "minority"),
            (.exercise, "overwrite"), (.lesson, "who-may-lead"), (.exercise, "old-log-wins"), (.lesson, "figure-7"),
            (.lesson, "figure-8"), (.lesson, "test-safety"), (.lesson, "exactly-once"),
        ]
    ).items

    /// A story with the same events as an exercise comes much later, as a review.
    private static let furtherReading = [
        Chapter(
            title: "Elections (further reading)",
            contents: [
                (.task, "first-write"), (.task, "two-down"), (.lesson, "split-vote"), (.exercise, "no-winner"),
                (.story, "stepDownOnLaterTerm"), (.task, "two-leaders"), (.exercise, "half-enough"),
                (.lesson, "test-elections"),
            ]),
        Chapter(
            title: "Replication (further reading)",
            contents: [
                (.exercise, "lone-commit"), (.lesson, "availability"), (.story, "refuseEarlierTerm"),
                (.story, "logMatching"), (.story, "truncateWholeTail"), (.story, "truncateOnlyOnConflict"),
                (.story, "commitOnlyProven"), (.task, "lost-entry"), (.lesson, "snapshot"),
                (.story, "keepMatchingSuffix"), (.lesson, "test-replication"),
            ]),
        Chapter(
            title: "Safety (further reading)",
            contents: [
                (.task, "longer-log"), (.task, "last-copy"), (.exercise, "rival-logs"), (.exercise, "count-copies"),
                (.lesson, "vote-on-disk"), (.story, "persistBeforeReply"), (.task, "figure-8c"), (.lesson, "break-it"),
                (.story, "majorityElects"), (.story, "majorityCommits"), (.story, "voteOncePerTerm"),
                (.story, "electionRestriction"), (.story, "commitOnlyOwnTerm"),
            ]),
        Chapter(
            title: "Clients (further reading)",
            contents: [
                (.lesson, "split-brain"), (.task, "no-answer"), (.exercise, "add-twice"),
                (.story, "snapshotHoldsSessions"), (.lesson, "stale-read"), (.exercise, "blind-read"),
                (.story, "readIndexNeedsOwnTermCommit"), (.lesson, "leases"), (.lesson, "false-acknowledgement"),
                (.lesson, "zombie-leader"), (.story, "exactlyOnce"), (.story, "leaseExpires"), (.task, "old-answer"),
                (.story, "answerByIndexAndTerm"), (.story, "readIndexNeedsMajority"), (.lesson, "test-clients"),
            ]),
        Chapter(
            title: "Members and outages (further reading)",
            contents: [
                (.lesson, "membership"), (.story, "oneChangeAtATime"), (.story, "jointNeedsBothMajorities"),
                (.story, "configurationAfterOwnCommit"), (.story, "rememberIdentity"), (.lesson, "timing"),
                (.lesson, "disruptive-rejoin"), (.lesson, "deaf-leader"), (.lesson, "cloudflare"), (.lesson, "nats"),
                (.exercise, "lost-disk"), (.lesson, "phones"), (.lesson, "test-members"),
            ]),
    ]

    /// The lessons that assume nothing.
    package static let firstLessons: [String] = ["copies", "basics"]

    /// The names of the tests.
    package static let tests: [String] = items.map { $0.name }.filter { $0.hasPrefix("test-") }

    /// All items in their order.
    package static let items: [Item] = core + furtherReading.flatMap { $0.items }

    /// The title of each item by its short name, from the first line of its script.
    private static let titles: [String: String] = items.reduce(into: [:]) { titles, item in
        titles[item.shortName] = (try? Script(parsing: String(item.text.prefix { $0 != "\n" }), nodes: nil))?.title
    }

    /// Returns the item with this name or short name.
    package static func item(named name: String) -> Item? { items.first { $0.shortName == name || $0.name == name } }

    /// The error for a name that no item has.
    package static func unknown(_ name: String) -> String {
        "no lesson is called '\(name)'" + Spelling.hint(for: name, among: items.map { $0.shortName })
            + ": raft-tui lessons lists them"
    }

    package static func name(ofStory rule: Rule) -> String { name(of: rule.name, .story) }

    private static func name(of shortName: String, _ kind: Kind) -> String {
        kind == .lesson ? shortName : "\(kind.rawValue) \(shortName)"
    }
}
