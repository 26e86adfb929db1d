import ClusterControl
import RaftCore
import RaftEvents
import Testing

@testable import ProgramCluster

struct ProgramClusterTests {
    // MARK: - The command line

    @Test("a command line is split at spaces and quotes, and no shell reads it")
    func words() throws {
        #expect(
            try ProgramCommand("/bin/sh -c 'a b' \"c d\" e\\ f ''").words == ["/bin/sh", "-c", "a b", "c d", "e f", ""])
        #expect(try ProgramCommand("sh $HOME;ls").words == ["sh", "$HOME;ls"])
        for text in ["", "  ", "sh 'x"] { #expect(throws: ProgramFailure.self) { try ProgramCommand(text) } }
        for text in ["no-such-program-here -x", "./nothing"] {
            let options = ProgramCluster.Options(try ProgramCommand(text), size: 3)
            #expect(throws: ProgramFailure.self) { try ProgramCluster(options) }
        }
    }

    // MARK: - Processes

    /// Runs nodes that are shell scripts until `isDone` is true of their events, for at most a minute.
    private func play(_ script: String, until isDone: (Event.Kind) -> Bool) throws -> [Event.Kind] {
        let command = try ProgramCommand("/bin/sh -c '\(script)'")
        let cluster = try ProgramCluster(ProgramCluster.Options(command, size: 2))
        defer { cluster.close() }
        cluster.start()
        var kinds: [Event.Kind] = []
        while !kinds.contains(where: isDone), cluster.now < Instant(nanoseconds: 60_000_000_000) {
            cluster.waitForEvents(until: cluster.now + .seconds(1))
            kinds += cluster.takeEvents().map(\.kind)
        }
        return kinds
    }

    @Test("a node that ends at once is reported with its last words")
    func ended() throws {
        let kinds = try play("echo no disk >&2; exit 3") { if case .node(_, _, .failed) = $0 { true } else { false } }
        let reasons = kinds.compactMap { if case .node(_, _, .failed(let reason)) = $0 { reason } else { nil } }
        #expect(reasons.first?.contains("status 3") == true && reasons.first?.contains("no disk") == true)
    }

    @Test("text among the messages is shown as the node's words, and the messages after it arrive")
    func text() throws {
        let message = #"{"src":"n1","dest":"n2","body":{"type":"hi","msg_id":1}}"#
        let quoted = message.replacing("\"", with: "\\\"")
        let kinds = try play("read x; echo hello; echo \"\(quoted)\"; read y; echo got $y >&2; sleep 9") {
            if case .printed(let line) = $0 { line.line.hasPrefix("got") } else { false }
        }
        let words = kinds.compactMap { if case .printed(let line) = $0 { line.line } else { nil } }
        #expect(words.contains { $0.hasSuffix("hello") })
        #expect(words.contains { $0.hasPrefix("got") && $0.contains("hi") })
    }
}
