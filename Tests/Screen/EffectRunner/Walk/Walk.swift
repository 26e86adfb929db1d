import Canvas

/// A new cluster, and what a user does with it. Its text is a line such as `3 nodes, seed 1 ¦ key M ¦ > kill 2 ¦ wait 3`.
struct Walk: CustomStringConvertible {
    var nodes: Int
    var seed: UInt64
    /// The term and the number of entries with which the nodes start.
    var age: Int = 0
    var moves: [UserMove] = []

    private static let separator = " ¦ "

    var description: String {
        let start = "\(nodes) nodes, seed \(seed)" + (age > 0 ? ", age \(age)" : "")
        return ([start] + moves.map(\.description)).joined(separator: Walk.separator)
    }

    /// Returns a walk with as few of these moves as keep a condition true.
    func shrunk(while holds: (Walk) -> Bool) -> Walk {
        var best = self
        for length in [8, 4, 2, 1] where length < best.moves.count {
            var start = 0
            while start < best.moves.count {
                var trial = best
                trial.moves.removeSubrange(start..<min(start + length, trial.moves.count))
                if holds(trial) { best = trial } else { start += length }
            }
        }
        return best
    }
}

extension Walk {
    init?(_ text: some StringProtocol) {
        let parts = String(text).split(separator: Walk.separator)
        guard let start = parts.first?.wholeMatch(of: /(\d) nodes, seed (\d+)(?:, age (\d+))?/),
            let nodes = Int(start.1), let seed = UInt64(start.2)
        else { return nil }
        let moves = parts.dropFirst().compactMap { UserMove($0) }
        guard moves.count == parts.count - 1 else { return nil }
        self.init(nodes: nodes, seed: seed, age: start.3.flatMap { Int($0) } ?? 0, moves: moves)
    }
}

/// One thing that a user does.
enum UserMove: Hashable, CustomStringConvertible {
    /// A key, by its name.
    case key(String)
    /// A line in the console, or at the prompt for one command.
    case console(String), prompt(String)
    /// Calls that a program makes at once, separated by commas.
    case burst(String)
    /// The choice of a lesson, a story or a task.
    case open(String)
    case click(row: Int, column: Int)
    case resize(Size)
    /// Real seconds.
    case wait(Double)
    /// A wait until the screen has this text, which must happen within a minute.
    case see(String)
    /// Esc and `q q`, until the activity is free use.
    case leave

    var description: String {
        switch self {
        case .key(let name): "key \(name)"
        case .console(let line): "> \(line)"
        case .prompt(let line): ": \(line)"
        case .burst(let lines): "burst \(lines)"
        case .open(let name): "open \(name)"
        case .click(let row, let column): "click \(column) \(row)"
        case .resize(let size): "size \(size.columns) \(size.rows)"
        case .wait(let seconds): "wait \(seconds)".replacing(/\.0$/, with: "")
        case .see(let text): "see \(text)"
        case .leave: "leave"
        }
    }

    fileprivate init?(_ text: Substring) {
        let word = text.prefix { $0 != " " }
        let rest = String(text.dropFirst(word.count + 1))
        let numbers = rest.split(separator: " ").compactMap { Double($0) }
        switch (word, numbers.count) {
        case ("key", _) where Key(named: rest) != nil: self = .key(rest)
        case (">", _): self = .console(rest)
        case (":", _): self = .prompt(rest)
        case ("burst", _): self = .burst(rest)
        case ("open", _): self = .open(rest)
        case ("click", 2): self = .click(row: Int(numbers[1]), column: Int(numbers[0]))
        case ("size", 2): self = .resize(Size(rows: Int(numbers[1]), columns: Int(numbers[0])))
        case ("wait", 1): self = .wait(numbers[0])
        case ("see", _): self = .see(rest)
        case ("leave", 0): self = .leave
        default: return nil
        }
    }
}
