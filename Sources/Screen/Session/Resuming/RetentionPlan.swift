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

    /// - Parameter earlier: The saved runs; `nil` for one that can't be read.
    init(for new: SavedRun, continuing resumed: SavedRun?, among earlier: [SavedRun?]) {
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
        let predecessor = run.hasValues ? resumed?.cluster?.savedAt : nil
        var kept: [Int] = []
        for case (let index, let other?) in earlier.enumerated() {
            let isPredecessor = predecessor != nil && other.cluster?.savedAt == predecessor
            let isSuperseded = isPredecessor || sharesDirectory[index] || !other.hasValues
            if isSuperseded { superseded.append(index) } else { kept.append(index) }
        }
        guard run.hasValues else { return }
        let oldestFirst = kept.reversed()
        let counted = oldestFirst.filter { earlier[$0]?.hasChosenValue == false }
        let victims = counted + oldestFirst.filter { !counted.contains($0) }
        evicted = Array(victims.prefix(max(0, kept.count + 1 - RunStore.runsMax)))
    }
}
