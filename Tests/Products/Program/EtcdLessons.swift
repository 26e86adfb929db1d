import Effort
import Foundation
import Lessons
import Script
import TestSupport
import Testing

/// Lessons on real etcd processes, presented in a terminal.
@Suite(.long, .serialized, .timeLimit(.minutes(20)))
struct EtcdLessons {
    @Test("a lesson on etcd can be presented by remote control in a small terminal", arguments: Lesson.onEtcd)
    func presented(lesson: Lesson) throws {
        let tmux = try Tmux(columns: 80, rows: 24)
        // etcd's clock can't be simulated. Where a lesson needs its timers, they are slow enough for a busy machine.
        let holdsTimers = lesson.text.contains("hold-timer")
        try tmux.shell("\(Program.path) lesson \(lesson.name) --on etcd \(holdsTimers ? "" : "--speed 0.04")")
        try LessonsInTmux().present(lesson.script().slides, in: tmux)
    }

    @Test("after a lesson, etcd's members elect leaders by themselves again")
    func elects() throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        try tmux.shell("\(Program.path) lesson commit --on etcd")
        let lesson = try #require(Lesson.onEtcd.first { $0.name == "commit" })
        try LessonsInTmux().present(lesson.script().slides, in: tmux)
        try tmux.wait(for: "leader n1")
        try tmux.type("X")
        try tmux.waitForSuccessor(of: "n1")
        try tmux.wait(for: "n1 down")
    }

    @Test("after a disturbance, the next step is played on a new cluster")
    func survives() throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        try tmux.shell("\(Program.path) lesson minority --on etcd --step 2")
        try tmux.wait("the second step") { $0.contains("2 of ") && $0.contains("Two leaders") }
        try tmux.type("X", until: "You changed")
        try tmux.press("PageDown")
        try tmux.wait("the next step") {
            $0.contains("Which is committed?") && $0.contains("n2 ★ LEADER") && !$0.contains(" down  ")
        }
    }

    @Test("the data of an etcd cluster that the first released version started is still there")
    func released() throws {
        let directory = try ReleasedTests.unpack("etcd.tar.gz.gz", of: .first, with: "gzip -dc | gzip -dc | tar -x")
        // With the short timeouts of --pace 1, a busy machine can change the leader during a read, which then fails.
        let ending = try Program.run(
            ["etcd", "--plain", "--data-dir", directory.path + "/ed"],
            input: "get x\nget count\nget größe\n")
        for value in ["ok 1", "ok 42", "ok \"fünf € 🙂\""] { #expect(ending.output.contains(value), "\(ending.output)") }
    }
}
