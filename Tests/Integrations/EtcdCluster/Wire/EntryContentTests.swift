import ByteCoding
import Explanations
import KeyValue
import RaftCore
import Testing

@testable import EtcdCluster

@Suite("the content of etcd's entries")
struct EntryContentTests {
    @Test("the entries in a cluster's messages are decoded into their commands")
    func capturedMessages() {
        var decoders: [String: StreamDecoder] = [:]
        var proposed: [String] = []
        var appended: [String] = []
        for frame in Captured.frames {
            decoders[frame.stream, default: StreamDecoder(frame.framing, from: 1, to: 2)].append(frame.bytes)
            guard case .message(let message, _)? = decoders[frame.stream]?.next() else { continue }
            guard [.append, .propose].contains(message.type) else { continue }
            let texts = message.entries.map { EntryContent($0).description }
            if message.type == .propose { proposed += texts } else if frame.to == "n3" { appended += texts }
        }
        // n2 is the first leader and appends to n3. The random names of read rounds aren't commands.
        #expect(
            appended == [
                "no-op", "name n2", "name n3", "name n1", "cluster version 3.4", "put color red",
                "txn: put color blue if color = red, else get color",
            ])
        #expect(proposed == ["name n3", "name n1", "put color red", "name n2", "put color green"])
    }

    @Test("a membership change is described with its kind and the member")
    func memberChanges() {
        func change(_ type: UInt64, _ context: String) -> EntryContent {
            var writer = ByteWriter()
            writer.writeField(1, 5)
            writer.writeField(2, type)
            writer.writeField(3, 0xab)
            writer.writeField(4, context.utf8)
            return EntryContent(RaftEntry(type: .memberChange, data: writer.bytes))
        }
        let added = change(0, #"{"id":171,"peerURLs":["http://a:1","http://b:2"],"name":"n4"}"#)
        #expect(
            added
                == .memberChanges([.init(kind: .add, member: 0xab, name: "n4", peerURLs: ["http://a:1", "http://b:2"])])
        )
        #expect(added.description == "add member n4")
        #expect(added.summary { $0 == 0xab ? "n9" : nil } == "add member n9")
        #expect(change(0, #"{"id":171,"peerURLs":null,"isPromote":true}"#).description == "promote member ab")
        #expect(change(1, "").description == "remove member ab")
        #expect(change(3, "no JSON").description == "add learner ab")
        #expect(change(9, "") == .memberChanges([.init(kind: .unknown(9), member: 0xab)]))
    }

    @Test("one entry can contain several membership changes")
    func severalChanges() {
        var writer = ByteWriter()
        writer.writeField(1, 0)
        writer.writeField(2, [0x08, 1, 0x10, 7])
        writer.writeField(2, [0x08, 3, 0x10, 8])
        let content = EntryContent(RaftEntry(type: .membersChange, data: writer.bytes))
        #expect(
            content == .memberChanges([.init(kind: .remove, member: 7), .init(kind: .addLearner, member: 8)]))
    }

    @Test("member names and the cluster's version are also read from the requests of etcd 3.5")
    func laterVersions() {
        #expect(request(1300, [0x0a, 5] + Array("3.5.0".utf8)) == .clusterVersion("3.5.0"))
        #expect(request(1301, [0x08, 7, 0x12, 4, 0x0a, 2] + Array("n1".utf8)) == .memberName(id: 7, name: "n1"))
    }

    @Test("unknown and unreadable entries are described as such")
    func unknown() {
        #expect(request(1400, []).description == "unknown request 1400")
        #expect(EntryContent(RaftEntry(type: .init(rawValue: 9), data: [1])).description == "unknown entry type 9")
        #expect(EntryContent(RaftEntry(data: [0xff])).description.hasPrefix("unreadable"))
    }

    @Test("long values are shortened, and keys are quoted")
    func longValues() {
        let put = StoreOperation.put(key: Bytes("a b".utf8), value: Bytes(repeating: 0x61, count: 100_000))
        #expect(put.description.hasPrefix("put \"a b\" "))
        #expect(put.description.utf8.count < 400)
        let all = Transaction(success: Array(repeating: .put(key: [0x61], value: [0x62]), count: 100))
        let parts = StoreOperation.transaction(all).description.split(separator: ", ")
        #expect(parts.count == 4 && parts.last == "…")
    }

    @Test("a change of the store is matched with the entries that can have caused it")
    func writes() {
        let x = Bytes("x".utf8)
        let (one, two) = (Bytes("1".utf8), Bytes("2".utf8))
        let put = EntryContent.operation(.put(key: x, value: one))
        #expect(put.canWrite(x, one))
        #expect(!put.canWrite(x, two))
        #expect(!put.canWrite(x, nil))
        #expect(EntryContent.operation(.put(key: x, value: nil)).canWrite(x, two))

        let transaction = Transaction(success: [.put(key: x, value: two)], failure: [.delete(KeyRange(key: x))])
        let conditional = EntryContent.operation(.transaction(transaction))
        #expect(conditional.canWrite(x, two))
        #expect(conditional.canWrite(x, nil))

        #expect(EntryContent.leaseRevoke(id: 7).canWrite(x, nil))
        #expect(!EntryContent.leaseRevoke(id: 7).canWrite(x, one))
        #expect(!EntryContent.empty.canWrite(x, nil))
    }

    @Test("a range contains the same keys as in etcd")
    func ranges() {
        func contains(_ key: String, from start: String, to end: Bytes) -> Bool {
            KeyRange(key: Bytes(start.utf8), end: end).contains(Bytes(key.utf8))
        }
        #expect(contains("a", from: "a", to: []))
        #expect(!contains("aa", from: "a", to: []))
        #expect(contains("aa", from: "a", to: Bytes("b".utf8)))
        #expect(!contains("b", from: "a", to: Bytes("b".utf8)))
        #expect(!contains("A", from: "a", to: Bytes("b".utf8)))
        #expect(contains("z", from: "a", to: [0]))
        #expect(!contains("A", from: "a", to: [0]))
        #expect(KeyRange(key: [0], end: [0]).description == "all keys")
    }

    @Test("hostile entries cause no crash")
    func hostileEntries() {
        // Deeply nested transactions.
        var nested: [UInt8] = []
        for _ in 0..<5_000 {
            var part = ByteWriter()
            part.writeField(4, nested)
            var transaction = ByteWriter()
            transaction.writeField(2, part.bytes)
            nested = transaction.bytes
        }
        #expect(request(6, nested).description.hasPrefix("unreadable entry"))

        var random = Generator(seed: 1)
        var decoder = WriteAheadLogDecoder()
        let entries = decoder.read(Captured.file("log.wal")).records.compactMap {
            if case .entry(let entry) = $0, !entry.data.isEmpty { entry } else { nil as RaftEntry? }
        }
        var texts: Set<String> = []
        for _ in 0..<5_000 {
            guard var entry = entries.randomElement(using: &random) else { break }
            for _ in 0..<Int.random(in: 1..<4, using: &random) {
                let index = Int.random(in: entry.data.indices, using: &random)
                entry.data[index] = UInt8.random(in: 0...255, using: &random)
            }
            texts.insert(EntryContent(entry).description)
        }
        #expect(texts.count > 100)
    }

    /// The content of a request with one field.
    private func request(_ field: UInt64, _ bytes: [UInt8]) -> EntryContent {
        var writer = ByteWriter()
        writer.writeField(1, 77)
        writer.writeField(field, bytes)
        return EntryContent(RaftEntry(data: writer.bytes))
    }
}
