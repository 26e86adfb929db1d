import Futures
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import Script

/// All that is needed to start an activity on a fresh cluster.
package struct ActivityStart: Hashable, Sendable {
    package var subject: ActivitySubject
    /// The first step that is shown. A step beyond the last means the last.
    package var step: Int = 1
    /// The user's request at that step. It runs as soon as the step is prepared.
    package var sequel: Sequel?
    /// The number of earlier starts that have failed to reach the step.
    package var failures: Int = 0

    package enum Sequel: Hashable, Sendable {
        case commands([Command])
        /// So many presses of "next".
        case turns(Int)
    }

    package init(_ subject: ActivitySubject, step: Int = 1, then sequel: Sequel? = nil) {
        self.subject = subject
        self.step = step
        self.sequel = sequel
    }
}

/// The content of an activity, such as a lesson.
package enum ActivitySubject: Hashable, Sendable {
    /// A built-in lesson by its name, or a user's script by the name of its file.
    case lesson(String)
    /// The answer to a frequent question.
    case answer(String)
    /// Nodes that start with logs that the user has typed.
    case givenLogs(StagedBoard)
    /// A script that shows an answer to a question about the cluster on the screen.
    case demonstration(String)
    /// A rule's story. One that is taken as an item of the course leads on to the next, and doesn't return by itself.
    case story(RuleStory, isInCourse: Bool)
    /// A task, with the name of its file.
    case task(Script, name: String)
    /// A saved session that is played for an audience.
    case savedSession(Script)
    /// A saved session that restores the user's cluster at full speed. The remark and the step follow it.
    case restoring(Script, then: Bookmark?, remark: String?)

    /// Reads the name that a subject has in links, on the command line, and in the file of `--resume`.
    package init(named name: String) {
        // A short name may be that of a user's file.
        let item = Course.items.first { $0.name == name }
        if let board = Board(line: name) {
            self = .givenLogs(StagedBoard(board))
        } else if let rule = item?.rule {
            self = .story(RuleStory(of: rule, keepsRule: false), isInCourse: true)
        } else if let item, let task = item.task {
            self = .task(task, name: item.shortName)
        } else {
            self = FrequentQuestion.isAnswer(name) ? .answer(name) : .lesson(name)
        }
    }

    /// Creates the subject of a user's script. A saved session without slides is played as such.
    package init(of script: Script, named name: String) {
        self = script.isSavedSession && script.isSilent ? .savedSession(script) : ActivitySubject(named: name)
    }

    /// The name by which it can be started again; `nil` if it has none.
    package var name: String? {
        switch self {
        case .lesson(let name), .answer(let name): name
        case .givenLogs(let board): board.given.lineWithNames
        case .demonstration, .story, .task, .savedSession, .restoring: nil
        }
    }

    /// The text of a demonstration, which interrupts another activity; `nil` for other subjects.
    package var demonstration: String? {
        switch self {
        case .story(let story, _): story.text
        case .demonstration(let text): text
        default: nil
        }
    }

    package var isTask: Bool { if case .task = self { true } else { false } }
    package var isInCourseOnly: Bool { if case .story(_, isInCourse: true) = self { true } else { isTask } }
    package var isAnswer: Bool { if case .answer = self { true } else { false } }
    package var isRestoring: Bool { if case .restoring = self { true } else { false } }
    package var isDemonstration: Bool { demonstration != nil }

    /// The time after which a client gives up. A step of a lesson may depend on a call that is still open.
    package var callTimeout: Interval {
        switch self {
        case .lesson, .answer, .demonstration, .story: .seconds(86_400)
        case .givenLogs, .task, .savedSession, .restoring: Client.callTimeout
        }
    }
}

/// A step of a subject that has a name.
package struct Bookmark: Codable, Hashable, Sendable {
    package let lesson: String
    package let number: Int

    package init(lesson: String, number: Int) { (self.lesson, self.number) = (lesson, number) }
}
