import Canvas
import KeyValue
import Lessons
import RaftCore
import RaftEvents
import RaftReplica
import Script
import TestSupport

@testable import Dashboard
@testable import DashboardState

/// The views of the dashboard: the picture, the panes, and everything that opens over them.
enum OpenView: String, CaseIterable {
    case whole
    /// Nine nodes, for which the panes have the least room.
    case nine = "nodes-9"
    /// Logs that begin after a snapshot, and a cluster that a node has left.
    case snapshot
    /// A leader's lease, and the round in which it confirms that it still leads.
    case reads
    case prompt
    case help
    case sentence = "lesson-sentence"
    case question = "lesson-question"
    case lessons
    case node = "page-node"
    case messages = "page-messages"
    case message = "page-message"
    case entries = "page-entries"
    case clients = "page-clients"
    case options = "page-options"
    case rules = "page-rules"
    case why = "page-why"
    case past
    case frozen
    case futures
    case picture
    case pictureSentence = "picture-sentence"
    case pictureQuestion = "picture-question"
    case time
    case viewpoint
    case checks

    /// The size in which the view is compared with a file. Some panes are complete only in large terminals.
    var goldenSize: Size {
        switch self {
        case .whole, .snapshot: Size(rows: 40, columns: 120)
        default: Size(rows: 24, columns: 80)
        }
    }

    /// Texts that the view must show in every size.
    var essentials: [String] {
        switch self {
        case .whole: ["leader n3", "commit 9"]
        case .nine: ["n9 "]
        case .snapshot: ["snap"]
        case .reads: ["read "]
        case .prompt: [":kill", "leader"]
        case .help: ["Write the next value", "Esc close"]
        case .sentence, .pictureSentence: ["their votes."]
        case .question, .pictureQuestion: ["1  n1", "2  n1 or n2", "3  each of them"]
        case .lessons: [Lesson.all[0].name]
        case .node: ["currentTerm", "votedFor", "commitIndex"]
        case .messages: ["#18", "#21"]
        case .message: ["prevLogIndex", "leaderCommit"]
        case .entries: ["set x 5"]
        case .clients: ["set x 1", "n3 killed", "1 write acknowledged"]
        case .options: ["prevote", "election-timeout"]
        case .rules: ["votes once per term"]
        case .why: ["because"]
        case .past: ["PAST", "Esc: now"]
        case .frozen: ["FROZEN"]
        case .time: ["Time diagram", "n5 killed", "down", "no-op"]
        case .viewpoint: ["n3 believes that it leads term 2.", "n5"]
        case .futures: ["can win"]
        case .checks: ["Does a majority store entry 9?", "n3 commits entry 9"]
        case .picture: ["n3 ★ LEADER", "can commit.", "✓", "n1→n2 cut"]
        }
    }

    /// A dashboard that shows this view.
    func dashboard(rows: Int, columns: Int, isASCII: Bool = false) -> TestDashboard {
        switch self {
        case .nine:
            var dashboard = TestDashboard(9, rows: rows, columns: columns, isASCII: isASCII)
            dashboard.act { $0.reachDeadline(of: NodeID(1)) }
            dashboard.act { $0.elect(NodeID(1)) }
            return dashboard
        case .snapshot: return snapshot(rows, columns, isASCII)
        case .reads: return .reads(rows: rows, columns: columns, isASCII: isASCII)
        case .sentence, .question, .pictureSentence, .pictureQuestion: return lesson(rows, columns, isASCII)
        default: return scene(rows, columns, isASCII)
        }
    }

    private func scene(_ rows: Int, _ columns: Int, _ isASCII: Bool) -> TestDashboard {
        var dashboard = TestDashboard.scene(rows: rows, columns: columns, isASCII: isASCII)
        switch self {
        case .whole, .nine, .snapshot, .reads, .sentence, .question, .pictureSentence, .pictureQuestion: break
        case .prompt: dashboard.type(":kill ")
        case .help: dashboard.type("?")
        case .lessons: dashboard.type("s")
        case .node: dashboard.type("3\n")
        case .messages: dashboard.press(.backTab, .enter)
        case .message: dashboard.press(.backTab, .enter, .enter)
        case .entries: dashboard.press(.tab, .enter)
        case .clients: ask(&dashboard)
        case .options: dashboard.type("o")
        case .rules: dashboard.type("!")
        case .why: dashboard.type("/becomes leader\ne")
        case .past: dashboard.press(.left, .left, .left, .left)
        case .frozen: dashboard.emit(.clock(rate: 0))
        case .picture: dashboard.type("b")
        case .time: dashboard.type("bD")
        case .viewpoint: dashboard.type("b3V")
        case .futures: dashboard.type("bO")
        case .checks: dashboard.type("bC3")
        }
        return dashboard
    }

    private func snapshot(_ rows: Int, _ columns: Int, _ isASCII: Bool) -> TestDashboard {
        var dashboard = TestDashboard(5, rows: rows, columns: columns, isASCII: isASCII)
        let nodes = (1...5).map { NodeID($0) }
        dashboard.act { $0.elect(nodes[0]) }
        dashboard.write(1...12, to: "k")
        dashboard.act { bench in
            bench.step(.takeSnapshot, on: nodes[0])
            bench.step(.changeMembers(adding: [], removing: [nodes[4]]), on: nodes[0])
            bench.deliver()
            bench.passDeadline(of: nodes[0])
            bench.step(.takeSnapshot, on: nodes[1])
        }
        return dashboard
    }

    /// Two calls, one of which is answered, and a fault.
    private func ask(_ dashboard: inout TestDashboard) {
        let write = ClientCall(client: "c1", call: 1, request: .write(.set(key: "x".bytes, value: "1".bytes)))
        dashboard.emit(.called(write))
        dashboard.emit(.returned(ClientReturn(client: "c1", call: 1, result: .ok)))
        dashboard.emit(.command(CommandDone(.nodes(.kill, [.leader]))))
        dashboard.act { $0.crash(NodeID(3)) }
        dashboard.act { $0.now = $0.now + .milliseconds(250) }
        dashboard.emit(
            .called(ClientCall(client: "c2", call: 2, request: .get(key: "x".bytes, .readindex), via: NodeID(2))))
        dashboard.type("a+")
    }

    /// A lesson on five nodes that have elected n2.
    private func lesson(_ rows: Int, _ columns: Int, _ isASCII: Bool) -> TestDashboard {
        let question = Question("Who of them can lead term 2?", choices: ["n1", "n1 or n2", "each of them"], answer: 3)
        let sentence = """
            Nobody has heard of a leader yet, and every node waits for one; the first whose patience ends asks all others \
            for their votes.
            """
        let script = Script([
            Statement(line: 1, kind: .title("Elections")), Statement(line: 2, kind: .say(sentence)),
            Statement(line: 3, kind: .ask(question)),
        ])
        var dashboard = TestDashboard(5, rows: rows, columns: columns, isASCII: isASCII)
        dashboard.present(script, ActivityStart(ActivitySubject(named: "elections"), step: 1))
        dashboard.update(.events(dashboard.bench.events, now: dashboard.bench.now))
        if self == .pictureSentence || self == .pictureQuestion { dashboard.type("b") }
        dashboard.update(.progress(LessonProgress(slides: [.sentence(sentence)], .waitingForPresenter)))
        guard self == .question || self == .pictureQuestion else { return dashboard }
        dashboard.act { $0.elect(NodeID(2)) }
        func ask(isAnswered: Bool) {
            let slides = [Slide.sentence(sentence), .question(question, isAnswered: isAnswered)]
            dashboard.update(.progress(LessonProgress(slides: slides, .waitingForPresenter)))
        }
        ask(isAnswered: false)
        dashboard.type("2")
        ask(isAnswered: true)
        return dashboard
    }
}
