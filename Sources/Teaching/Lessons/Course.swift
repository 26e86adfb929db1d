import RaftCore
import Script

/// The way through all lessons, stories and tasks, for a student alone.
package enum Course {
    package struct Item: Hashable, Sendable {
        /// The name by which it is started, and noted as finished: `commit`, `story logMatching` or `task two-down`.
        package let name: String
        package let title: String
        package let chapter: String
    }

    private struct Chapter {
        let title: String
        let lessons: [String]
        let rules: [Rule]
        let tasks: [String]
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

    /// The lesson that assumes nothing.
    package static let firstLesson: String = "basics"

    private static let (storyMark, taskMark) = ("story ", "task ")

    /// Returns the items in their order.
    ///
    /// - Parameter lessons: The lessons that can be played.
    /// - Parameter hasExercises: False to leave out the stories and the tasks.
    package static func items(among lessons: [Lesson], hasExercises: Bool) -> [Item] {
        chapters.flatMap { chapter in
            var named = chapter.lessons.compactMap { name in lessons.first { $0.name == name }.map { (name, $0.title) }
            }
            if hasExercises {
                named += chapter.rules.map { (name(ofStory: $0), title(ofFile: $0.name)) }
                named += chapter.tasks.map { (name(ofTask: $0), title(ofFile: $0)) }
            }
            return named.map { Item(name: $0.0, title: $0.1, chapter: chapter.title) }
        }
    }

    private static func title(ofFile name: String) -> String {
        String(Lesson.text(ofFile: "\(name).raft").drop { $0 != "\"" }.dropFirst().prefix { $0 != "\"" })
    }

    package static func name(ofStory rule: Rule) -> String { storyMark + rule.name }
    package static func name(ofTask task: String) -> String { taskMark + task }

    /// Returns the rule of the story with this name; `nil` for any other item.
    package static func rule(ofItem name: String) -> Rule? { Rule.allCases.first { name == Course.name(ofStory: $0) } }

    /// Returns the built-in task with this name; `nil` for any other item.
    package static func task(ofItem name: String) -> (name: String, script: Script)? {
        guard let task = chapters.lazy.flatMap({ $0.tasks }).first(where: { name == Course.name(ofTask: $0) }) else {
            return nil
        }
        return (try? Script(parsing: Lesson.text(ofFile: "\(task).raft"), nodes: nil)).map { (task, $0) }
    }

    /// Returns the goals of a built-in task in few words. Its file has them in comments that begin with `# goal: `.
    package static func goals(ofTask name: String) -> [String] {
        let mark = "# goal: "
        return Lesson.text(ofFile: "\(name).raft").split(separator: "\n").filter { $0.hasPrefix(mark) }.map {
            String($0.dropFirst(mark.count))
        }
    }
}
