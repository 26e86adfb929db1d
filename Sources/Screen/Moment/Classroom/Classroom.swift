/// The state of a class, which outlasts each of its lessons.
package struct Classroom: Sendable {
    package var plan: LecturePlan = LecturePlan()
    /// The state of the audience's web page; `nil` while it is closed.
    package var audience: AudienceStatus?
    /// The command to try as soon as the lesson has prepared its step.
    package var whatIf: Command?
    /// The step that is being prepared only to continue from it, and the number of presses of "next" that it then gets.
    package var passage: (lesson: String, step: Int, turns: Int)?
    /// The step that a built-in lesson has failed to reach, and how often.
    package var failure: (lesson: String, step: Int, count: Int)?
    /// The script that shows an answer of the view of the futures.
    package var demonstration: String?
    package var shelves: [Shelf: ShelvedRun] = [:]
    /// The number of the cluster on the screen, and the highest number so far.
    package var clusterNumber: Int = 0
    var clusterCount: Int = 0

    package init() {}
}
