import ArgumentParser
import CommandLineIO
import Essentials
import Lessons
import LiveCluster
import Script
import TerminalSession

/// `raft-tui lecture`: presents lessons one after the other.
struct PresentLecture: DashboardCommand {
    static let configuration = CommandConfiguration(
        commandName: "lecture",
        abstract: "Present several lessons in a row.",
        discussion: """
            Page Down shows the next step, and after the end of a lesson the next lesson. Without names, raft-tui presents \
            \(Lesson.plan.count) lessons in 38 minutes: \(Lesson.plan.joined(separator: ", ")). With --on etcd, it \
            presents all six that work there.
            """)

    @Argument(help: "Lessons, or files with scripts of your own.", completion: .list(Lesson.names))
    var parts: [String] = []

    @Flag(help: "Print your notes instead: minutes, the questions with their answers, and what students ask.")
    var notes = false

    @OptionGroup var dashboard: DashboardOptions

    var lessonNames: [String] { parts }

    func run() throws {
        let defaultParts = dashboard.on.outsideRaft?.lessons.map(\.name) ?? Lesson.plan
        let chosen = try dashboard.read(parts.isEmpty ? defaultParts : parts, with: part)
        let encores = parts.isEmpty && dashboard.on == .raft ? Lesson.encores : []
        if notes {
            IgnoredOptions(allBut: "--notes", "--on", because: "no dashboard opens").report()
            return try Console.print(page: Script.lectureNotes(on: chosen + encores.map(part)))
        }
        try dashboard.requireEmptyDataDirectory()
        try dashboard.open(chosen, isPlan: true, encores: encores)
    }

    /// Returns the lesson called `name`, or the script in the file `name`.
    private func part(_ name: String) throws -> TerminalSession.Part {
        let isFile = Lesson(named: name) == nil && (name.contains("/") || name.contains("."))
        return (
            name,
            isFile
                ? try .read(Files.expanded(name), nodes: LiveCluster.defaultSize)
                : try Lesson.read(name, on: dashboard.on.outsideRaft)
        )
    }
}

/// `raft-tui lesson`: presents a lesson in the dashboard, or prints it.
struct PresentLesson: DashboardCommand {
    static let configuration = CommandConfiguration(
        commandName: "lesson",
        abstract: "Take a lesson in the dashboard.",
        discussion: """
            Enter or Page Down shows the next step, Page Up the one before. raft-tui lessons lists the lessons, and raft-tui \
            lecture presents them to a room.
            """)

    @Argument(
        help: "A lesson, or an exercise, story or task of the course.", completion: .list(Course.items.map(\.shortName))
    )
    var name: String

    /// The second word of a name as the course lists it, such as `task two-down`.
    @Argument(help: .private)
    var rest: String?

    @OptionGroup var start: FirstStep

    @OptionGroup var paper: Paper

    @Flag(name: .customLong("script"), help: "Print the lesson's script instead, to edit or translate it.")
    var printsScript = false

    @OptionGroup var dashboard: DashboardOptions

    var lessonNames: [String] { [name] + (rest.map { [$0] } ?? []) }

    func run() throws {
        if printsScript, paper.worksheet || paper.answers {
            throw ValidationError("Use only one of --script, --worksheet and --answers.")
        }
        if dashboard.on == .etcd, paper.worksheet {
            throw ValidationError("A worksheet shows simulated nodes: leave out --on etcd.")
        }
        if printsScript { IgnoredOptions(allBut: "--script", "--on", because: "no dashboard opens").report() }
        let name = lessonNames.joined(separator: " ")
        if let item = Course.item(named: name), item.kind != .lesson { return try open(item) }
        guard Lesson(named: name) != nil else { throw Failure(Course.unknown(name)) }
        if printsScript { return try Console.print(page: Lesson.find(name, on: dashboard.on.outsideRaft).text) }
        let script = try Lesson.read(name, on: dashboard.on.outsideRaft)
        if try paper.print(script, lesson: name) { return }
        let isAlone = dashboard.on == .raft && !dashboard.audience && !dashboard.phones
        let shown = isAlone ? try Lesson(named: name)?.scriptForStudent() : nil
        try dashboard.requireEmptyDataDirectory()
        try dashboard.open([(name, shown ?? script)], from: start.checked(for: script, isResumed: dashboard.isResumed))
    }

    private func open(_ item: Course.Item) throws {
        if printsScript { return try Console.print(page: item.text) }
        guard !paper.worksheet, !paper.answers, start.step == 1, dashboard.on == .raft else {
            throw ValidationError("The \(item.name) is no lesson: leave out --worksheet, --answers, --step and --on.")
        }
        try dashboard.open([], item: item.name)
    }
}

/// `raft-tui play`: presents the user's own script in the dashboard.
struct PresentScript: DashboardCommand {
    static let configuration = CommandConfiguration(
        commandName: "play",
        abstract: "Present your own script in the dashboard, like a lesson.")

    @Argument(help: "The script.", completion: .file(extensions: ["raft"]))
    var file: String

    @OptionGroup var start: FirstStep

    @OptionGroup var paper: Paper

    @OptionGroup var dashboard: DashboardOptions

    var lessonNames: [String] { [file] }

    func run() throws {
        let parts = try dashboard.read([file]) { ($0, try .read(Files.expanded($0), nodes: LiveCluster.defaultSize)) }
        guard let script = parts.first?.script else { return try dashboard.open([]) }
        if try paper.print(script) { return }
        try dashboard.open([(file, script)], from: start.checked(for: script, isResumed: dashboard.isResumed))
    }
}

extension DashboardOptions {
    fileprivate var isResumed: Bool { launch?.resumed != nil }

    /// Throws if the data directory has any contents, because a lesson would overwrite the values on its disks.
    func requireEmptyDataDirectory() throws {
        guard let path = clusterOptions.dataDir, !isResumed else { return }
        let names = (try? FileManager.default.contentsOfDirectory(atPath: Files.expanded(path))) ?? []
        guard !names.isEmpty else { return }
        throw Failure("\(path) isn't empty, and a lesson needs new nodes: choose another --data-dir, or leave it out")
    }

    /// Reads lessons or scripts. A resumed run does without the files that are gone, unless it has nothing else.
    fileprivate func read(_ names: [String], with part: (String) throws -> TerminalSession.Part) throws
        -> [TerminalSession.Part]
    {
        try names.compactMap { launch?.resumed?.needs(script: $0) == false ? try? part($0) : try part($0) }
    }
}

/// The step at which a lesson begins.
struct FirstStep: ParsableArguments {
    @Option(help: "Begin at this step. The cluster is prepared for it.")
    var step = 1

    /// - Throws: ``Failure`` if the script has no such step. A resumed run has its own, and the script may be shorter now.
    func checked(for script: Script, isResumed: Bool = false) throws -> Int {
        guard step == 1 || isResumed || (1...max(1, script.slideCount)).contains(step) else {
            throw Failure("there is no step \(step): this lesson has \(script.slideCount) steps")
        }
        return step
    }
}
