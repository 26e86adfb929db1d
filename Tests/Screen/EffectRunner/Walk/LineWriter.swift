import Lessons
import RaftCore
import RaftEvents
import Script

/// Fills the forms of the catalogue, such as `kill N…`, with random values that suit a cluster.
struct LineWriter {
    private var random: Generator

    /// The forms of all lines that the prompt takes.
    static let forms: [String] = (Catalogue.commands + [Catalogue.prompt]).flatMap(\.entries).flatMap(\.forms)

    init(seed: UInt64) { random = Generator(seed: seed) }

    mutating func line(of form: String, in state: ClusterState) -> String {
        let name = form.prefix { $0 != " " }
        if form.contains(" | ") { return "\(name) \(groups(in: state))" }
        var words = form.split(separator: " ").flatMap { part -> [String] in
            if part.hasPrefix("["), random.chance(0.5) { return [] }
            let word = part.filter { !"[]…".contains($0) }
            let count = part.contains("…") && word != "LOG" && random.chance(0.3) ? 2 : 1
            return (1...count).map { _ in value(of: random.choice(word.split(separator: "|")), for: name, in: state) }
        }
        if form.contains("KEY"), random.chance(0.6) {
            let suffix = random.chance(0.8) ? Catalogue.suffixes.entries[0] : random.choice(Catalogue.suffixes.entries)
            words.append(line(of: suffix.form, in: state))
        }
        return words.joined(separator: " ")
    }

    /// A word that isn't a placeholder or an example stands for itself.
    private mutating func value(of word: Substring, for command: Substring, in state: ClusterState) -> String {
        switch word {
        case "N" where command == "add" && random.chance(0.6): "\(state.nodes.count + 1)"
        case "N": "\(node(in: state))"
        case "LINK": link(in: state)
        case "KEY", "PREFIX": random.choice(["x", "x", "x", "bank"])
        case "VALUE", "OLD", "NEW": random.choice(["1", "2", "3", "25", "1234567"])
        case "COUNT", "CLIENTS", "REVISION": random.choice(["1", "2", "3", "5"])
        case "RATE/s": "20/s"
        case "CLIENT": "c2"
        case "RULE": random.choice(Rule.allCases).name
        case "LESSON": random.choice(Lesson.names)
        case "LOG": board()
        case "FILE", "FILE.html": "walk.html"
        case "NAME", "WORDS": "vote"
        case "CODE": "1234"
        case "#17": "#\(random.choice(state.inFlight.all.map(\.sent.number) + [1]))"
        case "1/10": random.choice(["1/30", "1/10", "1"])
        case "20%": random.choice(["0%", "20%", "100%"])
        default: String(word)
        }
    }

    /// Leaders are chosen more often than other nodes.
    private mutating func node(in state: ClusterState) -> Int {
        let all = state.nodes + state.nodes.filter { $0.role == .leader }
        return all.isEmpty ? 1 : Int(random.choice(all).id.rawValue)
    }

    /// Returns a link, or all links from or to one node.
    private mutating func link(in state: ClusterState) -> String {
        let one = node(in: state)
        let others = (1...max(2, state.nodes.count)).filter { $0 != one }
        let shape = random.choice(["\(one)-_", "\(one)>_", "_>\(one)"])
        return (random.chance(0.3) ? others : [random.choice(others)]).map { shape.replacing("_", with: "\($0)") }
            .joined(separator: " ")
    }

    private mutating func groups(in state: ClusterState) -> String {
        var groups: [[String]] = Array(repeating: [], count: random.choice([2, 2, 3]))
        for node in state.nodes { groups[random.choice(Array(groups.indices))].append("\(node.id.rawValue)") }
        return groups.filter { !$0.isEmpty }.map { $0.joined(separator: ",") }.joined(separator: " | ")
    }

    /// Returns logs that are beginnings of the first one, some of them with entries of a term that it lacks.
    mutating func board() -> String {
        let base = random.choice([0, 0, 7])
        let longest = [1, 3, 5].flatMap { Array(repeating: base + $0, count: random.choice([1, 2, 3])) }
        let count = random.choice([3, 3, 5])
        var logs =
            [longest]
            + (2...count).map { _ in Array(longest.dropLast(min(longest.count - 1, random.choice([0, 1, 1, 2, 3, 6]))))
            }
        if let last = logs[1].last, last != longest.last, random.chance(0.6) { logs[1] += [last + 1, last + 1] }
        let names = "names=" + (0..<count).map { "S\($0)" }.joined(separator: ",")
        let leader = random.choice(["", "leader=1", "leader=1 term=\(base + 7)"])
        let rest = [leader, random.choice(["", names]), random.choice(["", "", "first=97"])].filter { !$0.isEmpty }
        return (logs.map { $0.map(String.init).joined(separator: ",") } + rest).joined(separator: " ")
    }
}

extension Generator {
    mutating func choice<Item>(_ items: [Item]) -> Item { items[Int(below(UInt64(items.count)))] }
}
