/// The state of a class, which outlasts each of its lessons.
package struct Classroom: Sendable {
    @Indirect package var plan: LecturePlan = LecturePlan()
    /// The state of the audience's web page; `nil` while it is closed.
    package var audience: AudienceStatus?
    package var suspendedRuns: SuspendedRuns = SuspendedRuns()
    /// The highest number of a cluster so far.
    private var clusterCount: Int = 0

    package init() {}

    /// Returns the number for a new cluster.
    package mutating func countCluster() -> Int {
        clusterCount += 1
        return clusterCount
    }
}
