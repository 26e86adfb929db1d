import Canvas
import DashboardState
import EffectRunner
import Effort
import Foundation
import RaftEvents
import Script
import Testing

@testable import Dashboard

/// Each kind of input in each state of a lesson. `lesson-states.txt` has the results.
struct LessonStateTests {
    /// The state of the lesson before the input.
    enum Origin: String, CaseIterable {
        case preparing, waiting, touched, timePassed, changed, playing, changedWhilePlaying, abandoned
        case asking, askingAfterChange, answered, turnedBack, passed, failed

        fileprivate var step: Int {
            switch self {
            case .waiting, .touched, .timePassed, .changed, .playing, .changedWhilePlaying, .abandoned: 1
            case .preparing, .turnedBack: 2
            case .asking, .askingAfterChange, .answered: 3
            case .passed, .failed: 4
            }
        }

        /// The keys at that step, and the seconds that pass after each.
        fileprivate var keys: [(key: Key, seconds: Double)] {
            switch self {
            case .preparing, .waiting, .asking: []
            case .touched: [(.character("]"), 1)]
            case .timePassed: [(.character(" "), 1)]
            case .changed, .askingAfterChange: [(.character("x"), 1)]
            case .playing: [(.pageDown, 1)]
            case .changedWhilePlaying: [(.pageDown, 1), (.character("x"), 1)]
            case .abandoned: [(.pageDown, 1), (.character("x"), 6)]
            case .answered, .passed, .failed: [(.pageDown, 1)]
            case .turnedBack: [(.pageUp, 1)]
            }
        }

        fileprivate var script: String {
            """
            cluster 3
            hold-timer 1 2 3
            timeout 1
            wait leader 1
            say "One."
            sleep 5s
            expect not role 1 down
            say "Two."
            ask "Three?" "yes" "no" answer 1
            say "Four."
            expect \(self == .failed ? "no leader" : "leader 1")
            """
        }
    }

    private static let inputs: [(name: String, keys: [Key])] = [
        ("nothing", []), ("next", [.pageDown]), ("back", [.pageUp]), ("Space", [.character(" ")]),
        ("Right", [.right]), ("kill", [.character("x")]), ("repeat", [.character("r"), .character("r")]),
    ]

    private static let table: [Substring] = {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "lesson-states.txt")
        return ((try? String(contentsOf: file, encoding: .utf8)) ?? "").split(separator: "\n")
    }()

    @Test("an input, and next after it, lead to the states in the table", .long, arguments: Origin.allCases)
    func transitions(origin: Origin) throws {
        for (name, keys) in LessonStateTests.inputs {
            let session = SimulatedSession()
            session.scripts["own"] = try Script(parsing: origin.script, nodes: nil)
            try session.begin(ActivityStart(ActivitySubject(named: "own"), step: origin.step))
            if origin != .preparing { session.awaitStep() }
            for (key, seconds) in origin.keys { session.press(key, andWait: seconds) }
            let line = "\(origin), \(name): \(session.result(of: keys)) | \(session.result(of: [.pageDown]))"
            #expect(LessonStateTests.table.contains(line[...]), "\(line)")
        }
    }
}

extension SimulatedSession {
    /// Presses keys, and returns what the screen shows soon after.
    fileprivate func result(of keys: [Key]) -> String {
        let before = model.run.number
        for key in keys { press(key, andWait: 0.1) }
        wait(1)
        guard let step = LessonStep(model.moment) else { return "no lesson" }
        let facts =
            [
                "\(step.number)": true, "asking": model.moment.isAsking, "playing": activeLesson?.isWorking == true,
                "changed": step.remark.contains("changed"), "end": step.text.hasPrefix("The end"),
                "stopped": step.isTrouble, "past": model.moment.isPast, "running": present.rate > 0,
                "fresh": model.run.number != before,
            ] as KeyValuePairs
        return facts.filter { $0.value }.map { $0.key }.joined(separator: " ")
    }
}
