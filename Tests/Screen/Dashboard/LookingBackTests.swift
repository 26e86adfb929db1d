import Canvas
import ClusterControl
import Effort
import KeyValue
import Drawing
import RaftCore
import RaftEvents
import TestSupport
import Testing

@testable import Dashboard
@testable import DashboardState

struct LookingBackTests {
    /// Three nodes that have elected n1 and written x three times.
    private func stage() -> Stage {
        var stage = Stage(3)
        stage.act { $0.elect(NodeID(1)) }
        stage.write(1...3, every: .milliseconds(10))
        return stage
    }

    private func clusterState(_ model: Model, of node: Int) -> NodeState? { model.run.clusterState[NodeID(node)] }

    @Test("the state at any earlier event equals the one derived from all events up to it", .long)
    func folds() {
        var chronicle = Chronicle()
        var timeline: Timeline { chronicle.timeline }
        var clusterState = ClusterState()
        var commits: [LogIndex?] = []
        let events = stage().model.run.chronicle.timeline.map(\.self)
        for round in 0..<200 {
            for event in events {
                let lines = chronicle.narrate(event)
                chronicle.fold(event, with: lines, isInLesson: false)
                clusterState.apply(event)
                commits.append(clusterState[NodeID(1)]?.commit)
            }
            #expect(timeline.endIndex == events.count * (round + 1))
        }
        #expect(timeline.count > 8_400, "more than a chapter")
        for index in stride(from: timeline.startIndex, to: timeline.endIndex, by: 97) {
            #expect(timeline.moment(after: index).clusterState[NodeID(1)]?.commit == commits[index])
            #expect(timeline[index] == events[index % events.count])
        }
    }

    @Test(
        "the timeline drops its oldest events at a number of bytes, and the others keep their positions", .long,
        arguments: [(letters: 6, events: 300_000, kept: 230_000..<280_000), (1_000_000, 100, 45..<67)])
    func bounded(load: (letters: Int, events: Int, kept: Range<Int>)) {
        var timeline = Timeline()
        let kind = Event.Kind.printed(PrintedLine(String(repeating: "x", count: load.letters)))
        for number in 0..<load.events {
            if timeline.isChapterFull { timeline.beginChapter(after: Chronicle()) }
            _ = timeline.append(Event(at: .zero, sequence: UInt64(number), kind: kind), isChange: false)
        }
        #expect(load.kept.contains(timeline.count) && timeline.endIndex == load.events)
        #expect(timeline.indices.allSatisfy { timeline[$0].sequence == $0 })
        #expect(timeline.moment(after: timeline.startIndex).clusterState.sequence == timeline.startIndex)
    }

    @Test("Left goes back by one line, Right goes forward by one, and End returns to the present")
    func arrows() throws {
        var stage = stage()
        let last = try #require(clusterState(stage.model, of: 1)?.commit)
        let lines = stage.model.run.shownLines.count
        #expect(stage.press(.left) == [])
        #expect(stage.model.run.shownLines.count == lines - 1)
        #expect(stage.model.run.past != nil)
        for _ in 0..<lines { stage.press(.left) }
        #expect(stage.model.run.shownLines.count == 1)
        #expect(try #require(clusterState(stage.model, of: 1)).commit == .zero)
        var commits: [LogIndex] = []
        for _ in 1..<lines {
            stage.press(.right)
            commits.append(try #require(clusterState(stage.model, of: 1)).commit)
        }
        #expect(commits == commits.sorted() && Set(commits).count == Int(last.rawValue) + 1)
        stage.press(.home)
        #expect(stage.model.run.past?.index == stage.model.run.chronicle.timeline.startIndex)
        stage.press(.end)
        #expect(stage.model.run.past == nil)
        #expect(clusterState(stage.model, of: 1)?.commit == last)
    }

    @Test("Right on the last line, and Esc on any line, returns to the present")
    func home() {
        var stage = stage()
        stage.press(.left)
        stage.press(.right, .right)
        #expect(stage.model.run.past == nil)
        stage.press(.left, .left, .escape)
        #expect(stage.model.run.past == nil)
    }

    @Test("in the present, Right performs a step while the clock is frozen")
    func steps() {
        var stage = stage()
        #expect(stage.press(.right) == [])
        stage.emit(.clock(rate: 0))
        #expect(stage.press(.right) == [.perform(.step(1))])
        stage.press(.left)
        #expect(stage.press(.right) == [], "from what has passed to now")
        #expect(stage.press(.right) == [.perform(.step(1))])
    }

    @Test("the cluster continues while an earlier moment is shown, and the screen stays the same")
    func goesOn() throws {
        var stage = stage()
        stage.press(.left, .left)
        let commit = clusterState(stage.model, of: 1)?.commit
        let screen = stage.screen.split(separator: "\n").filter { !$0.contains(" History ") }
        stage.write(4...4)
        #expect(clusterState(stage.model, of: 1)?.commit == commit)
        #expect(
            stage.screen.split(separator: "\n").filter { !$0.contains(" History ") } == screen,
            "all but the timeline bar")
        #expect(try #require(stage.model.present[NodeID(1)]).commit > #require(commit))
    }

    @Test("in the past, keys and commands ask for a branch, and those of the clock leave the present alone")
    func untouchable() {
        var stage = stage()
        stage.press(.left)
        for keys in ["x", "X", "P", "ww", "z", "t", "i", "H", "u", "M", "=", "c2"] {
            let effects = stage.type(keys)
            guard effects.count == 1, case .branch(let branch)? = effects[0].successor else {
                Issue.record("\(keys): \(effects)")
                continue
            }
            #expect(branch.point.sequence == stage.model.run.clusterState.sequence && !branch.freezes)
            #expect(branch.commands.count == (keys == "M" ? 4 : 1))
        }
        stage.press(.escape)
        #expect(stage.type("r") == [] && stage.screen.contains(Run.pastNotice.asTitle))
        stage.type(":kill 1")
        #expect(!stage.press(.enter).contains(.perform(.nodes(.kill, [.node(NodeID(1))]))))
        #expect(stage.type(" ]") == [] && stage.model.run.isPlaying)
        #expect(stage.model.moment.shownSpeed.rate > stage.model.speed.rate)
        stage.press(.end)
        #expect(stage.type("x") == [.perform(.nodes(.kill, [.node(NodeID(1))]))])
    }

    @Test("the speed keys start from the clock's present rate")
    func rate() {
        var stage = stage()
        stage.emit(.clock(rate: 1))
        #expect(stage.type("]") == [.perform(.speed(2))])
        stage.emit(.clock(rate: 0))
        #expect(stage.type("[") == [.perform(.speed(1))])
    }

    @Test("under --trace, links can't be cut in the past, even if a click goes there after c")
    func links() {
        var stage = stage()
        stage.startTrace()
        stage.type("c")
        stage.showMoment(after: stage.model.run.chronicle.timeline.startIndex)
        #expect(stage.type("2") == [])
        #expect(stage.screen.contains("A what-if can't begin while --trace records"))
    }

    @Test("with a filter, the arrows go from one matching line to the next")
    func filtered() {
        var stage = stage()
        stage.type("/becomes leader")
        stage.press(.enter, .left)
        stage.press(.escape, .escape)
        stage.type("/commits\n")
        let lines = stage.model.run.shownLines.count
        #expect(lines >= 3)
        stage.press(.left)
        #expect(stage.model.run.past != nil)
        #expect(stage.model.run.shownLines.count == lines, "the last that matches has passed, too")
        stage.press(.left)
        #expect(stage.model.run.shownLines.count == lines - 1)
        #expect(stage.model.run.shownLines.last?.text.contains("commits") == true)
        stage.press(.right)
        #expect(stage.model.run.shownLines.count == lines && stage.model.run.past != nil)
        stage.press(.right)
        #expect(stage.model.run.past == nil)
    }

    @Test("the timeline bar shows terms and faults, and the moment that is shown")
    func timelineBar() {
        var stage = Stage.scene(rows: 24, columns: 80)
        let place = stage.model.moment.layout.strip.row
        func row() -> String { String(stage.screen.split(separator: "\n", omittingEmptySubsequences: false)[place]) }
        #expect(row().contains("■"))
        #expect(row().contains(" term 1 "))
        let whole = row()
        stage.press(.left)
        #expect(row() == whole, "only the style of one cell differs")
        let canvas = stage.model.view()
        #expect(canvas.row(place).count { $0.style.isFilled } == 1)
    }

    @Test("the timeline bar shows an election after many writes")
    func timelineBarUnderLoad() {
        var stage = Stage(3, rows: 24, columns: 80)
        stage.act { $0.elect(NodeID(1)) }
        stage.write(1...150, every: .milliseconds(10))
        stage.act { bench in
            bench.now = bench.now + .milliseconds(10)
            bench.elect(NodeID(2))
            bench.now = bench.now + .milliseconds(500)
        }
        #expect(stage.screen.contains(/─ term 2 ─/))
    }
}
