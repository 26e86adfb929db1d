import Essentials
import HTTP
import RaftCore
import Testing

@testable import EtcdCluster

@Suite("the members of a running cluster")
struct MemberListTests {
    private func member(_ id: Int, _ name: String, _ urls: String..., isLearner: Bool = false) throws -> EtcdMember {
        let list = urls.map { "\"\($0)\"" }.joined(separator: ",")
        let text = #"{"ID":"\#(id)","name":"\#(name)","clientURLs":[\#(list)],"isLearner":\#(isLearner)}"#
        return try JSONDecoder().decode(EtcdMember.self, from: Data(text.utf8))
    }

    @Test("members are numbered by their names, and keep their numbers when others come and go")
    func numbers() throws {
        var roster = MemberList(given: [:], isSecure: false)
        let (a, b, c) = (try member(9, "a"), try member(5, "b"), try member(7, "c", isLearner: true))
        try roster.update([c, b, a])
        #expect(roster.nodes == [9: NodeID(1), 5: NodeID(2), 7: NodeID(3)])
        #expect(roster.configuration.learners.contains(NodeID(3)))
        try roster.update([c, a, try member(1, "")])
        #expect(roster.members.mapValues(\.id) == [NodeID(1): 9, NodeID(3): 7, NodeID(4): 1])
        #expect(throws: EtcdFailure.self) { try roster.update((1...10).map { try member($0, "m\($0)") }) }
    }

    @Test("a tenth member gets the number of one that has left")
    func reuse() throws {
        var roster = MemberList(given: [:], isSecure: false)
        try roster.update((1...9).map { try member($0, "m\($0)") })
        try roster.update((2...10).map { try member($0, "m\($0)") })
        #expect(roster.nodes[10] == NodeID(1))
        #expect(roster.members.count == 9)
    }

    @Test("the given address is preferred, and the members of a cluster with HTTPS are only queried over HTTPS")
    func addresses() throws {
        let given = NodeAddress(host: "127.0.0.1", port: 1)
        var roster = MemberList(given: [1: given], isSecure: true)
        let list = [
            try member(1, "a", "https://10.0.0.1:2379"),
            try member(2, "b", "http://10.0.0.2:2379", "https://10.0.0.2:1"),
            try member(3, "c", "http://10.0.0.3:2379"),
        ]
        try roster.update(list)
        let known = (1...3).map { roster.members[NodeID($0)]?.address }
        #expect(known == [given, NodeAddress(host: "10.0.0.2", port: 1), nil])
    }

    @Test("an address uses HTTPS if it says so, or if there are certificates and it names no scheme")
    func schemes() throws {
        #expect(try MemberAddress(parsing: "HTTPS://a:1").isSecure)
        #expect(try MemberAddress(parsing: "a:1", isSecure: true).isSecure)
        #expect(try !MemberAddress(parsing: "http://a:1", isSecure: true).isSecure)
        for text in ["", "a", "ftp://a:1", "http://", "http://a:0", "http://a:1/b", "https://a:1\r\nX: y"] {
            #expect(throws: EtcdFailure.self, "\(text)") { try MemberAddress(parsing: text) }
        }
    }

    @Test("a member's own alarms are read from its list of errors")
    func alarms() throws {
        let text = #"""
            {"header":{"member_id":"12","cluster_id":"1"},"version":"3.4.23",
            "errors":["memberID:12 alarm:NOSPACE ","memberID:121 alarm:CORRUPT ","etcdserver: no leader"]}
            """#
        let status = try JSONDecoder().decode(MaintenanceStatus.self, from: Data(text.utf8))
        #expect(status.alarms == ["NOSPACE"])
    }

    @Test("libcurl's errors are explained, with what to do")
    func errors() {
        #expect(TLSTransport.trouble(28, "Operation timed out") == .silent)
        #expect(
            TLSTransport.trouble(7, "Failed to connect to 10.0.0.1 port 1 after 0 ms: Connection refused")
                == .unreachable("connection refused"))
        #expect(
            TLSTransport.trouble(60, "SSL certificate problem: self-signed certificate").description.contains(
                "--cacert"))
        let alert = "OpenSSL SSL_read: error:0A000412:SSL routines::sslv3 alert bad certificate, errno 0"
        #expect(TLSTransport.trouble(56, alert).description.contains("--cert"))
    }
}
