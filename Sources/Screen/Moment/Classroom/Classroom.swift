/// The state of a class, which outlasts each of its lessons.
package struct Classroom: Sendable {
    package var plan: LecturePlan = LecturePlan()
    /// The state of the audience's web page; `nil` while it is closed.
    package var audience: AudienceStatus?
    /// The command to try as soon as the lesson has prepared its step.
    package var whatIf: Command?

    package init() {}
}
