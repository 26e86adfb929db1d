import HTTP
import NIOCore
import Synchronization

@testable import EtcdCluster

/// etcd members that only return prepared responses. The port determines the member.
final class FakeMembers: MemberTransport {
    let loop: any EventLoop
    private let state: Mutex<State>

    struct State {
        /// The responses, by port and path, with their HTTP status.
        var answers: [Int: [String: (status: Int, body: String)]] = [:]
        /// Ports that refuse connections.
        var down: Set<Int> = []
        var questions: [Question] = []
    }

    struct Question: Sendable {
        var port: Int
        var path: String
        var body: String
        var token: String?
    }

    init(loop: any EventLoop, _ state: State) {
        self.loop = loop
        self.state = Mutex(state)
    }

    func change(_ body: (inout State) -> Void) { state.withLock { body(&$0) } }

    /// The requests to a path so far.
    func questions(to path: String) -> [Question] { state.withLock { $0.questions.filter { $0.path == path } } }

    func ask(
        _ question: HTTPRequest, of member: NodeAddress, within timeout: TimeAmount
    ) -> EventLoopFuture<HTTPResponse> {
        let answer = state.withLock { state in
            state.questions.append(
                Question(
                    port: member.port, path: question.target, body: String(decoding: question.body, as: UTF8.self),
                    token: question.headers["Authorization"]))
            return state.down.contains(member.port) ? nil : state.answers[member.port]?[question.target] ?? (404, "{}")
        }
        guard let answer else { return loop.makeFailedFuture(HTTPClientError.unreachable("connection refused")) }
        return loop.makeSucceededFuture(HTTPResponse(status: answer.status, body: Array(answer.body.utf8)))
    }
}

extension FakeMembers.State {
    /// Three members, of which the second leads in term 3. Their ids are 101, 102 and 103, their ports 1, 2 and 3.
    static var three: FakeMembers.State {
        var state = FakeMembers.State()
        let list = (1...3).map { #"{"ID":"10\#($0)","name":"m\#($0)","clientURLs":["http://10.0.0.\#($0):\#($0)"]}"# }
        for port in 1...3 {
            state.answers[port] = [
                "/v3/cluster/member/list": (200, #"{"members":[\#(list.reversed().joined(separator: ","))]}"#),
                "/v3/maintenance/status": (
                    200,
                    #"{"header":{"member_id":"10\#(port)","cluster_id":"7"},"version":"3.5.1","dbSize":"20480","leader":"102","raftIndex":"9","raftTerm":"3","raftAppliedIndex":"9"}"#
                ),
            ]
            state.setRaft(of: port, term: 3, leader: 102, commit: 9)
        }
        return state
    }

    /// Sets the Raft state that a member publishes.
    mutating func setRaft(of port: Int, term: Int, leader: Int, commit: Int) {
        func hex(_ id: Int) -> String { String(id, radix: 16) }
        let isLeader = leader == 100 + port
        let progress = (1...3).map {
            #""\#(hex(100 + $0))":{"match":\#(commit),"next":\#(commit + 1),"state":"StateReplicate"}"#
        }
        let status =
            #"{"id":"\#(hex(100 + port))","term":\#(term),"vote":"\#(hex(leader))","commit":\#(commit),"lead":"\#(hex(leader))","raftState":"\#(isLeader ? "StateLeader" : "StateFollower")","applied":\#(commit),"progress":{\#(isLeader ? progress.joined(separator: ",") : "")},"leadtransferee":"0"}"#
        answers[port]?["/debug/vars"] = (200, "{\n\"raft.status\": \(status)\n}\n")
    }
}
