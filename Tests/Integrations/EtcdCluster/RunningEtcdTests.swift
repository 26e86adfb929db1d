import ClusterControl
import Effort
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import EtcdCluster

@Suite("a running etcd cluster that is observed")
final class RunningEtcdTests {
    private let cluster: RunningEtcd
    private let members: FakeMembers
    private var clusterState = ClusterState()
    private var events: [Event] = []

    /// A cluster of three members, of which one address is given.
    private init(_ state: FakeMembers.State = .three, _ change: (inout RunningEtcd.Options) -> Void = { _ in }) throws {
        var options = RunningEtcd.Options(addresses: [try MemberAddress(parsing: "http://10.0.0.2:2")])
        change(&options)
        var members: FakeMembers?
        cluster = try RunningEtcd(options) { loop in
            let fake = FakeMembers(loop: loop, state)
            members = fake
            return fake
        }
        self.members = try #require(members)
    }

    deinit { cluster.close() }

    /// Reads events until a condition is true.
    private func wait(for condition: (ClusterState) -> Bool) throws {
        let end = cluster.now + .seconds(20)
        try cluster.run { new -> LoopStep<Void> in
            for event in new { clusterState.apply(event) }
            events += new
            if condition(clusterState) { return .finished(()) }
            try #require(cluster.now < end, "this never became true")
            return .waiting(until: end)
        }
    }

    private func request(_ request: Request) throws -> ClientResult {
        let call = try cluster.perform(.client(ClientCommand(request)), given: clusterState)
        try wait { $0.lastReturn.map { $0.call == call } ?? false }
        return try #require(clusterState.lastReturn?.result)
    }

    private func refusal(of command: Command) -> String? {
        do {
            try cluster.perform(command, given: clusterState)
            return nil
        } catch { return error.description }
    }

    // MARK: - Observing

    @Test("one address finds all members, with their roles, terms, votes and progress")
    func finding() throws {
        try wait { $0.nodes.allSatisfy(\.isRunning) }
        #expect(clusterState.began?.engine == "etcd 3.5.1")
        #expect(clusterState.nodes.map(\.role) == [.follower, .leader, .follower])
        #expect(
            clusterState.nodes.allSatisfy { $0.term == Term(3) && $0.vote == NodeID(2) && $0.commit == LogIndex(9) })
        #expect(clusterState[NodeID(2)]?.peers[NodeID(3)]?.match == LogIndex(9))
        try wait { $0.nodes.allSatisfy { $0.report != nil } }
        #expect(clusterState[NodeID(3)]?.report?.name == "m3")
        #expect(clusterState[NodeID(3)]?.report?.size == 20_480)
    }

    @Test("a new leader and new entries are shown")
    func leaderChange() throws {
        try wait { $0.leader?.id == NodeID(2) && $0.nodes.allSatisfy(\.isRunning) }
        members.change { state in for port in 1...3 { state.setRaft(of: port, term: 4, leader: 103, commit: 12) } }
        try wait {
            $0.leader?.id == NodeID(3) && $0.nodes.allSatisfy { $0.commit == LogIndex(12) && $0.term == Term(4) }
        }
        let elections = events.count {
            if case .node(_, _, .raft(.roleChanged(let change))) = $0.kind { change.role == .leader } else { false }
        }
        #expect(elections == 1)
    }

    @Test("a member that can't be reached is shown as down until it answers again")
    func unreachable() throws {
        try wait { $0.nodes.allSatisfy(\.isRunning) }
        members.change { $0.down = [3] }
        try wait { $0[NodeID(3)]?.isRunning == false }
        members.change { $0.down = [] }
        try wait { $0.nodes.allSatisfy(\.isRunning) }
        #expect(clusterState[NodeID(3)]?.commit == LogIndex(9))
    }

    @Test("a member whose address leads to another member isn't shown as running")
    func wrongAddress() throws {
        members.change { $0.answers[3] = $0.answers[2] }
        try wait { cluster.isSettled && $0.nodes.map(\.isRunning) == [true, true, false] }
    }

    @Test("a member that doesn't publish its Raft state is shown by its maintenance status", .long)
    func statusAlone() throws {
        var state = FakeMembers.State.three
        for port in 1...3 { state.answers[port]?["/debug/vars"] = nil }
        let test = try RunningEtcdTests(state)
        try test.wait { $0.leader?.id == NodeID(2) && $0.nodes.allSatisfy { $0.commit == LogIndex(9) } }
    }

    @Test("members are queried only for their state")
    func onlyLooking() throws {
        try wait { $0.nodes.allSatisfy { $0.report != nil } }
        #expect(members.questions(to: "/v3/kv/range").isEmpty)
        #expect(members.questions(to: "/v3/maintenance/alarm").isEmpty)
    }

    // MARK: - Reading

    @Test("values are shown as lengths, unless their content is requested", arguments: [false, true])
    func hiddenValues(isShown: Bool) throws {
        var state = FakeMembers.State.three
        for port in 1...3 {
            state.answers[port]?["/v3/kv/range"] = (
                200, #"{"kvs":[{"key":"cA==","value":"aHVudGVyMg==","mod_revision":"5"}],"count":"1"}"#
            )
        }
        let test = try RunningEtcdTests(state) { $0.showsValues = isShown }
        try test.wait { $0.leader != nil }
        let result = try test.request(.get(key: Array("p".utf8), .readindex))
        let isTold = ["hunter2", "\(Array("hunter2".utf8))"].contains { "\(test.events)".contains($0) }
        #expect(isTold == isShown)
        #expect(result.description.contains("7 bytes") != isShown)
    }

    @Test("keys are listed a page at a time, and repeating the command shows the next page")
    func pages() throws {
        var state = FakeMembers.State.three
        for port in 1...3 {
            state.answers[port]?["/v3/kv/range"] = (200, #"{"kvs":[{"key":"YQ=="},{"key":"YWI="}],"count":"5"}"#)
        }
        let test = try RunningEtcdTests(state)
        try test.wait { $0.leader != nil }
        let first = try test.request(.keys(prefix: Array("a".utf8), .readindex))
        #expect(first.description.contains("3 more"))
        _ = try test.request(.keys(prefix: Array("a".utf8), .readindex))
        _ = try test.request(.keys(prefix: [], .readindex))
        // From "a", then from the key after "ab", then from the first key of all.
        let starts = test.members.questions(to: "/v3/kv/range").map { $0.body.split(separator: "\"")[3] }
        #expect(starts == ["YQ==", "YWIA", "AA=="])
    }

    // MARK: - Changing

    @Test("changes are rejected without --write")
    func readOnly() throws {
        try wait { $0.leader != nil }
        let set = Command.client(ClientCommand(.write(.set(key: [1], value: [2]))))
        for command in [set, .transfer(.node(NodeID(1))), .compact(nil), .defragment(.leader), .load(Load(rate: 10))] {
            #expect(refusal(of: command)?.contains("--write") == true, "\(command)")
            #expect(refusal(of: command)?.contains("--write") == true, "\(command)")
        }
        #expect(refusal(of: .nodes(.kill, [.leader])) != nil)
    }

    @Test("a command that changes the cluster runs only when it is entered twice")
    func confirmation() throws {
        var state = FakeMembers.State.three
        state.answers[2]?["/v3/maintenance/transfer-leadership"] = (200, "{}")
        let test = try RunningEtcdTests(state) { $0.canWrite = true }
        try test.wait { $0.leader != nil }
        let (transfer, other) = (Command.transfer(.node(NodeID(1))), Command.transfer(.node(NodeID(3))))
        for command in [transfer, other, transfer] { #expect(test.refusal(of: command) != nil) }
        #expect(test.refusal(of: transfer) == nil)
        #expect(test.refusal(of: transfer) != nil)
        try test.wait { _ in test.cluster.openOrders == 0 }
        let questions = test.members.questions(to: "/v3/maintenance/transfer-leadership")
        #expect(questions.map(\.body) == [#"{"targetID":"101"}"#])
        #expect(questions.map(\.port) == [2])
        #expect(test.cluster.takeRefusals().isEmpty)
        #expect(test.refusal(of: .load(Load(rate: 10)))?.contains("load-") == true)
    }

    // MARK: - Users

    @Test("a user's token is requested once, and again when it has expired")
    func tokens() throws {
        var state = FakeMembers.State.three
        for port in 1...3 {
            state.answers[port]?["/v3/auth/authenticate"] = (200, #"{"token":"abc"}"#)
            state.answers[port]?["/v3/kv/range"] = (
                401, #"{"error":"etcdserver: invalid auth token","message":"etcdserver: invalid auth token","code":16}"#
            )
        }
        let test = try RunningEtcdTests(state) { $0.user = EtcdUser(name: "root", password: "s\"3") }
        try test.wait { $0.leader != nil }
        #expect(test.members.questions(to: "/v3/maintenance/status").allSatisfy { $0.token == "abc" })
        #expect(test.members.questions(to: "/debug/vars").allSatisfy { $0.token == nil })
        #expect(test.members.questions(to: "/v3/auth/authenticate").count == 1)
        _ = try test.request(.get(key: [1], .readindex))
        #expect(test.members.questions(to: "/v3/auth/authenticate").count == 2)
        #expect(test.members.questions(to: "/v3/kv/range").count == 2)
        #expect(!"\(test.events)".contains("s\\\"3"))
    }
}
