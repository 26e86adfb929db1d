import Effort
import Foundation
import Lessons
import Script
import Testing

/// Lessons in a real terminal, presented by remote control from their first step to their end.
///
/// Where election timers run, the nodes are simulated: a machine that stalls would depose a real leader, and the lesson
/// would rightly stop.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct LessonsInTmux {
    private let rowOfPicture: Regex<(Substring, Substring?)> =
        /[╭┏┌█▀▄\u{2800}-\u{28ff}]|n\d (★ LEADER|follower|CANDIDATE|down|paused)|─ held/

    /// The lesson's title and text: the rows between the first line and the picture or the panes.
    private func lesson(in screen: String) -> String {
        screen.split(separator: "\n", omittingEmptySubsequences: false).dropFirst()
            .prefix { !$0.contains(rowOfPicture) }.joined(separator: "\n")
    }

    /// Whether a step waits for the presenter.
    private func waits(_ screen: String) -> Bool {
        screen.prefix { $0 != "\n" }.contains(/Page Down|n: next/) || screen.contains("The end.")
    }

    /// Presses Page Down once for each sentence and twice for each question. Returns when the lesson has ended.
    func present(_ slides: [Slide], in tmux: Tmux) throws {
        for (index, slide) in slides.enumerated() {
            let place = " \(index + 1) of \(slides.count) "
            var screen = try waitInLesson(tmux, for: "step\(place)") { lesson(in: $0).contains(place) && waits($0) }
            // A test doesn't skip a question with one key.
            if case .question = slide, screen.contains(/Test on .*, question/) {
                try tmux.press("1")
                screen = try tmux.wait(for: "› 1")
            }
            try tmux.press("PageDown")
            guard case .question = slide else { continue }
            try waitInLesson(tmux, for: "the answer") { waits($0) && lesson(in: $0) != lesson(in: screen) }
            try tmux.press("PageDown")
        }
        try waitInLesson(tmux, for: "the end") { $0.contains(/The end[.:]/) }
    }

    /// Returns a screen that fulfils the condition. Throws if the lesson stops before that.
    @discardableResult
    private func waitInLesson(_ tmux: Tmux, for what: String, _ condition: (String) -> Bool) throws -> String {
        try tmux.wait(what) { screen in
            if screen.contains("The lesson stopped") { throw Stopped(screen: screen) }
            return condition(screen)
        }
    }

    private struct Stopped: Error {
        var screen: String
    }

    /// `DerailingTests` and `LessonScreenTests` play every lesson without a terminal.
    static let sample: [Lesson] = Lesson.all.filter {
        Effort.isThorough || (Lesson.plan + Lesson.encores + ["test-members"]).contains($0.name)
    }

    @Test("a lesson can be played from start to end", .long, arguments: sample)
    func whole(lesson: Lesson) throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        try tmux.shell("\(Program.path) lesson \(lesson.name) --speed 1 --simulated")
        try present(lesson.script().slides, in: tmux)
        if Course.tests.contains(lesson.name) { try tmux.press("Escape", until: "your result") }
        try tmux.type("qq")
        try tmux.wait("the cluster alone") { !$0.contains("q q end") && $0.contains("q quit") }
        try tmux.type("q")
        try tmux.waitForPrompt()
    }

    @Test("a step back shows the cluster at that time, and a lesson that was quit resumes at the same step")
    func back() throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        try tmux.shell("\(Program.path) lesson election --speed 1 --step 7 --simulated")
        try tmux.wait("the seventh step") { $0.contains("7 of ") && $0.contains("leader n") && waits($0) }
        try tmux.press("PageUp", until: "PAST")
        for _ in 0..<9 { try tmux.press("PageUp") }
        try tmux.wait("the beginning") { $0.contains("no leader") && $0.contains("1 of ") }
        try tmux.press("End")
        try tmux.wait("now") { $0.contains("leader n") && waits($0) }
        try tmux.type("qq")
        try tmux.wait("free play") { !$0.contains("q q end") && $0.contains("LIVE") }
        try tmux.press("PageDown")
        try tmux.wait("the same step") { $0.contains("7 of ") && $0.contains("leader n") && waits($0) }
    }

    @Test(
        "a leader that is killed after a lesson has a successor, whether the lesson was finished or quit", .long,
        arguments: [true, false])
    func elects(isEnded: Bool) throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        // This lesson holds all timers.
        try tmux.shell("\(Program.path) lesson commit --speed 1")
        if isEnded {
            try tmux.wait("the first step") { $0.contains("leader n1") && waits($0) }
            try tmux.type("qq")
        } else {
            try present(#require(Lesson(named: "commit")).script().slides, in: tmux)
        }
        try tmux.wait(for: "★ leader n1")
        try tmux.type("X")
        try tmux.waitForSuccessor(of: "n1")
    }

    @Test(
        "a lesson continues to its end, whatever keys are pressed between its steps", .long,
        arguments: ["election", "minority", "figure-7"])
    func survives(name: String) throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        try tmux.shell("\(Program.path) lesson \(name) --speed 1 --simulated")
        let steps = try #require(Lesson(named: name)).script().slideCount
        func step(in screen: String) -> Int { (1...steps).last { screen.contains(" \($0) of \(steps) ") } ?? 0 }
        var screen = try tmux.wait("the first step") { step(in: $0) == 1 && waits($0) }
        while !screen.contains("The end.") {
            let before = step(in: screen)
            let keys = ["X", "xw", "Hz", "t.", "c2.i", "bu", "M[", "rx"][(before - 1) % 8]
            try tmux.type(keys)
            // Keys are handled in order, so they all have acted when the help opens.
            try tmux.press("Escape", "?", until: "Help: ")
            try tmux.press("Escape")
            screen = try tmux.wait("no help any more") { !$0.contains("Help: ") }
            // The answer to a question appears on the changed cluster, and the next step on a fresh one.
            // On a busy machine, a press can come while a step still plays, and so pass the next one.
            while step(in: screen) <= before, !screen.contains("The end.") {
                let shown = screen
                try tmux.press("PageDown")
                screen = try tmux.wait("the next page") {
                    (waits($0) || $0.contains("You changed")) && lesson(in: $0) != lesson(in: shown)
                }
            }
        }
        #expect(step(in: screen) == steps)
    }

    @Test("a user's own script is presented like a lesson, and its steps can be repeated")
    func own() throws {
        let tmux = try Tmux(columns: 100, rows: 32)
        let script = """
            title "My own"
            cluster 3
            say "First."
            wait leader
            set x 1
            say "Second."
            """
        try script.write(toFile: tmux.homePath + "/own.raft", atomically: true, encoding: .utf8)
        try tmux.shell("\(Program.path) play \(tmux.homePath)/own.raft --speed 1", until: "First.")
        try tmux.press("PageDown", until: "Second.")
        try tmux.type("r", until: "Press r again")
        try tmux.type("r")
        try tmux.wait("the step again") { $0.contains("Second.") && waits($0) && !$0.contains("Press r") }
        try tmux.press("PageUp", until: "First.")
        try tmux.press("PageDown", until: "Second.")
        try tmux.press("PageDown", until: "The end.")
    }
}
