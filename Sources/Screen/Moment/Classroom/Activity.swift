import Futures
import KeyValue
import Lessons
import RaftCore
import Script

/// The dashboard's present use. It decides how long clients wait, which input is accepted, where leaving returns to, and
/// what is saved.
package enum Activity: Hashable, Sendable {
    case freeUse
    /// A built-in lesson by its name, or a user's script by the name of its file.
    case lesson(String)
    /// The answer to a frequent question.
    case answer(String)
    /// Nodes that start with logs that the user has typed.
    case givenLogs(Board)
    /// A script that shows an answer to a question about the cluster on the screen.
    case demonstration(script: String)
    case story(RuleStory)
    /// A saved session. While it restores the user's cluster, it runs at full speed, and free use follows.
    case replay(Script, isRestoring: Bool)

    /// Reads the name that an activity has in links, on the command line, and in the file of `--resume`.
    package init(named name: String) {
        self =
            Board(line: name).map { .givenLogs($0) }
            ?? (FrequentQuestion.isAnswer(name) ? .answer(name) : .lesson(name))
    }

    /// The name by which the activity can be started again; `nil` if it has none.
    package var name: String? {
        switch self {
        case .lesson(let name), .answer(let name): name
        case .givenLogs(let board): board.lineWithNames
        case .freeUse, .demonstration, .story, .replay: nil
        }
    }

    package var isAnswer: Bool { if case .answer = self { true } else { false } }

    /// True if the activity interrupts another one, which then returns as it was.
    package var isDemonstration: Bool {
        switch self {
        case .demonstration, .story: true
        default: false
        }
    }

    /// The time after which a client gives up. A step of a lesson may depend on a call that is still open.
    package var callTimeout: Interval {
        switch self {
        case .lesson, .answer, .demonstration, .story: .seconds(86_400)
        case .freeUse, .givenLogs, .replay: Client.callTimeout
        }
    }

    /// False if the only accepted input is that which leaves the activity.
    package var acceptsInput: Bool { if case .replay(_, isRestoring: true) = self { false } else { true } }

    /// True if the cluster on the screen is the user's own work, which `--resume` and a reload bring back.
    package var savesCluster: Bool {
        switch self {
        case .freeUse, .givenLogs: true
        case .lesson, .answer, .demonstration, .story, .replay: false
        }
    }

    /// The place to which leaving an activity leads.
    package enum Exit: Hashable, Sendable {
        case quit
        /// Free use of the nodes on the screen.
        case freeUse
        case suspended(SuspensionSlot)
        case lesson(Bookmark)
    }

    package func exit(in classroom: Classroom) -> Exit {
        switch (self, classroom.plan.origin) {
        case (.freeUse, _), (.replay(_, isRestoring: true), _): .quit
        case (.demonstration, _), (.story, _): .suspended(.questioned)
        case (.givenLogs, let origin?): .lesson(Bookmark(lesson: origin.name, number: origin.step))
        default: classroom.stage.suspended[.own] == nil ? .freeUse : .suspended(.own)
        }
    }
}

/// A step of an activity that has a name.
package struct Bookmark: Codable, Hashable, Sendable {
    package let lesson: String
    package let number: Int

    package init(lesson: String, number: Int) { (self.lesson, self.number) = (lesson, number) }
}

extension Run {
    package var activity: Activity { presentation?.activity ?? .freeUse }
}

extension Moment {
    package var exit: Activity.Exit { run.activity.exit(in: classroom) }

    /// Returns a letter key as a hint must name it. In the console, letters are text.
    package func hint(forKey letter: String) -> String { hasConsole ? "Esc and then \(letter)" : letter }
}
