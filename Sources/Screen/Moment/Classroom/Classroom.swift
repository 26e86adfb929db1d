import ClusterControl

/// The state of a class, which outlasts each of its lessons.
package struct Classroom: Sendable {
    package var plan: LecturePlan = LecturePlan()
    /// The state of the audience's web page; `nil` while it is closed.
    package var audience: AudienceStatus?
    /// The command to try as soon as the lesson has prepared its step.
    package var whatIf: Command?
    /// The step that is being prepared only to continue from it, and the number of presses of "next" that it then gets.
    package var passage: (activity: Activity, step: Int, turns: Int)?
    /// The step that a built-in lesson has failed to reach, and how often.
    package var failure: (activity: Activity, step: Int, count: Int)?
    /// The step to continue at once a replay has restored the user's cluster.
    package var stepAfterReplay: Bookmark?
    /// A notice that waits for the end of that replay.
    package var remarkAfterReplay: String?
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
