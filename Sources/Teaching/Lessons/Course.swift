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

        package var title: String {
            (try? Script(parsing: String(text.prefix { $0 != "\n" }), nodes: nil))?.title ?? shortName
        }

        /// The rule of a story; `nil` for other items.
        package var rule: Rule? { Rule.allCases.first { kind == .story && $0.name == shortName } }

        /// The script of a task or an exercise; `nil` for other items.
        package var task: Script? { kind == .task || kind == .exercise ? try? Script(parsing: text, nodes: nil) : nil }
    }

    private struct Chapter {
        let title: String
        let lessons: [String]
        let rules: [Rule]
        let tasks: [String]

        var items: [Item] {
            func item(_ kind: Kind, _ name: String) -> Item { Item(kind: kind, shortName: name, chapter: title) }
            let taught = lessons.flatMap { lesson in
                [item(.lesson, lesson)] + exercises[lesson, default: []].map { item(.exercise, $0) }
            }
            return taught + rules.map { item(.story, $0.name) } + tasks.map { item(.task, $0) }
        }
    }

    private static let chapters = [
        Chapter(
            title: "Elections", lessons: ["basics", "election", "leader-crash", "split-vote"],
            rules: [.majorityElects, .voteOncePerTerm, .stepDownOnLaterTerm],
            tasks: ["first-write", "two-down", "two-leaders"]),
        Chapter(
            title: "Replication", lessons: ["copies", "commit", "figure-7", "minority", "split-brain", "snapshot"],
            rules: [
                .majorityCommits, .logMatching, .truncateWholeTail, .truncateOnlyOnConflict, .commitOnlyProven,
                .refuseEarlierTerm, .keepMatchingSuffix,
            ], tasks: ["lost-entry"]),
        Chapter(
            title: "Safety", lessons: ["who-may-lead", "figure-8", "vote-on-disk", "break-it"],
            rules: [.electionRestriction, .commitOnlyOwnTerm, .persistBeforeReply],
            tasks: ["last-copy", "longer-log", "figure-8c"]),
        Chapter(
            title: "Clients",
            lessons: ["stale-read", "leases", "zombie-leader", "exactly-once", "false-acknowledgement"],
            rules: [
                .readIndexNeedsMajority, .readIndexNeedsOwnTermCommit, .leaseExpires, .exactlyOnce,
                .snapshotHoldsSessions,
                .answerByIndexAndTerm,
            ], tasks: ["old-answer", "no-answer"]),
        Chapter(
            title: "Members and outages",
            lessons: ["timing", "disruptive-rejoin", "deaf-leader", "cloudflare", "nats", "phones"],
            rules: [.oneChangeAtATime, .jointNeedsBothMajorities, .configurationAfterOwnCommit, .rememberIdentity],
            tasks: []),
    ]

    /// The exercises, by the lesson that prepares them.
    private static let exercises = [
        "basics": ["new-leader"], "election": ["vote-twice"], "split-vote": ["half-enough"], "commit": ["lone-commit"],
        "minority": ["overwrite"], "who-may-lead": ["old-log-wins"], "figure-8": ["rival-logs", "count-copies"],
        "stale-read": ["blind-read"], "nats": ["lost-disk"],
    ]

    /// The lesson that assumes nothing.
    package static let firstLesson: String = "basics"

    /// All items in their order.
    package static let items: [Item] = chapters.flatMap { $0.items }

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
