import RaftCore
import Testing

/// During joint consensus every decision needs a majority of both sets of voters (paper §6).
struct JointConsensusTests {
    /// The nodes that answer n1, and whether they suffice. Three of n1…n5 are needed, and two of n1, n2 and n3.
    struct Answers: CustomTestStringConvertible {
        var nodes: NodeSet
        var isEnough: Bool

        var testDescription: String { "\(nodes): \(isEnough)" }

        static let all = [
            Answers(nodes: [n2], isEnough: false), Answers(nodes: [n4], isEnough: false),
            Answers(nodes: [n4, n5], isEnough: false), Answers(nodes: [n2, n4], isEnough: true),
            Answers(nodes: [n2, n3], isEnough: true), Answers(nodes: [n3, n4, n5], isEnough: true),
        ]
    }

    /// n1 leads five nodes and removes n4 and n5. All nodes have the entry with the joint configuration, but it isn't
    /// committed.
    private func joint(_ settings: Settings = Settings()) -> TestCluster {
        var bench = TestCluster.led(5, settings: settings)
        bench.change(removing: [n4, n5])
        bench.deliverOnce()
        bench.dropWire()
        for node in [n1, n2, n3, n4, n5] {
            #expect(bench[node].configuration.description == "n1,n2,n3 with n1,n2,n3,n4,n5")
        }
        return bench
    }

    @Test("in joint consensus an entry needs a majority of both sets to be committed", arguments: Answers.all)
    func commits(answers: Answers) {
        var bench = joint()
        bench.passDeadline(of: n1) { answers.nodes.contains($0.to) || $0.to == n1 }
        #expect((bench[n1].commitIndex >= LogIndex(2)) == answers.isEnough)
    }

    @Test("without the rule of both majorities, the new voters can commit alone")
    func rule() {
        var bench = joint(Settings { $0.rules = .all(without: .jointNeedsBothMajorities) })
        bench.passDeadline(of: n1) { $0.to == n2 || $0.to == n1 }
        #expect(bench[n1].commitIndex >= LogIndex(2))
    }

    @Test("in joint consensus a candidate needs the votes of a majority of both sets", arguments: Answers.all)
    func votes(answers: Answers) {
        var bench = joint()
        bench.restart(n1)
        bench.step(.campaign, on: n1)
        bench.deliver { $0.isVoteRequest && answers.nodes.contains($0.to) || $0.voteResponse != nil }
        #expect((bench[n1].role.name == .leader) == answers.isEnough)
    }

    @Test("in joint consensus a pre-candidate needs the pre-votes of a majority of both sets", arguments: Answers.all)
    func preVotes(answers: Answers) {
        var bench = joint()
        bench.restart(n1)
        bench.advance(.seconds(1))
        bench.reachDeadline(of: n1)
        #expect(bench[n1].role.name == .precandidate)
        bench.deliver { $0.isVoteRequest && answers.nodes.contains($0.to) || $0.voteResponse != nil }
        #expect((bench[n1].currentTerm == Term(2)) == answers.isEnough)
    }

    @Test("a candidate gives up once it can't win one of the two majorities")
    func givesUp() {
        var bench = joint()
        bench.restart(n1)
        bench.step(.campaign, on: n1)
        bench.dropWire()
        let rejection = Message.Body.voteResponse(VoteResponse(poll: .vote, isGranted: false))
        bench.inject(rejection, from: n2, to: n1, term: Term(2))
        #expect(bench[n1].role.name == .candidate)
        bench.inject(rejection, from: n3, to: n1, term: Term(2))
        #expect(bench[n1].role.name == .follower)
    }

    @Test("in joint consensus a read needs confirmation by a majority of both sets", arguments: Answers.all)
    func reads(answers: Answers) {
        var bench = joint()
        bench.step(.read(7), on: n1)
        bench.deliver { answers.nodes.contains($0.to) || $0.to == n1 }
        #expect(bench.reads == (answers.isEnough ? [.ready(7, index: LogIndex(1))] : []))
    }

    @Test("a read is answered at once if a change of the voters turns the answers so far into a majority")
    func readsOfFewer() {
        var bench = TestCluster.led(4)
        bench.step(.read(7), on: n1)
        bench.deliver { $0.to == n2 || $0.to == n1 }
        #expect(bench.reads.isEmpty, "n1 and n2 of four")
        bench.change(removing: [n4])
        #expect(bench.reads == [.ready(7, index: LogIndex(1))], "n1 and n2 of three")
    }

    @Test("in joint consensus a lease needs a majority of both sets", arguments: Answers.all)
    func leases(answers: Answers) {
        var bench = joint()
        bench.adopt { $0.options.lease = true }
        bench.passDeadline(of: n1) { answers.nodes.contains($0.to) || $0.to == n1 }
        bench.step(.leaseRead(7), on: n1)
        #expect(bench.reads.isEmpty != answers.isEnough)
    }

    @Test("in joint consensus a leader steps down unless a majority of both sets responds", arguments: Answers.all)
    func checkQuorum(answers: Answers) {
        var bench = joint()
        let start = bench.now
        while bench.now < start + .milliseconds(400), bench[n1].role.name == .leader {
            bench.passDeadline(of: n1) { answers.nodes.contains($0.to) || $0.to == n1 }
        }
        #expect((bench[n1].role.name == .leader) == answers.isEnough)
    }

    @Test("a leader that is being removed leads until the new configuration is committed, and then steps down")
    func leaderGoes() {
        var bench = TestCluster.led(3)
        bench.change(removing: [n1, n2])
        bench.deliver { $0.to != n3 }
        #expect(bench[n1].configuration.description == "n3 with n1,n2,n3", "n1 and n2 are a majority of the old only")
        #expect(bench[n1].role.name == .leader)
        bench.settle()
        #expect(bench[n1].role.name == .follower)
        #expect(bench[n3].configuration.voters == [n3])
        bench.reachDeadline(of: n3)
        #expect(bench[n3].role.name == .leader)
    }

    @Test("if the leader dies during joint consensus, a new member can take over and finish the change")
    func oldLeaderDies() {
        var bench = TestCluster.led(3)
        bench.start(n4)
        bench.change(adding: [n4], removing: [n1])
        for _ in 1...3 where !bench[n4].configuration.isJoint {
            bench.reachDeadline(of: n1)
            bench.deliver { message in
                message.append?.entries.contains(where: \.endsChange) != true
            }
        }
        bench.crash(n1)
        bench.elect(n4)
        #expect(bench[n4].role.name == .leader, "n2, n3 and n4 are majorities of both")
        bench.settle(n4)
        #expect(bench[n4].changes.last == "n2,n3,n4")
        #expect(bench[n2].configuration.isSettled)
    }
}
