import KeyValue
import OutsideView
import RaftCore
import RaftEvents
import Testing

@testable import ProgramCluster

/// What the clients of a user's program send, and what they take from the answers.
struct ProgramClientsTests {
    private func call(_ number: UInt64, _ request: Request) -> ClientCall {
        ClientCall(client: "c1", call: number, request: request, via: nil)
    }

    private func bytes(_ text: String) -> Bytes { Array(text.utf8) }

    private func json(_ text: String) throws -> JSONValue { try #require(JSONValue(Array(text.utf8))) }

    /// What a client gets when a node answers its request with these fields; `nil` if it has to ask again.
    private func result(_ request: Request, _ fields: String) throws -> ClientResult? {
        var clients = ProgramClients()
        #expect(clients.begin(call(1, request), at: .zero) == nil)
        let id = try #require(clients.takeDue(at: .zero).first).id
        return clients.answer(try json("{\(fields),\"in_reply_to\":\(id)}"), from: NodeID(1), at: .zero)?.result
    }

    @Test("a client asks again after error 11, and has the result of the answer")
    func retries() throws {
        var clients = ProgramClients()
        #expect(clients.begin(call(1, .write(.set(key: bytes("x"), value: bytes("7")))), at: .zero) == nil)
        let first = try #require(clients.takeDue(at: .zero).first)
        let body = try json(first.body)
        #expect(body["key"]?.int != nil && body["value"] == .int(7) && body["type"]?.string == "write")
        #expect(clients.text(of: .object([JSONValue.Field(name: "op", value: body)])) == "set x 7")
        let refusal = try json(#"{"type":"error","code":11,"in_reply_to":\#(first.id)}"#)
        #expect(clients.answer(refusal, from: NodeID(1), at: .zero) == nil)
        let later = Instant.zero + .seconds(1)
        #expect(clients.takeDue(at: later).map(\.attempt) == [1])
        let ok = try json(#"{"type":"write_ok","in_reply_to":\#(first.id)}"#)
        #expect(clients.answer(ok, from: NodeID(2), at: later)?.result == .ok)
        #expect(clients.answer(ok, from: NodeID(2), at: later) == nil, "it was answered")
    }

    @Test("a write without an answer is unknown, and a read or a write that was never sent has failed")
    func timeouts() {
        var clients = ProgramClients()
        _ = clients.begin(call(1, .write(.set(key: [1], value: [2]))), at: .zero)
        _ = clients.begin(call(2, .get(key: [1], .readindex)), at: .zero)
        _ = clients.begin(call(3, .write(.set(key: [1], value: [3]))), at: .zero)
        let unsent = clients.takeDue(at: .zero).last
        if let unsent { clients.reject(unsent.id, at: .zero, because: "no node runs") }
        let results = clients.expire(at: .zero + .seconds(60)).map(\.result)
        #expect(results.count == 3 && results.first == .unknown)
        #expect(results.dropFirst().allSatisfy { $0.name == "error" })
        #expect(clients.begin(call(4, .write(.delete(key: [1]))), at: .zero) != nil, "the protocol has no such request")
    }

    @Test("only a read has a value, and one that was left out isn't a missing key")
    func values() throws {
        let (key, seven) = (bytes("x"), bytes("7"))
        for value in ["null", "0", "9"] {
            #expect(try result(.write(.set(key: key, value: seven)), #""type":"write_ok","value":\#(value)"#) == .ok)
        }
        let swap = Request.write(.compareAndSet(key: key, old: seven, new: seven))
        #expect(try result(swap, #""type":"cas_ok","value":0"#) == .ok)
        let read = Request.get(key: key, .readindex)
        for value in ["7", "7.0", #""7""#] {
            #expect(try result(read, #""type":"read_ok","value":\#(value)"#) == .value(seven))
        }
        #expect(try result(read, #""type":"read_ok","value":null"#) == .notFound)
        #expect(try result(read, #""type":"read_ok""#)?.name == "error")
    }

    @Test(
        "an error code means what the protocol says, and an unknown one leaves a write open",
        arguments: [
            (20, "error", "not-found"), (22, "error", "error"), (12, "error", "error"), (0, "unknown", "error"),
            (13, "unknown", "error"), (99, "unknown", "error"), (1_000, "unknown", "error"),
            (1_001, "unknown", "error"),
        ])
    func codes(code: Int, write: String, read: String) throws {
        let answer = #""type":"error","code":\#(code),"text":"so""#
        #expect(try result(.write(.set(key: [1], value: [2])), answer)?.name == write)
        #expect(try result(.get(key: [1], .readindex), answer)?.name == read)
    }

    @Test("keys are sent as numbers, no two as the same, and values stay as they were typed")
    func numbers() throws {
        var clients = ProgramClients()
        let keys = ["x", "1001", "7", "007", "1002", "y", "-3"]
        for (index, key) in keys.enumerated() {
            let set = Request.write(.set(key: bytes(key), value: bytes(key)))
            _ = clients.begin(call(UInt64(index + 1), set), at: .zero)
        }
        let bodies = try clients.takeDue(at: .zero).map { try json($0.body) }
        #expect(Set(bodies.compactMap { $0["key"]?.int }).count == keys.count)
        #expect(bodies[2]["key"] == .int(7) && bodies[6]["key"] == .int(-3))
        #expect(bodies.map { $0["value"]?.plainText } == keys)
        #expect(bodies[3]["value"] == .text("007"))
        for (key, body) in zip(keys, bodies) { #expect(clients.text(of: body) == "set \(key) \(key)") }
    }

    @Test(
        "a write is recognised in the forms in which programs keep it",
        arguments: [
            #""SET 1001=7""#, #"{"Type":"write","Key":1001,"Value":7,"From":0}"#,
            #"{"op":"put","key":"1001","value":7}"#, #"{"cmd":{"Write":{"key":1001,"value":7}}}"#,
        ])
    func entries(entry: String) throws {
        var clients = ProgramClients()
        _ = clients.begin(call(1, .write(.set(key: bytes("x"), value: bytes("7")))), at: .zero)
        #expect(clients.text(of: try json(entry)) == "set x 7")
    }

    @Test("a write in the background to a chosen node outlasts slow elections")
    func timeout() {
        var clients = ProgramClients()
        let write = Request.write(.set(key: bytes("x"), value: bytes("7")))
        _ = clients.begin(
            ClientCall(client: "c2", call: 1, request: write, via: NodeID(1)), at: .zero, isInBackground: true)
        _ = clients.takeDue(at: .zero)
        #expect(clients.expire(at: Instant.zero + .seconds(60)).isEmpty)
        #expect(clients.expire(at: Instant.zero + .seconds(120)).first?.result == .unknown)
    }
}
