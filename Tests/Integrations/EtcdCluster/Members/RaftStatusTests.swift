import RaftCore
import Testing

@testable import EtcdCluster

/// Responses that etcd 3.4 and 3.5 have sent, with shorter statistics of memory.
@Suite("a member's Raft status") struct RaftStatusTests {
    private func parse(_ fields: String) -> RaftStatus? {
        let text = """
            {
            "cmdline": ["/usr/bin/etcd","--name","\\"raft.status\\": {"],
            "file_descriptor_limit": 20000,
            "memstats": {"Alloc":20802560,"BySize":[{"Size":0,"Mallocs":0,"Frees":0}]},
            "raft.status": {\(fields)}
            }

            """
        return RaftStatus(debugVariables: Array(text.utf8))
    }

    @Test("a leader publishes the progress of its followers") func leader() throws {
        let status = try #require(
            parse(
                """
                "id":"d09bb0ce174ec52b","term":2,"vote":"d09bb0ce174ec52b","commit":8,"lead":"d09bb0ce174ec52b",\
                "raftState":"StateLeader","applied":7,"progress":{"d09bb0ce174ec52b":{"match":8,"next":9,\
                "state":"StateReplicate"},"7116190e5195d66":{"match":0,"next":9,"state":"StateProbe"}},\
                "leadtransferee":"0"
                """))
        #expect(status.id == 0xd09b_b0ce_174e_c52b && status.lead == status.id && status.vote == status.id)
        #expect(status.role == .leader && status.term == 2 && status.commit == 8 && status.applied == 7)
        #expect(status.progress.count == 2)
        #expect(status.progress[0x711_6190_e519_5d66] == RaftStatus.Progress(match: 0, next: 9, state: .probe))
    }

    @Test("a pre-candidate knows no leader") func candidate() throws {
        let status = try #require(
            parse(
                """
                "id":"c70047998f1255a9","term":2,"vote":"d09bb0ce174ec52b","commit":24,"lead":"0",\
                "raftState":"StatePreCandidate","applied":24,"progress":{},"leadtransferee":"0"
                """))
        #expect(status.role == .precandidate && status.lead == 0 && status.progress.isEmpty)
    }

    @Test("a response without a Raft status is ignored") func nothing() {
        #expect(parse(#""id":"xyz""#) == nil)
        #expect(RaftStatus(debugVariables: Array("{\n\"cmdline\": []\n}\n".utf8)) == nil)
        #expect(RaftStatus(debugVariables: []) == nil)
    }
}
