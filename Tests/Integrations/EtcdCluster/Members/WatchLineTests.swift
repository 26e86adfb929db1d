import KeyValue
import Testing

@testable import EtcdCluster

@Suite("the lines of a watch") struct WatchLineTests {
    private static let header = #""header":{"cluster_id":"24","member_id":"60","revision":"7","raft_term":"2"}"#

    private func line(_ fields: String) -> WatchLine {
        WatchLine(Array(#"{"result":{\#(Self.header)\#(fields)}}"#.utf8))
    }

    private func change(_ key: String, _ value: String?, _ revision: UInt64) -> StoreChange {
        StoreChange(revision: revision, key: Bytes(key.utf8), value: value.map { Bytes($0.utf8) })
    }

    @Test("changes come in order, with their revisions") func changes() {
        let events = """
            ,"events":[{"kv":{"key":"eA==","create_revision":"7","mod_revision":"7","version":"1","value":"MQ=="}},\
            {"type":"DELETE","kv":{"key":"YQ==","mod_revision":"8"}},\
            {"kv":{"key":"ZQ==","create_revision":"9","mod_revision":"9","version":"1"}}]
            """
        let expected = [change("x", "1", 7), change("a", nil, 8), change("e", "", 9)]
        #expect(line(events).changes == expected)
        // Later versions put spaces at random places.
        #expect(line(events.replacing(":", with: " : ").replacing(",", with: ", ")).changes == expected)
        #expect(!line(events).isLast)
    }

    @Test("a watch ends if the changes after its revision are compacted") func ends() {
        let opened = line(#","created":true"#)
        #expect(opened.changes.isEmpty && !opened.isLast)
        let compacted = line(#","canceled":true,"compact_revision":"4""#)
        #expect(compacted.changes.isEmpty && compacted.isLast)
        let error = WatchLine(
            Array(#"{"error":{"grpc_code":14,"http_code":503,"message":"etcdserver: no leader"}}"#.utf8))
        #expect(error.changes.isEmpty && error.isLast)
    }

    @Test("a truncated line causes no crash") func cut() {
        let line = Array(#"{"result":{"events":[{"type":"DELETE","kv":{"key":"Y\"Q=","mod_revision":"x"}}]}}\"#.utf8)
        for length in 0...line.count { _ = WatchLine(Array(line[..<length])) }
    }
}
