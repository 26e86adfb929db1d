import RaftCore

/// A breadth-first search through all states of a small world, so that a broken property is found by a shortest way.
///
/// For each visited state, only its fingerprint, its predecessor and the move between them are stored. Whole states are
/// stored only until their successors are found. A hundred million states therefore fit into a few gigabytes, and the
/// way to each of them can still be reconstructed.
package struct Exploration: Sendable {
    /// The number of steps from the start to the present states.
    package private(set) var depth = 0
    /// The number of visited states.
    package var states: Int { met.count }
    /// The number of visited states that differ in more than their messages; `nil` if they are not counted.
    package var presents: Int? { metPresents?.count }
    package private(set) var world: SmallWorld

    private var met = FingerprintTable()
    private var metPresents: FingerprintTable?
    /// For each state, by number: its predecessor's number, and the move that led to it.
    private var origins: ContiguousArray<UInt32> = []
    private var moves: ContiguousArray<UInt32> = []
    /// The states at ``depth`` whose successors are being searched, and the new states at the next depth.
    private var frontier: [SmallWorld.State]
    private var following: [SmallWorld.State] = []
    /// The number of the first state in ``frontier``, and how many of them are done.
    private var first = 0
    private var done = 0
    private var possible: [SmallWorld.Move] = []

    /// The result of a search.
    package enum Ending: Sendable {
        /// All properties hold in every state within the bounds.
        case safe
        /// A property is broken.
        case broken(Counterexample)
    }

    /// Creates a search at its start.
    package init(
        bounds: SmallWorld.Bounds = SmallWorld.Bounds(), without rules: [Rule] = [], countsPresents: Bool = false
    ) {
        world = SmallWorld(bounds: bounds, without: rules)
        let start = world.start()
        frontier = [start]
        _ = met.insert(world.fingerprint(of: start))
        if countsPresents { metPresents = FingerprintTable() }
        _ = metPresents?.insert(world.fingerprint(of: start))
        origins = [0]
        moves = [0]
    }

    /// Searches until the end, or until `statesMax` states were visited. Returns the result, or `nil` at that limit.
    package mutating func run(statesMax: Int = .max) -> Ending? {
        while states < statesMax { if let ending = advance() { return ending } }
        return nil
    }

    /// Searches for a shorter way to a broken property than `example`. The reductions may have hidden one, because they
    /// don't count moves that only send messages. This search does without the reductions, so it visits more states.
    /// Returns `nil` if it would visit more than `statesMax` states.
    package static func shortest(_ example: Counterexample, within exploration: Exploration, statesMax: Int)
        -> Counterexample?
    {
        var bounds = exploration.world.bounds
        guard bounds.isReduced else { return example }
        bounds.isReduced = false
        var whole = Exploration(bounds: bounds, without: exploration.world.settings.rules.broken)
        while whole.states < statesMax {
            // A property that breaks in the next step would need at least as many steps as the example.
            guard whole.depth + 1 < example.steps.count else { return example }
            if case .broken(let shorter) = whole.advance() { return shorter }
        }
        return nil
    }

    /// Finds the successors of up to 1,000 more states. Returns the result at the end of the search.
    package mutating func advance() -> Ending? {
        let batch = min(done + 1_000, frontier.count)
        while done < batch {
            let state = frontier[done]
            world.moves(in: state, into: &possible)
            for move in possible {
                guard let successor = world.successor(of: state, by: move) else { continue }
                if let broken = successor.broken {
                    return .broken(Counterexample(broken, by: way(to: first + done) + [move], in: world))
                }
                guard met.insert(world.fingerprint(of: successor.state)).isNew else { continue }
                _ = metPresents?.insert(world.fingerprint(of: successor.state.withoutMessages))
                origins.append(UInt32(first + done))
                moves.append(move.code)
                following.append(successor.state)
            }
            done += 1
        }
        guard done == frontier.count else { return nil }
        guard !following.isEmpty else { return .safe }
        first += frontier.count
        swap(&frontier, &following)
        following.removeAll(keepingCapacity: true)
        done = 0
        depth += 1
        return nil
    }

    /// Returns the moves from the start to the state with this number.
    private func way(to number: Int) -> [SmallWorld.Move] {
        var way: [SmallWorld.Move] = []
        var number = number
        while number != 0 {
            way.append(SmallWorld.Move(code: moves[number]))
            number = Int(origins[number])
        }
        return way.reversed()
    }
}
