import RaftCore
import RaftEvents

/// Chooses the lines of a random lecture.
struct Lecturer {
    /// What a lecture is about. Single random commands seldom lead to these situations.
    enum Topic: CaseIterable {
        case faults, wipes, members, rules, givenLogs, reads

        /// The statements that lectures on this topic must reach, by their names in ``FactChecker/kinds``.
        var expectedKinds: Set<String> {
            switch self {
            case .faults: ["won", "overwritten", "side", "answer to kill"]
            case .wipes: ["answer to wipe", "answer to revive"]
            case .members: ["side", "answer to remove", "answer to members"]
            case .rules: ["finding"]
            case .givenLogs: ["won", "overwritten"]
            case .reads: ["staleRead", "tooFewWork"]
            }
        }
    }

    private var random: Generator

    init(seed: UInt64) { random = Generator(seed: seed) }

    mutating func choice<Item>(_ items: [Item]) -> Item { items[Int(random.below(UInt64(items.count)))] }

    /// Returns the seconds until the next line.
    mutating func pause() -> Double { choice([0.5, 3, 6, 10]) }

    /// Returns a call, a fault or a repair.
    mutating func usualLine(in state: ClusterState) -> String {
        let nodes = Array(1...state.nodes.count)
        let (node, other) = (choice(nodes), choice(nodes))
        let calls = ["set x \(node)", "incr bank 10", "get x", "set y \(other) via \(node)", "get x via \(node)"]
        let faults = [
            "kill leader", "kill \(node) \(other)", "kill all", "partition", "partition \(node) | \(other)",
            "isolate leader", "cut \(node)-\(other)", "pause \(node)",
        ]
        let others = ["heal", "undo", "undo", "revive all", "add \(min(6, nodes.count + 1))", "remove \(node)"]
        return choice(choice([calls, calls, faults, others, others]))
    }

    /// Returns a few lines on a topic, and then two usual ones.
    mutating func lines(on topic: Topic, in state: ClusterState) -> [String] {
        let leader = Int(state.leader?.id.rawValue ?? 1)
        let followers = (1...state.nodes.count).filter { $0 != leader }
        let follower = choice(followers)
        let conflict = [
            "isolate \(leader)", "set a 1 via \(leader)", "set b 2 via \(leader)", "timeout \(follower)", "heal",
        ]
        let lines: [String]
        switch topic {
        case .faults: lines = choice([conflict, ["kill \(leader)", "timeout \(follower)", "status", "revive all"]])
        case .wipes:
            lines = ["wipe \(choice([leader, follower]))", "status", choice(["revive all", "undo"]), "set w 1"]
        case .members:
            let removed = choice([[follower], followers]).map(String.init).joined(separator: " ")
            lines = choice([[], ["isolate \(leader)"]]) + ["remove \(removed)", "status", "members", "heal"]
        case .rules:
            let rule = choice([choice(Rule.allCases), .truncateWholeTail, .logMatching])
            lines = ["rule \(rule.name) off"] + conflict + ["thaw"]
        case .givenLogs:
            let board = choice(Lecturer.boards)
            lines = ["futures \(board.logs)", "timeout \(board.winner)", "status", "set x 9"]
        case .reads:
            lines = [
                "set x 1", "isolate \(follower)", "incr x", "get x local via \(follower)", "kill all", "revive all",
            ]
        }
        return lines + [usualLine(in: state), usualLine(in: state), "heal", "revive all"]
    }

    private static let boards: [(logs: String, winner: Int)] = [
        ("1,1,1,4,4,5,5,6,6,6 1,1,1,4 1,1,1,2,2,2,3,3,3,3,3", 1), ("1,1 1,2,2,2 1,2,3 terms=3,3,3", 2),
        ("1,2 1,2 1,2 1 1,3", 5), ("3 3,3,4 3,3,5 down=1", 3),
    ]
}
