import ArgumentParser

/// `raft-tui course`: opens the dashboard at the list of the course.
struct OpenCourse: DashboardCommand {
    static let configuration = CommandConfiguration(
        commandName: "course",
        abstract: "Take the course, from your next unfinished item on.",
        discussion: """
            Its core takes about 90 minutes. In the dashboard, the key s opens the same list. raft-tui lesson NAME opens \
            one item directly.
            """)

    @OptionGroup var dashboard: DashboardOptions

    func validate() throws {
        if dashboard.screen.plain {
            throw ValidationError("The list needs a screen: use raft-tui lessons, and raft-tui lesson NAME --plain.")
        }
    }

    func run() throws { try dashboard.open([], listsCourse: true) }
}
