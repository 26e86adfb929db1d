/// The state of a class, which outlasts each of its lessons.
package struct Classroom: Sendable {
    @Indirect package var plan: LecturePlan = LecturePlan()
    /// The state of the audience's web page; `nil` while it is closed.
    package var audience: AudienceStatus?
    package var stage: StageSummary = StageSummary()
    /// The number of the cluster on the screen, and the highest number so far.
    package var clusterNumber: Int = 0
    private var clusterCount: Int = 0

    package init() {}

    /// Gives a new cluster its number.
    package mutating func countCluster() {
        clusterCount += 1
        clusterNumber = clusterCount
    }
}
