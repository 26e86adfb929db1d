import HTTP
import RaftCore
import RaftEvents
import Testing

@testable import HTTPAPI

struct StatusVerdictTests {
    private func ids(_ numbers: Int...) -> [NodeID] { numbers.map { NodeID($0) } }

    /// One of three members, without a leader.
    private func node(_ number: Int, _ change: (inout NodeStatus) -> Void = { _ in }) -> Survey.Finding {
        var status = NodeStatus(
            node: NodeID(number), role: .follower, isVoter: true, term: Term(1), commit: .zero, applied: .zero,
            last: LogIndex(1), members: ids(1, 2, 3), keys: 0, faults: [], undo: [])
        change(&status)
        return .up(status)
    }

    private func leader(hearing voters: [NodeID], _ change: (inout NodeStatus) -> Void = { _ in }) -> Survey.Finding {
        node(1) { status in
            (status.role, status.leader) = (.leader, NodeID(1))
            status.answeringVoters = voters
            change(&status)
        }
    }

    private func table(_ findings: Survey.Finding...) -> StatusTable {
        StatusTable(findings.map { (address: NodeAddress(host: "127.0.0.1", port: 1), finding: $0) })
    }

    @Test("voters whose addresses are missing count only if they answer the leader")
    func unlisted() {
        #expect(table(leader(hearing: ids(1, 2)), .down("refused")).trouble == nil)
        #expect(table(leader(hearing: ids(1, 2))).unwellNodes == ["n3"])
        #expect(table(leader(hearing: ids(1))).trouble != nil)
    }

    @Test("a voter that the leader ignores is unwell, whatever it says, and no other node can be stopped")
    func ignored() {
        let followers = (2...5).map { number in node(number) { $0.leader = NodeID(1) } }
        let leader = leader(hearing: ids(1, 3, 4, 5)) { $0.members = ids(1, 2, 3, 4, 5) }
        let table = table(leader, followers[0], followers[1], followers[2], followers[3])
        #expect(table.trouble == nil && table.unwellNodes == ["n2"])
        #expect(table.lines[2].contains("follower, not counted"))
        #expect(table.problems.count == 1 && table.problems[0].contains("type remove 2 and then add 2"))
        #expect(table.stoppingAdvice == "stop no other node while the leader doesn't count n2")
    }

    @Test("while a node reads its disk, the only advice is to wait")
    func reading() {
        let survivor = Survey.Finding.stopped(FaultStatus(node: NodeID(1), faults: [], undo: [], starting: true))
        let table = table(survivor, node(2), .down("refused"))
        #expect(table.trouble == "the cluster can't serve yet: wait until n1 has read its disk")
    }

    @Test("a joint configuration needs both majorities")
    func joint() throws {
        let leader = leader(hearing: ids(1, 2, 4)) { status in
            status.members = ids(1, 2, 3, 4)
            status.jointVoters = [ids(1, 2, 3), ids(3, 4)]
        }
        #expect(try #require(table(leader).trouble).contains("needs a majority of n3,n4: start or repair n3"))
    }

    @Test("salvage is the advice only when all voters answer")
    func salvage() throws {
        let (second, third) = (node(2) { $0.isVoter = false }, node(3) { $0.isVoter = false })
        let halted = node(3) { ($0.isVoter, $0.role) = (false, .halted) }
        #expect(try #require(table(.down("refused"), second, third).trouble).hasSuffix("start the others"))
        for last in [third, halted] { #expect(try #require(table(node(1), second, last).trouble).contains("salvage")) }
    }
}
