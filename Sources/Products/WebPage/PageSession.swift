import Canvas
import ClusterControl
import Conductor
import Dashboard
import Moment
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import Script

/// Simulated nodes with their user in a browser. The browser calls it; it never waits, and has no files or sockets.
final class PageSession {
    var model: Model
    var frames = Frames()
    /// The time of day, for the first line of saved scripts.
    var date = ""
    /// The task that is being solved; `nil` without one. The cluster doesn't start while there is one.
    private(set) var workbench: Workbench?
    private var cluster: PacedCluster
    private var conductor: Conductor
    /// The link that the session was opened with, and its script.
    private let origin: (link: PageLink, script: Script?)

    /// The name of a script from a link, among the lessons.
    private static let linkedName = "Script"

    /// - Parameter finished: The names of the lessons that the student has played to their end.
    init(_ link: PageLink, size: Size, finished: Set<String>) throws(CommandError) {
        let script = try link.script()
        origin = (link, script)
        cluster = PageSession.cluster(nodes: script?.nodes, seed: link.seed, isLesson: false)
        conductor = Conductor(cluster)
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
        var options = SimulatedCluster.Options(latency: Conductor.latency)
        (options.nodes, options.seed) = (nodes ?? options.nodes, seed ?? options.seed)
        // Free play always has the Raft that the lessons teach. A script begins with the defaults, as it does everywhere.
        if isLesson { options.callTimeout = Conductor.callTimeout } else { options.settings = .paper }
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
        update(.events(conductor.takeEvents(after: model.auditedState), now: cluster.now))
        for message in conductor.advance(given: model.auditedState) { update(message) }
        if model.keepPace(at: RealTime.now) { frames.noteChange() }
        conductor.slowdown = model.slowdown
        let subtitle = model.paceDeadline.map { max(0, $0 - RealTime.now) }
        return [keys, subtitle, conductor.delay(at: model.present.rate)].compactMap { $0 }.min()
    }

    /// Moves the cards that change their seats. In a scene, the browser does that.
    func animate() {
        guard model.moment.needsCells || model.run.glide.way != nil else { return }
        let wasMoving = model.moment.isMoving
        model.animate(at: RealTime.now)
        // The last frame of a glide has the cards at their seats.
        if wasMoving, !model.moment.isMoving { frames.noteChange() }
    }

    func update(_ message: DashboardMessage) {
        frames.note(message)
        for effect in model.update(message) {
            do { for message in try carryOut(effect) { update(message) } } catch { update(.refused(error.description)) }
        }
    }

    private func carryOut(_ effect: Effect) throws(CommandError) -> [DashboardMessage] {
        switch effect {
        case .perform(let command) where workbench != nil:
            try workbench?.add(command, in: &model)
            return workbench?.problem != nil ? [] : [.done("")]
        case .perform(let command): return try conductor.perform(command, given: model.present)
        case .branch(let sequence, let restores, let command):
            let call = try cluster.branch(
                after: sequence, restoring: restores, then: command, given: model.run.clusterState)
            return conductor.noteBranch(with: command, call: call)
        case .lesson(let name, let step): try begin(name, from: step)
        case .turnPage: conductor.turnPage()
        case .hurry: conductor.hurry()
        case .newCluster(let nodes):
            cluster = PageSession.cluster(nodes: nodes, seed: origin.link.seed, isLesson: false)
            conductor.replace(by: cluster)
            conductor.endLesson()
            cluster.start()
            return [.newCluster(limits: cluster.limits)]
        case .choose(let number): conductor.choose(number)
        case .openSeats, .freeSeat: throw CommandError("phones as nodes need raft-tui in a terminal")
        case .endLesson: conductor.endLesson()
        case .restore: cluster.restore(given: model.present)
        case .quit: return [.done("close the tab to quit; r r starts the cluster again")]
        case .save(let name): return download(script(named: name), as: name)
        case .screen(let effect): return try carryOut(effect)
        }
        return []
    }

    private func carryOut(_ effect: ScreenEffect) throws(CommandError) -> [DashboardMessage] {
        switch effect {
        case .copy(let text): frames.copied = text
        case .redraw: frames.forget()
        case .screenshot(let name):
            let canvas = model.screen.screenshot
            return download(name.hasSuffix(".svg") ? canvas.svg(model.setup.display.theme) : canvas.text, as: name)
        case .summary(let name): return download(try SummaryFile(model.moment).html(), as: name)
        case .record: throw CommandError("a browser can't record: use raft-tui in a terminal")
        case .audience(.open):
            return [.action("close"), .refused("a browser can't serve an audience: press L, and send them the link")]
        case .audience, .remember: break
        }
        return []
    }

    private func download(_ text: String, as name: String) -> [DashboardMessage] {
        frames.files.append((name, text))
        return [.done("\(name) is offered as a download")]
    }

    /// Presents a lesson or the link's script from this step on, on a new cluster.
    private func begin(_ name: String, from step: Int) throws(CommandError) {
        let own = name == PageSession.linkedName ? origin.script : nil
        guard let script = own != nil ? own : try PageLink(.lesson(name)).script() else { return }
        cluster = PageSession.cluster(nodes: script.nodes, seed: origin.link.seed, isLesson: true)
        conductor.replace(by: cluster)
        if workbench != nil {
            (workbench, model.setup.display.isWriting, model.setup.slowsTo) = (nil, false, Performance.defaultPace)
        }
        let first = min(step, max(1, script.slideCount))
        update(.presenting(script, name: name, step: first))
        conductor.present(script, named: name, from: first, pace: model.setup.speed, slowsDown: true)
    }
}
