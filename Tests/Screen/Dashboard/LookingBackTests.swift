import Canvas
import ClusterControl
import Drawing
import Effort
import KeyValue
import RaftCore
import RaftEvents
import Testing
import TestSupport

@testable import Dashboard
@testable import DashboardState

struct LookingBackTests {
    /// Three nodes that have elected n1 and written x three times.
    private func dashboard() -> TestDashboard {
        var dashboard = TestDashboard(3)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.write(1...3, every: .milliseconds(10))
        return dashboard
    }

    private func clusterState(_ model: Model, of node: Int) -> NodeState? { model.run.clusterState[NodeID(node)] }

    @Test("the state at any earlier event equals the one derived from all events up to it", .long)
    func folds() {
        var derived = DerivedState()
        var timeline: Timeline { derived.timeline }
        var clusterState = ClusterState()
        var commits: [LogIndex?] = []
        let events = dashboard().model.run.derived.timeline.map(\.self)
        for round in 0..<200 {
            for event in events {
                let lines = derived.narrate(event)
                derived.fold(event, with: lines, isInLesson: false)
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
            if timeline.isChapterFull { timeline.beginChapter(after: DerivedState()) }
            _ = timeline.append(Event(at: .zero, sequence: UInt64(number), kind: kind), isChange: false)
        }
        #expect(load.kept.contains(timeline.count) && timeline.endIndex == load.events)
        #expect(timeline.indices.allSatisfy { timeline[$0].sequence == $0 })
        #expect(timeline.moment(after: timeline.startIndex).clusterState.sequence == timeline.startIndex)
    }

    @Test("Left goes back by one line, Right goes forward by one, and End returns to the present")
    func arrows() throws {
        var dashboard = dashboard()
        let last = try #require(clusterState(dashboard.model, of: 1)?.commit)
        let lines = dashboard.model.run.shownLines.count
        #expect(dashboard.press(.left) == [])
        #expect(dashboard.model.run.shownLines.count == lines - 1)
        #expect(dashboard.model.run.past != nil)
        for _ in 0..<lines { dashboard.press(.left) }
        #expect(dashboard.model.run.shownLines.count == 1)
        #expect(try #require(clusterState(dashboard.model, of: 1)).commit == .zero)
        var commits: [LogIndex] = []
        for _ in 1..<lines {
            dashboard.press(.right)
            commits.append(try #require(clusterState(dashboard.model, of: 1)).commit)
        }
        #expect(commits == commits.sorted() && Set(commits).count == Int(last.rawValue) + 1)
        dashboard.press(.home)
        #expect(dashboard.model.run.past?.index == dashboard.model.run.derived.timeline.startIndex)
        dashboard.press(.end)
        #expect(dashboard.model.run.past == nil)
        #expect(clusterState(dashboard.model, of: 1)?.commit == last)
    }

    @Test("Right on the last line, and Esc on any line, returns to the present")
    func home() {
        var dashboard = dashboard()
        dashboard.press(.left)
        dashboard.press(.right, .right)
        #expect(dashboard.model.run.past == nil)
        dashboard.press(.left, .left, .escape)
        #expect(dashboard.model.run.past == nil)
    }

    @Test("in the present, Right performs a step while the clock is frozen")
    func steps() {
        var dashboard = dashboard()
        #expect(dashboard.press(.right) == [])
        dashboard.emit(.clock(rate: 0))
        #expect(dashboard.press(.right) == [.perform(.step(1))])
        dashboard.press(.left)
        #expect(dashboard.press(.right) == [], "from what has passed to now")
        #expect(dashboard.press(.right) == [.perform(.step(1))])
    }

    @Test("the cluster continues while an earlier moment is shown, and the screen stays the same")
    func goesOn() throws {
        var dashboard = dashboard()
        dashboard.press(.left, .left)
        let commit = clusterState(dashboard.model, of: 1)?.commit
        let screen = dashboard.screen.split(separator: "\n").filter { !$0.contains(" History ") }
        dashboard.write(4...4)
        #expect(clusterState(dashboard.model, of: 1)?.commit == commit)
        #expect(
            dashboard.screen.split(separator: "\n").filter { !$0.contains(" History ") } == screen,
            "all but the timeline bar")
        #expect(try #require(dashboard.model.present[NodeID(1)]).commit > #require(commit))
    }

    @Test("in the past, keys and commands ask for a branch, and those of the clock leave the present alone")
    func untouchable() {
        var dashboard = dashboard()
        dashboard.press(.left)
        for keys in ["x", "X", "P", "ww", "z", "t", "i", "H", "u", "M", "=", "c2"] {
            let effects = dashboard.type(keys)
            guard effects.count == 1, case .branch(let branch)? = effects[0].successor else {
                Issue.record("\(keys): \(effects)")
                continue
            }
            #expect(branch.point.sequence == dashboard.model.run.clusterState.sequence && !branch.freezes)
            #expect(branch.commands.count == (keys == "M" ? 4 : 1))
        }
        dashboard.press(.escape)
        #expect(dashboard.type("r") == [] && dashboard.screen.contains(Run.pastNotice.asTitle))
        dashboard.type(":kill 1")
        #expect(!dashboard.press(.enter).contains(.perform(.nodes(.kill, [.node(NodeID(1))]))))
        #expect(dashboard.type(" ]") == [] && dashboard.model.run.isPlaying)
        #expect(dashboard.model.moment.shownSpeed.rate > dashboard.model.speed.rate)
        dashboard.press(.end)
        #expect(dashboard.type("x") == [.perform(.nodes(.kill, [.node(NodeID(1))]))])
    }

    @Test("the speed keys start from the clock's present rate")
    func rate() {
        var dashboard = dashboard()
        dashboard.emit(.clock(rate: 1))
        #expect(dashboard.type("]") == [.perform(.speed(2))])
        dashboard.emit(.clock(rate: 0))
        #expect(dashboard.type("[") == [.perform(.speed(1))])
    }

    @Test("under --trace, links can't be cut in the past, even if a click goes there after c")
    func links() {
        var dashboard = dashboard()
        dashboard.startTrace()
        dashboard.type("c")
        dashboard.showMoment(after: dashboard.model.run.derived.timeline.startIndex)
        #expect(dashboard.type("2") == [])
        #expect(dashboard.screen.contains("A what-if can't begin while --trace records"))
    }

    @Test("with a filter, the arrows go from one matching line to the next")
    func filtered() {
        var dashboard = dashboard()
        dashboard.type("/becomes leader")
        dashboard.press(.enter, .left)
        dashboard.press(.escape, .escape)
        dashboard.type("/commits\n")
        let lines = dashboard.model.run.shownLines.count
        #expect(lines >= 3)
        dashboard.press(.left)
        #expect(dashboard.model.run.past != nil)
        #expect(dashboard.model.run.shownLines.count == lines, "the last that matches has passed, too")
        dashboard.press(.left)
        #expect(dashboard.model.run.shownLines.count == lines - 1)
        #expect(dashboard.model.run.shownLines.last?.text.contains("commits") == true)
        dashboard.press(.right)
        #expect(dashboard.model.run.shownLines.count == lines && dashboard.model.run.past != nil)
        dashboard.press(.right)
        #expect(dashboard.model.run.past == nil)
    }

    @Test("the timeline bar shows terms and faults, and the moment that is shown")
    func timelineBar() {
        var dashboard = TestDashboard.scene(rows: 24, columns: 80)
        let place = dashboard.model.moment.layout.strip.row
        func row() -> String {
            String(dashboard.screen.split(separator: "\n", omittingEmptySubsequences: false)[place])
        }
        #expect(row().contains("■"))
        #expect(row().contains(" term 1 "))
        let whole = row()
        dashboard.press(.left)
        #expect(row() == whole, "only the style of one cell differs")
        let canvas = dashboard.model.view()
        #expect(canvas.row(place).count { $0.style.isFilled } == 1)
    }

    @Test("the timeline bar shows an election after many writes")
    func timelineBarUnderLoad() {
        var dashboard = TestDashboard(3, rows: 24, columns: 80)
        dashboard.act { $0.elect(NodeID(1)) }
        dashboard.write(1...150, every: .milliseconds(10))
        dashboard.act { bench in
            bench.now = bench.now + .milliseconds(10)
            bench.elect(NodeID(2))
            bench.now = bench.now + .milliseconds(500)
        }
        #expect(dashboard.screen.contains(/─ term 2 ─/))
    }
}
