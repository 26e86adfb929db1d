import Effort
import RaftCore
import RaftEvents
import Testing

@testable import ScreenContent

/// The second line of the screen.
struct HeadlineTests {
    private func session(after commands: [String]) throws -> ObservedCluster {
        var session = try ObservedCluster.led()
        for command in commands { try session.run(command) }
        return session
    }

    @Test("a candidate isn't called removed before its removal is committed")
    func uncommittedRemoval() throws {
        let session = try session(after: ["kill 3 4 5", "remove 2", "timeout 2"])
        #expect(session.sentence.hasPrefix("n2 asks for votes in term 2"))
    }

    @Test("during joint consensus, the headline counts the old and the new voters apart")
    func jointConsensus() throws {
        var session = try session(after: ["kill 4 5", "remove 2 3", "set y 1 via 1"])
        #expect(session.sentence.contains("y←1 waits: n1 knows of 3 old and 1 new copies"))
        #expect(session.sentence.contains("The new voters lack a majority"))
        try session.run("timeout 2")
        #expect(
            session.sentence.contains("in term 2: it has 3 old and 1 new votes, and a majority is 3 old and 2 new."))
    }

    @Test(
        "the headline names each voter that can't take part, with its reason",
        arguments: [
            (["kill 2"], "n1 leads term 1, and can commit. n2 is down, but 4 of 5 are still a majority."),
            (
                ["kill 2 3", "disk 4 stall"],
                "n1 leads term 1. Nothing can commit: n2 and n3 are down, and n4's disk is stalled."
            ),
            (
                ["partition 1,2,3 | 4,5", "kill 5"],
                "n1 leads term 1, and can commit. n5 is down, and n4 is cut off from the majority."
            ),
            (
                ["wipe 3", "revive 3", "pause 4"],
                "n1 leads term 1, and can commit. n3 can't vote since it lost its disk, and n4 is paused, "
                    + "but 3 of 5 are still a majority."
            ),
            (
                ["cut 1>2"],
                "n1 leads term 1, and can commit. n2 can't hear the leader n1, but 4 of 5 are still a majority."
            ),
            (
                ["cut 2>1", "loss 1-3 100%"],
                "n1 leads term 1, and can commit. n2 can't answer the leader n1, and n3 is cut off from the leader n1, "
                    + "but 3 of 5 are still a majority. All messages get lost on the link between n1 and n3."
            ),
            (
                ["kill 2 3", "wipe 4", "revive 4", "set y 1 via 1 &"],
                "n1 leads term 1. Nothing can commit: n2 and n3 are down, and n4 can't vote since it lost its disk. "
                    + "y←1 waits: n1 knows of 2 of the 3 copies that it needs."
            ),
            (
                ["cut 2>1 3>1 4>1"],
                "n1 leads term 1, but can't commit. The links from n2, n3 and n4 to n1 are cut."
            ),
            (
                ["kill 2 3", "hold 1>4"],
                "n1 leads term 1. n2 and n3 are down. Messages are held on the link from n1 to n4."
            ),
            (
                ["isolate 5", "cut 2-3 2-4 3-4"],
                "n1 leads term 1, and can commit. n5 is cut off from the majority. 3 more links are cut."
            ),
            (
                ["kill 1", "disk 2 stall", "timeout 2"],
                "There is no leader. n1 is down, and n2's disk is stalled, but 3 of 5 are still a majority."
            ),
            (
                ["partition 1,2 | 3,4 | 5"],
                "n1 leads term 1. Nothing can commit: n3 and n4 are cut off from the others, and n5 is cut off from the others."
            ),
            (
                ["kill 1", "cut 2>5 3>5 4>5"],
                "There is no leader. n1 is down, and n5 lacks two-way links to a majority. "
                    + "The links from n2, n3 and n4 to n5 are cut."
            ),
            (
                ["kill 4 5", "cut 1>2 2>3"],
                "n1 leads term 1. Nothing can commit: no node reaches enough voters. n4 and n5 are down. "
                    + "The links n1→n2 and n2→n3 are cut."
            ),
            (["disk 1 fail"], "n1 leads term 1. n1's disk is failing, but 4 of 5 are still a majority."),
            (["hold 1>2 1>3 1>4"], "n1 leads term 1. Messages are held on the links from n1 to n2, n3 and n4."),
        ])
    func faults(commands: [String], headline: String) throws {
        #expect(try session(after: commands).sentence == headline)
    }

    @Test("the headline, the walls and the first line count the same voters")
    func oneCount() throws {
        let session = try session(after: ["partition 1,2,3 | 4,5", "disk 2 stall"])
        #expect(session.sentence.contains("Nothing can commit: n2's disk is stalled, and n4 and n5 are cut off"))
        #expect(session.picture.sides.map(\.tally.share) == ["2 of 5", "2 of 5"] && !session.state.hasMajority)
    }

    @Test("the headline says what is unfinished")
    func unfinished() throws {
        let stuck = try session(after: ["kill 2 3 4", "set y 1 via 1 as c1 &", "set y 2 via 1 as c2 &"])
        #expect(stuck.sentence.hasSuffix("y←1 waits: n1 knows of 2 of the 3 copies that it needs. set y 2 waits, too."))
        var adding = try ObservedCluster.led(nodes: 3)
        try adding.perform("add 4")
        adding.pass(.milliseconds(5))
        try adding.run("kill 4")
        #expect(adding.sentence.hasSuffix("The change of members waits for the learner n4: n4 is down."))
    }

    @Test("a healthy learner isn't blamed for a change of members that lacks a majority")
    func healthyLearner() throws {
        let sentence = try session(after: ["kill 2 3", "disk 4 stall", "add 6"]).sentence
        #expect(sentence.hasSuffix("A change of members is unfinished.") && !sentence.contains("n6"), "\(sentence)")
    }

    @Test("no wording takes a replaced leader for the leader")
    func replacedLeader() throws {
        let versions = try session(after: ["pause 1", "timeout 2", "kill 2 3"]).picture.headline.versions
        #expect(versions.filter { $0.omitted == 0 }.allSatisfy { $0.text.contains("replaced") }, "\(versions)")
    }

    @Test("a change of members stays unfinished when its leader is gone")
    func orphanedChange() throws {
        let sentence = try session(after: ["hold 2>1 3>1 4>1 5>1", "remove 5", "kill 1"]).sentence
        #expect(sentence.hasSuffix("A change of members is unfinished."), "\(sentence)")
    }

    @Test("rivals without enough voters are no split vote")
    func hopelessRivals() throws {
        var session = try session(after: ["kill 1 2 3"])
        try session.perform("timeout 4")
        try session.run("timeout 5")
        #expect(session.sentence.hasPrefix("n4 and n5 ask for votes in term 2. Nothing can commit"))
    }

    @Test("where room is short, claims get shorter, and then whole ones go, the faults last")
    func versions() throws {
        let versions = try session(after: ["kill 2 3", "disk 4 stall", "set y 1 via 1 &"]).picture.headline.versions
        #expect(zip(versions, versions.dropFirst()).allSatisfy { $0.whole.count > $1.whole.count })
        #expect(versions.allSatisfy { $0.text.contains(/Nothing can commit: n2.*n3.*n4/) && $0.text.hasSuffix(".") })
        #expect(versions.allSatisfy { $0.text.count { $0 == "." } + $0.omitted == 3 })
        #expect(
            versions.suffix(2).map(\.whole) == [
                "Nothing can commit: n2,n3 down, n4 disk stalled. +2 more", "Nothing can commit: n2,n3,n4 out. +2 more",
            ])
    }

    @Test("a write is committed exactly if the headline has said that its leader can commit")
    func verdicts() throws {
        var seen: Set<Bool> = []
        for seed in Effort.rounds(150, thorough: 1_000) {
            var session = try ObservedCluster.led()
            var random = Generator(seed: seed)
            for _ in 0...random.below(3) {
                let (node, other) = (1 + random.below(5), 1 + random.below(5))
                let faults = [
                    ["kill \(node)"], ["pause \(node)"], ["disk \(node) stall"], ["disk \(node) fail"],
                    ["isolate \(node)"], ["cut \(node)>\(other)"], ["wipe \(node)", "revive \(node)"],
                    ["loss \(node)>\(other) 100%"],
                ]
                // The cluster refuses some of them, such as killing a node twice.
                for line in faults[Int(random.below(UInt64(faults.count)))] { try? session.run(line) }
            }
            // A leader with a failing disk stops at the write, and one with a stalled disk hands over.
            guard let leader = session.state[NodeID(1)], leader.role == .leader, leader.disk == .ok else { continue }
            let headline = session.sentence
            try session.run("set y 1 via 1 &")
            let isCommitted = session.state[NodeID(1)]?.commit ?? .zero > leader.commit
            #expect(
                headline.contains(isCommitted ? /and can commit/ : /can't commit|Nothing can commit/), "seed \(seed)")
            seen.insert(isCommitted)
        }
        #expect(seen == [true, false])
    }
}
