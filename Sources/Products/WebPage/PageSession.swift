import Canvas
import ClusterControl
import Dashboard
import DashboardState
import EffectRunner
import Homework
import Lessons
import PageLinks
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer

/// Simulated nodes with their user in a browser. The browser calls it; it never waits, and has no files or sockets.
final class PageSession: EffectRunner {
    var model: Model
    var frames = Frames()
    /// The time of day, for the first line of saved scripts.
    var date = ""
    /// The open task's earlier scripts, as the browser has kept them.
    var archive: String?
    var clusterManager: ClusterManager
    var taskDriver: TaskDriver? { clusterManager.taskDriver }
    /// The link that the session was opened with, and its script.
    private let origin: (link: PageLink, script: Script?)

    /// The user's own play before the page was reloaded.
    private let resumed: String?

    /// The name of a script from a link, among the lessons.
    private static let linkedName = "Script"

    /// - Parameter progress: The lines of the student's progress, as the browser has stored them.
    /// - Parameter play: The ``ownPlay`` from before a reload.
    init(_ link: PageLink, size: Size, progress: Set<String>, play: String?) throws(CommandError) {
        let script = try link.script()
        origin = (link, script)
        resumed = play
        // A link to the user's own play is about its last moment. The timeline has the way there.
        let linked = script.flatMap { $0.isSavedSession && $0.isSilent && !$0.isOnlyTask ? $0 : nil }
        let saved = play.flatMap { try? Script(parsing: $0, nodes: Script.defaultNodes) } ?? linked
        let cluster = PageSession.cluster(nodes: (saved ?? script)?.nodes, seed: link.seed, isLesson: saved != nil)
        clusterManager = ClusterManager(cluster)
        let setup = Setup(size: size, speed: ClockSpeed(rate: PlayerPacing.defaultPace, isAutomatic: true))
        model = Model(setup, ClusterTraits(of: cluster), electsInRealTime: true)
        model.setup.display.mouse = .on
        model.setup.display.hasButtons = true
        update(.planned(LecturePlan(among: Lesson.forStudents, progress: progress)))
        if let saved {
            var step: Bookmark?
            if case .lesson(let name) = link.content { step = Bookmark(lesson: name, number: link.step) }
            // Given logs that the user has worked with are the saved cluster itself.
            if saved.boots == script?.boots, script?.isSilent == true { step = nil }
            update(.presenting(saved, ActivityStart(.restoring(saved, then: step, remark: nil))))
            return
        }
        switch link.content {
        case .lesson(let name): try begin(ActivitySubject(named: name), at: link.step)
        case .script where script?.isOnlyTask == false: try begin(.lesson(PageSession.linkedName), at: link.step)
        case .cluster: cluster.start()
        case .task(let name): if let script { try begin(.task(script, name: name)) }
        case .script: if let script { try begin(.task(script, name: "task")) }
        }
    }

    private func begin(_ subject: ActivitySubject, at step: Int = 1) throws(CommandError) {
        try apply(model.effect(for: .start(ActivityStart(subject, step: step))))
    }

    /// The task on the screen, or the one that a story has interrupted.
    private var mainWorkbench: TaskDriver? { clusterManager.occupant(of: model.moment.mainRun).taskDriver }

    /// The user's own cluster as a script; `nil` if there is none.
    var ownPlay: String? {
        guard model.run.activity.acceptsInput else { return resumed }
        return mainWorkbench == nil ? model.moment.ownRun?.scriptToResume(savedAt: date) : nil
    }

    /// True while the user waits for a moment, so that time should pass as fast as the device allows.
    var isRushing: Bool {
        model.run.activeLesson?.isPreparing == true || clusterManager.lessonDriver?.isSkipping == true
    }

    /// Carries out the line of a button.
    func order(_ line: String) {
        guard case .command(let command)? = try? Statement.Kind(parsing: line, nodes: nil) else { return }
        update(.pointed(.command(command)))
    }

    private static func cluster(nodes: Int?, seed: UInt64?, isLesson: Bool) -> PacedCluster {
        let timing: ClusterTiming = isLesson ? .standard : .textbook
        var options = SimulatedCluster.Options(seed: seed ?? timing.seed, latency: timing.latency)
        options.nodes = nodes ?? options.nodes
        // Free play always has the Raft that the lessons teach. A script begins with the defaults, as it does everywhere.
        if !isLesson { options.settings = timing.applied(to: .paper) }
        options.restoredSettings = ClusterTiming.textbook.applied(to: .paper)
        options.restoredLatency = ClusterTiming.textbook.latency
        return PacedCluster(options)
    }

    /// The link that opens what is on the screen: a lesson at its step, or else the task, the script or a cluster.
    var link: PageLink? {
        var content = origin.link.content
        if let taskDriver = mainWorkbench {
            let isLinked = taskDriver.assignment.task == origin.script
            return try? isLinked ? PageLink(content, origin.link.variant) : PageLink(.task(taskDriver.assignment.name))
        }
        if case .script = content, origin.script?.isOnlyTask == false {} else { content = .cluster }
        guard model.run.activity.acceptsInput else { return origin.link }
        let activeLesson = model.moment.mainRun.activeLesson
        if let name = activeLesson?.subject.name, name != PageSession.linkedName { content = .lesson(name) }
        return try? PageLink(content, step: activeLesson?.namedStep ?? 1, seed: origin.link.seed)
    }

    /// Returns the commands so far as a script.
    func script(named name: String, isPinned: Bool = false) -> String {
        taskDriver?.draft.text ?? model.run.savedScript(for: name, savedAt: date, isPinned: isPinned)
    }

    /// Carries out what is due. Returns the nanoseconds until more is due; `nil` if only the user can change anything.
    func advance() -> Int64? {
        if let deadline = model.keyDeadline, RealTime.now >= deadline { update(.silence) }
        let keys = model.keyDeadline.map { max(0, $0 - RealTime.now) }
        readEvents()
        advanceLesson()
        advanceTask(to: RealTime.now, at: model.speed.rate, slowdown: model.slowdown)
        if model.keepPace(at: RealTime.now) { frames.noteChange() }
        clusterManager.slowdown = model.slowdown
        let subtitle = model.paceDeadline.map { max(0, $0 - RealTime.now) }
        return [keys, subtitle, clusterManager.delay(at: model.present.rate, pace: model.speed.rate)].compactMap { $0 }
            .min()
    }

    /// Moves the cards that change their seats. In a scene, the browser does that.
    func animate() {
        guard model.moment.needsCells || model.run.cardMovement.way != nil else { return }
        let wasMoving = model.moment.isMoving
        model.animate(at: RealTime.now)
        // The last frame of a glide has the cards at their seats.
        if wasMoving, !model.moment.isMoving { frames.noteChange() }
    }

    // MARK: - EffectRunner

    var auditedState: AuditedState { model.auditedState }
    var timeline: Timeline? { model.run.derived.timeline }
    var hasSlowMotion: Bool { true }

    func readEvents() { if let cluster = clusterManager.cluster { update(.events(takeEvents(), now: cluster.now)) } }

    func settle() { readEvents() }

    func show(_ message: DashboardMessage) -> [Effect] {
        frames.note(message)
        return model.update(message)
    }

    func script(ofLesson name: String, for replacement: Replacement) throws(CommandError) -> Script {
        guard let script = name == PageSession.linkedName ? origin.script : try PageLink(.lesson(name)).script() else {
            throw CommandError(Lesson.unknown(name))
        }
        return script
    }

    func openCluster(nodes: Int?, for replacement: Replacement) -> any RunningCluster {
        PageSession.cluster(nodes: nodes, seed: origin.link.seed, isLesson: replacement.start != nil)
    }

    func adoptCluster(isBesideOwn: Bool) {}

    /// The page keeps a task's script itself, and sends it when the task has opened.
    func keptScript(ofTask name: String) -> String? { name == taskDriver?.archiveName ? archive : nil }
    func keep(_ script: String, ofTask name: String) -> Bool { true }

    func carryOut(_ effect: SessionEffect) throws(CommandError) {
        switch effect {
        case .freeSeat: throw .phonesInBrowser
        case .jumpToEndOfTrace: throw CommandError("a browser opens no traces: use raft-tui replay")
        case .quit: update(.done("close the tab to quit; r r starts the cluster again"))
        case .save(let name):
            download(script(named: name, isPinned: true), as: name)
            if taskDriver == nil, let warning = model.run.derived.transcript.incompleteness {
                update(.refused(CommandError("\(name) is offered as a download, \(warning)")))
            }
        case .screen(.copy(let text)): frames.copied = text
        case .screen(.redraw): frames.forget()
        case .screen(.screenshot(let name)): download(model.screen.screenshot(named: name), as: name)
        case .screen(.summary(let name)): download(try SummaryFile(model.moment).html(), as: name)
        case .screen(.record): throw CommandError("a browser can't record: use raft-tui in a terminal")
        case .screen(.audience(.open)):
            update(.action(.close))
            throw CommandError("a browser can't serve an audience: press L, and send them the link")
        case .screen(.keepProgress(let line)): frames.progress.append(line)
        case .screen(.audience), .screen(.remember): break
        }
    }

    private func download(_ text: String, as name: String) {
        frames.files.append((name, text))
        update(.done("\(name) is offered as a download"))
    }
}
