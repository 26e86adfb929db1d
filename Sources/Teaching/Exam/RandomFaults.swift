import RaftCore

/// A scenario with random faults and clients, for any nodes with a key-value store. The same seed gives the same script.
package struct RandomFaults: Sendable {
    package let text: String

    private static let rounds = 12

    package init(seed: UInt64) {
        var random = Generator(seed: seed)
        var lines = ["title \"Random faults, seed \(seed)\"", "cluster 5", "wait leader within 60s"]
        for round in 1...RandomFaults.rounds {
            lines += (2...5).map { RandomFaults.request(&random, client: $0) }
            lines += [RandomFaults.fault(&random), "sleep \(300 + random.below(900))ms"]
            lines += (6...8).map { RandomFaults.request(&random, client: $0) }
            lines += ["sleep \(300 + random.below(1_500))ms", "undo"]
            if round % 4 == 0 { lines.append("sleep 2s") }
        }
        lines += ["sleep 6s", "wait leader within 60s", "get a", "get b", "expect safe", "expect linearizable"]
        text = lines.joined(separator: "\n") + "\n"
    }

    private static func request(_ random: inout Generator, client: Int) -> String {
        let (key, value) = (random.below(2) == 0 ? "a" : "b", random.below(1_000))
        let request =
            switch random.below(5) {
            case 0, 1: "set \(key) \(value)"
            case 2: "cas \(key) \(random.below(1_000)) \(value)"
            default: "get \(key)"
            }
        return "\(request) as c\(client) &"
    }

    private static func fault(_ random: inout Generator) -> String {
        let node = 1 + random.below(5)
        let other = 1 + (node + random.below(4)) % 5
        return switch random.below(7) {
        case 0, 1: "wait leader within 60s\nisolate leader"
        case 2: "isolate \(node)"
        case 3: "cut \(node)>\(other)"
        case 4:
            "partition \(node),\(other) | \((1...5).filter { $0 != node && $0 != other }.map(String.init).joined(separator: ","))"
        case 5: "pause \(node)"
        default: "loss 20%"
        }
    }
}
