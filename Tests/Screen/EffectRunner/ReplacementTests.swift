import Canvas
import ClusterControl
import DashboardState
import Effort
import Foundation
import KeyValue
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
        case lesson, task, typedLogs, story, reset, resize, branch, phones, leave, undo

        fileprivate var keys: [String] {
            switch self {
            case .lesson: [":lesson election\n"]
            case .task: [":lesson task two-down\n"]
            case .typedLogs: [":futures 1 1; 1 1; 1\n"]
            case .story: [":lesson majorityCommits\n"]
            case .reset: [":reset\n"]
            case .resize: ["#", "3"]
            case .branch: [":back 1\n", ":pause 1\n"]
            case .phones: ["NN"]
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

    @Test("a write that the dashboard hasn't seen yet closes the old cluster before undo can bring it back")
    func lateWrite() throws {
        let session = SimulatedSession(at: .afterReset)
        let write = ClientCommand(.write(.set(key: Bytes("late".utf8), value: Bytes("1".utf8))))
        try session.clusterManager.cluster?.perform(.client(write), given: session.present)
        session.send(.action(.oldCluster))
        #expect(session.screen.contains("The old cluster is gone after a write"))
        #expect(session.clusters.map(\.isClosed) == [true, false])
    }

    @Test("keys that follow the start of a what-if act on its nodes", .long, arguments: ["tz", "ti", "t2x"])
    func keysDuringReplacement(keys: String) {
        let session = SimulatedSession(at: .used)
        session.command("back 1")
        session.type(keys)
        session.wait(3)
        #expect(session.model.run.isWhatIf && session.clusters.count == 2)
        let whatIf = session.present.userFaults
        session.type("qq", every: 0.5)
        #expect(session.present.nodes.count { $0.isRunning && !$0.isPaused } == 4 && !session.model.moment.hasCutLink)
        #expect(whatIf.commands(from: session.present.userFaults).contains { $0.isFault })
    }

    @Test("a key with several commands gives all of them at an earlier step of a lesson")
    func commandsAtEarlierStep() throws {
        let session = SimulatedSession()
        try session.begin(ActivityStart(ActivitySubject(named: "election"), step: 3))
        session.awaitStep()
        let mode = session.present.settings?.mode
        session.press(.pageUp)
        session.type("M")
        session.wait(5)
        #expect(mode == .paper && session.present.settings?.options.contains("prevote") == true)
        #expect(session.present.settings?.options.contains("checkquorum") == true)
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
        // The sheet of a task, or the audience's page, would take the next key.
        if model.overlays.top is TaskSheet || model.overlays.top is PageOverlay { press(.escape) }
        #expect(clusterManager.suspended.keys.sorted() == model.moment.suspendedRuns.items.map(\.run.number).sorted())
        guard !hasQuit else { return "quit" }
        let down = present.userFaults.downNodes.map { "-\($0)" }
        let store = present.nodes.flatMap { $0.store.allKeys }
        let isFree = model.run.activity.isFreeUse
        let hasOption = isFree && present.settings?.options.contains("prevote") == false
        let facts: [String?] = [
            store.contains(Bytes("mine".utf8)) ? "mine" : nil,
            hasOption ? "option" : nil,
            present.load == nil ? nil : "traffic",
            clusterManager.chaos.isOn ? "chaos" : nil,
            isFree ? "\(RateText.text(of: present.rate))x" : nil,
            clusters.contains { $0.isVacated && !$0.isClosed } ? "vacated" : nil,
            "\(clusters.count { !$0.isClosed }) open",
        ]
        return ([use, "\(present.nodes.count)"] + down + facts.compactMap { $0 }).joined(separator: " ")
    }

    private var use: String {
        if model.run.isWhatIf { return "what-if" }
        if model.run.traits.hasPhones { return "phones" }
        guard let activeLesson else { return task == nil ? "free" : "task" }
        if activeLesson.subject.isDemonstration { return "story" }
        return activeLesson.typed == nil ? "lesson" : "logs"
    }
}
