import RaftCore
import RaftSimulator
import Script

// Finds out how many moves a student must take back. It plays the script once more, keeps a copy of the cluster after
// each of the last moves, and tries the hints from these positions, the latest first.

extension Assignment {
    /// An earlier position from which the task can be solved.
    package struct WayBack {
        /// The number of moves to take back.
        package let moves: Int
        /// The hint for that position.
        package let step: Hint?
    }

    /// The search blocks the screen, so it has limits: in moves, and in the cluster's time for the whole script.
    private static let movesBackMax = 30
    private static let scriptTimeMax = Interval.seconds(180)
    /// The number of positions at which it also tries repairs, and other roles for the nodes.
    private static let thoroughPositions = 2

    /// Returns the latest earlier position that has no warning, and from which the hints don't fail; `nil` if none is
    /// within the limits.
    ///
    /// - Parameter present: The draft's script, played to its end.
    package func wayBack(from draft: Draft, played present: Attempt) -> WayBack? {
        guard present.cluster.now - .zero <= Assignment.scriptTimeMax else { return nil }
        let candidates = earlierPositions(of: draft).enumerated().filter { $1.failure == nil && $1.alert == nil }
        for (rank, (index, position)) in candidates.enumerated() {
            guard case .fails = way(from: position) else {
                return WayBack(moves: index + 1, step: position.step(by: guide))
            }
            if rank < Assignment.thoroughPositions, let step = step(from: position) {
                return WayBack(moves: index + 1, step: step)
            }
        }
        return nil
    }

    /// Returns the positions to which undo leads, the latest first.
    private func earlierPositions(of draft: Draft) -> [Attempt] {
        var positions: [Attempt] = []
        var playedCount = 0
        for script in draft.earlierScripts(atMost: Assignment.movesBackMax).reversed() {
            var position = positions.last ?? attempt(script)
            if !positions.isEmpty { position.add(Array(script.statements.dropFirst(playedCount))) }
            position.play()
            playedCount = script.statements.count
            positions.append(position)
        }
        return positions.reversed()
    }
}
