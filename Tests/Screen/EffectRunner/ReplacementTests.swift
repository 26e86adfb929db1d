import Canvas
import ClusterControl
import Effort
import Foundation
import KeyValue
import Moment
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard
@testable import EffectRunner

/// Each way to replace a cluster or bring one back, from each kind of use. `replacements.txt` has the results.
struct ReplacementTests {
    /// What the user does before the replacement.
    enum Origin: String, CaseIterable {
        case untouched, used, busy, frozen, directory, simulated, traced, afterReset
        case lesson, lessonAlone, task, typedLogs, whatIf, whatIfInDirectory, story, storyInWhatIf

        fileprivate var keys: [String] {
            let own = [":speed 2\n", ":set mine 7\n", ":kill 5\n", ":option prevote off\n"]
            switch self {
            case .untouched: return []
            case .used, .directory, .simulated, .traced: return own
            case .busy: return own + ["&", "%"]
            case .frozen: return own + [" "]
            case .afterReset: return own + Way.reset.keys
            case .lesson: return own + Way.lesson.keys
            case .lessonAlone: return Way.lesson.keys
            case .task: return own + Way.task.keys
            case .typedLogs: return own + Way.typedLogs.keys
            case .whatIf, .whatIfInDirectory: return own + Way.branch.keys
            case .story: return own + Way.story.keys
            case .storyInWhatIf: return Origin.whatIf.keys + Way.story.keys
            }
        }
    }

    enum Way: String, CaseIterable {
        case lesson, task, typedLogs, story, reset, resize, branch, leave, undo

        fileprivate var keys: [String] {
            switch self {
            case .lesson: [":lesson election\n"]
            case .task: [":lesson task two-down\n"]
            case .typedLogs: [":futures 1 1; 1 1; 1\n"]
            case .story: [":lesson majorityCommits\n"]
            case .reset: [":reset\n"]
            case .resize: ["#", "3"]
            case .branch: [":back 1\n", ":pause 1\n"]
            case .leave: ["qq"]
            case .undo: [":undo\n"]
            }
        }

        fileprivate var back: Way { self == .reset || self == .resize ? .undo : .leave }
    }

    private static let table: [Substring] = {
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "replacements.txt")
        return ((try? String(contentsOf: file, encoding: .utf8)) ?? "").split(separator: "\n")
    }()

    @Test("a replacement, the way back and a failure end as in the table", .long, arguments: Origin.allCases)
    func results(origin: Origin) {
        for way in Way.allCases {
            let (session, failing) = (SimulatedSession(at: origin), SimulatedSession(at: origin))
            failing.refusesClusters = true
            let results = [session.result(of: way), session.result(of: way.back), failing.result(of: way)]
            let line = "\(origin), \(way): " + results.joined(separator: " | ")
            #expect(ReplacementTests.table.contains(line[...]), "\(line)")
        }
    }
}

extension SimulatedSession {
    fileprivate convenience init(at origin: ReplacementTests.Origin) {
        let hasDirectory = origin == .directory || origin == .whatIfInDirectory
        self.init(standsInForReal: origin != .simulated, hasFixedPlace: hasDirectory)
        model.setup.isTraced = origin == .traced
        enter(origin.keys)
    }

    private func enter(_ keys: [String]) {
        for text in keys {
            type(text, every: text.hasPrefix(":") ? 0 : 0.1)
            wait(0.5)
        }
    }

    fileprivate func result(of way: ReplacementTests.Way) -> String {
        enter(way.keys)
        if model.overlays.top is LossQuestion { enter(["y"]) }
        // The sheet of a task would take the next key.
        if model.overlays.top is TaskSheet { press(.escape) }
        guard !hasQuit else { return "quit" }
        let down = present.userFaults.downNodes.map { "-\($0)" }
        let store = present.nodes.flatMap { $0.store.allKeys }
        let isFree = model.run.activity.isFreeUse
        let hasOption = isFree && present.settings?.options.contains("prevote") == false
        let facts: [String?] = [
            store.contains(Bytes("mine".utf8)) ? "mine" : nil,
            hasOption ? "option" : nil,
            present.load == nil ? nil : "traffic",
            stage.chaos.isOn ? "chaos" : nil,
            isFree ? "\(RateText.text(of: present.rate))x" : nil,
            clusters.contains { $0.isVacated && !$0.isClosed } ? "vacated" : nil,
            "\(clusters.count { !$0.isClosed }) open",
        ]
        return ([use, "\(present.nodes.count)"] + down + facts.compactMap { $0 }).joined(separator: " ")
    }

    private var use: String {
        if model.run.isWhatIf { return "what-if" }
        guard let presentation else { return task == nil ? "free" : "task" }
        if presentation.subject.isDemonstration { return "story" }
        return presentation.typed == nil ? "lesson" : "logs"
    }
}
