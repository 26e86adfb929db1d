import Essentials
import RaftAudit
import RaftEvents

@testable import GoLab

/// A recording of calls between servers, as the recorder in a lab writes it.
struct RecordedCalls {
    private var lines = [#"{"at":0,"test":"TestX"}"#]
    private var calls = 0
    /// The time of the next line, in nanoseconds.
    private var time: Int64 = 1
    /// How often each server was started.
    private var starts: [Int: Int] = [:]
    private let servers: Int

    /// - Parameter servers: Their number. All of them start.
    init(servers: Int) {
        self.servers = servers
        for server in 0..<servers { start(server) }
    }

    /// Adds a line with these fields.
    mutating func add(_ fields: String) {
        lines.append(#"{"at":\#(time),\#(fields)}"#)
        time += 1
    }

    /// Sets the time of the next lines.
    mutating func wait(until second: Int64) { time = max(time, second * 1_000_000_000) }

    /// Starts a server, with new ends to all.
    mutating func start(_ server: Int) {
        starts[server, default: 0] += 1
        for peer in 0..<servers {
            let end = end(server, peer)
            add(#""made":"\#(end)","by":1"#)
            add(#""end":"\#(end)","server":\#(peer)"#)
            enable(end)
        }
        add(#""up":\#(server),"by":1"#)
    }

    mutating func stop(_ server: Int) { add(#""down":\#(server)"#) }

    mutating func enable(_ end: String, _ isEnabled: Bool = true) { add(#""end":"\#(end)","isEnabled":\#(isEnabled)"#) }

    /// The name of a server's end to another, which it has since its present start.
    func end(_ server: Int, _ peer: Int) -> String { "\(server)>\(peer) \(starts[server] ?? 0)" }

    /// Adds the beginning of a call. Returns its number.
    mutating func ask(over end: String, _ method: String, _ arguments: String) -> Int {
        calls += 1
        add(#""end":"\#(end)","call":\#(calls),"method":"\#(method)",\#(RecordedCalls.message(arguments))"#)
        return calls
    }

    /// Adds the end of a call.
    ///
    /// - Parameter reply: `nil` if it got no answer.
    mutating func answer(_ call: Int, _ reply: String?) {
        add(#""call":\#(call),"ok":\#(reply != nil)"# + (reply.map { ",\(RecordedCalls.message($0))" } ?? ""))
    }

    /// Adds a whole call.
    mutating func call(_ from: Int, _ to: Int, _ method: String, _ arguments: String, _ reply: String?) {
        answer(ask(over: end(from, to), method, arguments), reply)
    }

    private static func message(_ json: String) -> String {
        #""isJSON":true,"message":"\#(Data(json.utf8).base64EncodedString())""#
    }

    var test: LabTest { test() }

    func test(printed: [TestLine] = [], began: Int64 = 0) -> LabTest {
        LabTest(Array(lines.joined(separator: "\n").utf8), printed: printed, began: began)
    }
}

extension LabTest {
    func events(of group: Int = 0) -> [Event] {
        var events: [Event] = []
        forEachEvent(of: group) { events.append($0) }
        return events
    }

    var messages: [MessageSent] { events().compactMap { if case .sent(let sent) = $0.kind { sent } else { nil } } }

    var audit: Audit {
        var audit = Audit()
        forEachEvent { audit.check($0.kind, sequence: $0.sequence) }
        audit.finish()
        return audit
    }

    var finding: Finding? { audit.firstFinding }
}
