import Effort
import Foundation
import TestSupport
import Testing

/// What `--resume` brings back after traffic and chaos.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct OwnersInTmux {
    private let tmux: Tmux

    init() throws { tmux = try Tmux(columns: 120, rows: 40) }

    private func start(_ arguments: String) throws {
        try tmux.shell("clear; \(Program.path) \(arguments)", until: "★ leader n")
    }

    /// Simulated nodes repeat the run first. Until then, the dashboard refuses keys and doesn't offer the console.
    private func resume() throws { try tmux.shell("clear; \(Program.path) --resume", until: "> console") }

    private func expectValue() throws {
        try tmux.type(">get mine\n")
        try tmux.wait("the value") { $0.contains(/get mine +→ +(ok )?precious/) }
    }

    @Test("a run with nothing but traffic keeps the saved values", arguments: ["", "--simulated"])
    func traffic(arguments: String) throws {
        try start("--speed 1 \(arguments)")
        try tmux.type(":set mine precious\n", until: "││ precious")
        try tmux.press("C-c", until: "To continue where you were")
        try start("--speed 1 \(arguments)")
        try tmux.type("&")
        try tmux.wait("the traffic's writes") { $0.contains(/commit \d\d/) }
        try tmux.press("C-c", until: "this run wrote nothing of your own")
        try resume()
        try expectValue()
    }

    @Test("a write over HTTP counts as the user's", .long)
    func http() throws {
        let port = FreePort.any()
        try start("--speed 1")
        try tmux.type(":set other older\n", until: "││ older")
        try tmux.press("C-c", until: "To continue where you were")
        try start("--speed 1 --nodes 1 --http \(port)")
        try tmux.wait("the write") { _ in NodeProcesses.ask(port: port, "PUT /kv/mine", "precious").status == 200 }
        try tmux.press("C-c", until: "To continue where you were")
        try resume()
        try expectValue()
    }

    @Test(
        "quitting in a lesson ends the traffic and the chaos of the cluster that waits, and keeps the user's fault",
        .long,
        arguments: ["", "--simulated"])
    func setAside(arguments: String) throws {
        try start("--speed 1 --seed 1 \(arguments)")
        try tmux.type(":set mine precious\n", until: "││ precious")
        try tmux.type(":loss 1-2 1%\n:load 5/s\n:speed 1/30\n%")
        try tmux.wait("a random fault") { $0.contains(/(is|are) (down|paused|cut)|cut off/) }
        try tmux.type(":lesson election\n", until: " 1 of ")
        try tmux.press("C-c", until: "To continue where you were")
        try resume()
        try tmux.type(">speed 1\n")
        try tmux.type("load off\n", until: "there is no load")
        try tmux.type("undo\n", until: "reverts loss 1-2 1%")
        try tmux.type("undo\n", until: "there is no fault that can be undone")
        try tmux.type("status\n", until: "running: n1,n2,n3,n4,n5")
        try tmux.press("Escape", until: "> console")
        try expectValue()
    }
}
