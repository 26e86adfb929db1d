import Canvas
import ClusterControl
import Conductor
import Dashboard
import Homework
import Lessons
import Moment
import PageLinks
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer

/// Simulated nodes with their user in a browser. The browser calls it; it never waits, and has no files or sockets.
final class PageSession: Conductor {
    var model: Model
    var frames = Frames()
    /// The time of day, for the first line of saved scripts.
    var date = ""
    /// The task that is being solved; `nil` without one. The cluster doesn't start while there is one.
    private(set) var workbench: Workbench?
    private var cluster: PacedCluster
    var stage: Stage
    /// The link that the session was opened with, and its script.
    private let origin: (link: PageLink, script: Script?)

    /// The name of a script from a link, among the lessons.
    private static let linkedName = "Script"

    /// - Parameter finished: The names of the lessons that the student has played to their end.
    init(_ link: PageLink, size: Size, finished: Set<String>) throws(CommandError) {
        let script = try link.script()
        origin = (link, script)
        cluster = PageSession.cluster(nodes: script?.nodes, seed: link.seed, isLesson: false)
        stage = Stage(cluster)
        model = Model(Setup(size: size, speed: 1))
        model.setup.limits = cluster.limits
        model.setup.slowsTo = Performance.defaultPace
        model.setup.hasAutomaticPace = true
        model.setup.display.mouse = .on
        model.setup.display.hasButtons = true
        update(.planned(LecturePlan(among: Lesson.forStudents, finished: finished)))
        switch link.content {
        case .lesson(let name): try begin(name, from: link.step)
        case .script where script?.isOnlyTask == false: try begin(PageSession.linkedName, from: link.step)
        case .cluster: cluster.start()
        case .task, .script:
            workbench = script.map { Workbench($0) }
            (model.setup.display.isWriting, model.setup.slowsTo) = (true, nil)
            replaceWork(by: workbench?.draft.text ?? "")
        }
    }

    func replaceWork(by text: String) {
        update(.done(""))
        workbench?.replace(by: text, in: &model)
    }

    /// Carries out the line of a button.
    func order(_ line: String) {
        guard case .command(let command)? = try? Statement.Kind(parsing: line, nodes: nil) else { return }
        update(.pointed(.command(command)))
    }

    private static func cluster(nodes: Int?, seed: UInt64?, isLesson: Bool) -> PacedCluster {
        var options = SimulatedCluster.Options(latency: Stage.latency)
        (options.nodes, options.seed) = (nodes ?? options.nodes, seed ?? options.seed)
        // Free play always has the Raft that the lessons teach. A script begins with the defaults, as it does everywhere.
        if isLesson { options.callTimeout = Stage.callTimeout } else { options.settings = .paper }
        options.restoredSettings = .paper
        return PacedCluster(options)
    }

    /// The link that opens what is on the screen: a lesson at its step, or else the task, the script or a cluster.
    var link: PageLink? {
        var content = origin.link.content
        if workbench != nil { return try? PageLink(content, origin.link.variant) }
        if case .script = content, origin.script?.isOnlyTask == false {} else { content = .cluster }
        if let name = model.run.lecture?.name, name != PageSession.linkedName { content = .lesson(name) }
        return try? PageLink(content, step: model.run.lecture?.namedStep ?? 1, seed: origin.link.seed)
    }

    /// Returns the commands so far as a script.
    func script(named name: String) -> String {
        workbench?.draft.text ?? model.run.chronicle.transcript.text(for: name, savedAt: date, after: model.run.audit)
    }

    /// Carries out what is due. Returns the nanoseconds until more is due; `nil` if only the user can change anything.
    func advance() -> Int64? {
        if let deadline = model.keyDeadline, RealTime.now >= deadline { update(.silence) }
        let keys = model.keyDeadline.map { max(0, $0 - RealTime.now) }
        guard workbench == nil else { return keys }
        update(.events(takeEvents(), now: cluster.now))
        advanceLesson()
        if model.keepPace(at: RealTime.now) { frames.noteChange() }
        stage.slowdown = model.slowdown
        let subtitle = model.paceDeadline.map { max(0, $0 - RealTime.now) }
        return [keys, subtitle, stage.delay(at: model.present.rate)].compactMap { $0 }.min()
    }

    /// Moves the cards that change their seats. In a scene, the browser does that.
    func animate() {
        guard model.moment.needsCells || model.run.glide.way != nil else { return }
        let wasMoving = model.moment.isMoving
        model.animate(at: RealTime.now)
        // The last frame of a glide has the cards at their seats.
        if wasMoving, !model.moment.isMoving { frames.noteChange() }
    }

    // MARK: - Conductor

    var auditedState: AuditedState { model.auditedState }
    var pace: Double? { model.setup.speed }
    var hasSlowMotion: Bool { true }

    func show(_ message: DashboardMessage) -> [Effect] {
        frames.note(message)
        return model.update(message)
    }

    func replaceCluster(nodes: Int) {
        cluster = PageSession.cluster(nodes: nodes, seed: origin.link.seed, isLesson: false)
        stage.replace(by: cluster)
    }

    func replaceCluster(forLesson name: String) throws(CommandError) -> Script {
        guard let script = name == PageSession.linkedName ? origin.script : try PageLink(.lesson(name)).script() else {
            throw CommandError(Lesson.unknown(name))
        }
        cluster = PageSession.cluster(nodes: script.nodes, seed: origin.link.seed, isLesson: true)
        stage.replace(by: cluster)
        if workbench != nil {
            workbench = nil
            model.setup.display.isWriting = false
            model.setup.slowsTo = Performance.defaultPace
        }
        return script
    }

    func branchPoint() -> (cluster: any BranchingCluster, state: ClusterState) { (cluster, model.run.clusterState) }

    func addToTask(_ command: Command) throws(CommandError) -> Bool {
        try workbench?.add(command, in: &model)
        if let workbench, workbench.problem == nil { update(.done("")) }
        return workbench != nil
    }

    func carryOut(_ effect: SessionEffect) throws(CommandError) {
        switch effect {
        case .openSeats, .freeSeat: throw CommandError("phones as nodes need raft-tui in a terminal")
        case .quit: update(.done("close the tab to quit; r r starts the cluster again"))
        case .save(let name): download(script(named: name), as: name)
        case .screen(.copy(let text)): frames.copied = text
        case .screen(.redraw): frames.forget()
        case .screen(.screenshot(let name)): download(model.screen.screenshot(named: name), as: name)
        case .screen(.summary(let name)): download(try SummaryFile(model.moment).html(), as: name)
        case .screen(.record): throw CommandError("a browser can't record: use raft-tui in a terminal")
        case .screen(.audience(.open)):
            update(.action("close"))
            throw CommandError("a browser can't serve an audience: press L, and send them the link")
        case .screen(.audience), .screen(.remember): break
        }
    }

    private func download(_ text: String, as name: String) {
        frames.files.append((name, text))
        update(.done("\(name) is offered as a download"))
    }
}
