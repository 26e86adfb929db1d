/// The decision which saved runs a new one replaces. Runs are named by their index, and the latest has 0.
struct RetentionPlan {
    /// The run to write.
    private(set) var run: SavedRun
    /// True if that is the latest run with another lesson, because the new one has no values of the user.
    private(set) var addsToLatest = false
    /// The runs that have nothing which the new one lacks: its own earlier state, and runs without values.
    private(set) var superseded: [Int] = []
    /// The runs whose values are lost, because there would be more than ``RunStore/runsMax``.
    private(set) var evicted: [Int] = []

    /// The order in which runs make room.
    private enum Worth: Comparable {
        /// The resumed run after a reset. It stays only while there is room, so it never costs another run its place.
        case replacedByReset
        /// A run with only the values of `=` and `@`.
        case countedValues
        case chosenValues
    }

    /// - Parameter earlier: The saved runs; `nil` for one that can't be read.
    init(for new: SavedRun, continuing resumed: SavedRun?, wasReset: Bool, among earlier: [SavedRun?]) {
        run = new
        // A data directory keeps its values, and the faults of an earlier run no longer describe it.
        let sharesDirectory = earlier.map { new.directory != nil && $0?.directory == new.directory }
        for case (let other?, true) in zip(earlier, sharesDirectory) where other.hasValues {
            let hasChosenValue = run.hasChosenValue || other.hasChosenValue
            run.cluster?.hasOwnWrite = true
            run.cluster?.hasChosenValue = hasChosenValue
        }
        if !run.hasValues, let latest = earlier.first ?? nil, latest.hasValues {
            run = latest.followed(by: new)
            addsToLatest = true
            return
        }
        let origin = run.hasValues ? resumed?.cluster?.savedAt : nil
        let predecessor = origin.flatMap { time in earlier.firstIndex { $0?.cluster?.savedAt == time } }
        var kept: [Int] = []
        for case (let index, let other?) in earlier.enumerated() {
            let isContinued = index == predecessor && !wasReset
            let isSuperseded = isContinued || sharesDirectory[index] || !other.hasValues
            if isSuperseded { superseded.append(index) } else { kept.append(index) }
        }
        guard run.hasValues else { return }
        func worth(_ index: Int) -> Worth {
            if index == predecessor { return .replacedByReset }
            return earlier[index]?.hasChosenValue == false ? .countedValues : .chosenValues
        }
        let oldestFirst = kept.reversed()
        let victims = oldestFirst.sorted { worth($0) < worth($1) }
        evicted = Array(victims.prefix(max(0, kept.count + 1 - RunStore.runsMax)))
    }
}
