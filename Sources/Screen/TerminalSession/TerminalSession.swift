import ClusterControl
import CommandLineIO
import CSupport
import Dashboard
import DashboardState
import EffectRunner
import Lessons
import LiveCluster
import Phones
import Platform
import RaftAudit
import RaftCore
import RaftEvents
import RealNode
import Script
import ScriptPlayer
import Terminal
import TraceFiles

/// A cluster with its user: passes events and input to the user interface, and carries out the user's commands.
///
/// All subcommands that open a cluster for a user run this event loop, with a screen (``ScreenInterface``) or without
/// one (``PlainInterface``). It sleeps until there is something to do.
@MainActor
package final class TerminalSession: @MainActor EffectRunner {
    package var clusterManager: ClusterManager
    private var cluster: (any RunningCluster)? { clusterManager.cluster }
    let interface: any UserInterface
    let options: Options
    /// The scripts of the lecture that the program was started with, by name: lessons, and the user's own scripts.
    private let scripts: [String: Script]
    /// The number of devices that show the audience's page.
    private var devices = 0
    private var trace: TraceWriter?
    /// The reasons why the trace has stopped, and why the last `save` has failed. The program ends with them.
    private var (traceError, saveError): ((any Error)?, (any Error)?) = (nil, nil)
    /// The nodes' HTTP servers; `nil` without `--http`.
    private let httpServers: HTTPServers?
    /// Whether the first nodes are still starting.
    private var isStarting = true
    private var isOver = false
    /// True once a notice has reported that a task's script can't be saved.
    private var hasLostProgress = false
    /// Until then, events are read in batches, because many have arrived.
    private var busyUntil = ContinuousClock.now
    private var nextTrim = ContinuousClock.now

    /// Under traffic, or if `busyCount` events arrive at once, there is a pause of `busyPause` nanoseconds before each
    /// reading for the next second. Without it, the program would wake up for every few events.
    private static let busyCount = 50
    private static let busyPause: Int64 = 5_000_000
    private static let trimInterval = Duration.seconds(5)

    /// Opens a cluster, and runs until the user quits.
    ///
    /// - Throws: An error if the cluster can't be opened or a node can't start with it. An ``Interruption`` after a
    ///   signal, or if the terminal or the reader of the output is gone.
    package nonisolated static func run(_ options: Options) throws {
        signal(SIGPIPE, SIG_IGN)
        // This is the main thread already, so the options aren't sent to another one.
        nonisolated(unsafe) let options = options
        try MainActor.assumeIsolated {
            // Check the terminal and the files first, because opening a cluster takes time.
            if !options.isPlain { try Terminal.require() }
            let characterSupport = options.isPlain ? nil : CharacterSupport.prepare()
            // Without a screen, signals are handled from here on. The terminal handles them otherwise.
            let signals = options.isPlain ? SignalPipe() : nil
            let (cluster, trace, renamings) = try openClusterAndFiles(options)
            let interface: any UserInterface =
                if let signals { PlainInterface(options, signals) } else {
                    try ScreenInterface(for: cluster, options, characterSupport?.reason)
                }
            try TerminalSession(options, cluster, interface, trace).run(reporting: renamings)
        }
    }

    /// The files come after the cluster, so that they stay as they are if it can't be opened.
    private static func openClusterAndFiles(
        _ options: Options
    ) throws -> (any RunningCluster, TraceWriter?, [RenamedFile]) {
        let cluster = try options.open(options.firstRequest())
        do {
            if let run = options.launch?.resumed { try RunStore.requireWhole(run) }
            let paths = [options.tracePath, options.recordingPath.map(Files.expanded)].compactMap { $0 }
            let renamings = try paths.compactMap { path in
                let renaming = try RenamedFile.makeRoom(at: path)
                // A notice on the screen is gone at the next key, and this line returns when the dashboard closes.
                if let renaming { Console.report(renaming.sentence) }
                return renaming
            }
            return (cluster, try options.tracePath.map { try TraceWriter(path: $0) }, renamings)
        } catch {
            cluster.close()
            throw error
        }
    }

    private init(
        _ options: Options, _ cluster: any RunningCluster, _ interface: any UserInterface, _ trace: TraceWriter?
    ) {
        clusterManager = ClusterManager(cluster)
        self.interface = interface
        self.trace = trace
        clusterManager.isPaperMode = options.isPaperMode
        clusterManager.boardSetup = options.boardSetup
        clusterManager.hasPatientClients = !options.isPlain
        self.options = options
        scripts = Dictionary(options.lecture.map { ($0.name, $0.script) }) { first, _ in first }
        httpServers = options.http.map { HTTPServers($0, of: options.realNodes(cluster)) }
    }

    private func run(reporting renamings: [RenamedFile]) throws {
        let ending = Result {
            try begin()
            if !options.isPlain, let last = renamings.last { update(.done(last.sentence)) }
            try loop()
        }
        let isKept = close()
        try ending.get()
        guard isKept else { throw ReportedFailure() }
    }

    /// Closes the screen and the clusters. Returns false if the user's values weren't saved.
    private func close() -> Bool {
        interface.close()
        defer { clusterManager.close() }
        // A second Ctrl-C must not interrupt the saving.
        let signals = [SIGINT, SIGQUIT, SIGTERM, SIGHUP].map { ($0, signal($0, SIG_IGN)) }
        defer { for (number, action) in signals { signal(number, action) } }
        httpServers?.close()
        guard let launch = options.launch, !isStarting else { return true }
        return keepRun(launch)
    }

    private func loop() throws {
        var standardInput: Int16 = 0
        while true {
            try handleEvents()
            advanceLesson()
            if let dashboard { advanceTask(to: RealTime.now, at: dashboard.speed.rate, slowdown: dashboard.slowdown) }
            clusterManager.slowdown = interface.keepPace()
            try interface.show()
            let situation = InputContext(
                cluster: cluster, lessonDriver: clusterManager.lessonDriver, isStarting: isStarting)
            for input in try interface.takeInput(standardInput, in: situation) {
                handle(input)
                try interface.takeSignals().forEach(handle)
                // Each key of a task runs the simulator, so many of them take a while.
                if clusterManager.taskDriver != nil { try interface.show() }
            }
            if isOver { break }
            trimMemory()
            standardInput = wait()
        }
        let hasFailed = interface.finish()
        try interface.show()
        try trace?.close()
        guard let error = traceError ?? saveError ?? interface.writeError else {
            if hasFailed { throw ReportedFailure(status: 1) }
            return
        }
        // An error on the screen disappears with it, and is repeated.
        throw options.isPlain ? ReportedFailure() : error
    }

    /// Starts the cluster or the lecture, and what else the options ask for.
    private func begin() throws {
        let parts = options.lecture.map { LecturePlan.Part(name: $0.name, title: $0.script.title ?? $0.name) }
        let plan = LecturePlan(
            options.isPlan ? parts : [], among: options.lessons, encores: options.encores,
            progress: options.outsideRaft == nil && !options.isPlain ? ProgressFiles.lines : [], isTraced: trace != nil)
        update(.planned(plan))
        if let launch = options.launch, launch.resumed == nil, !options.isPlain,
            (try? RunStore.standard())?.hasRecentRun == true
        {
            update(.done("to continue your previous run, press q, and start with --resume"))
        }
        if let warning = options.warning { update(.refused(CommandError(warning))) }
        if let http = options.http, let cluster { update(.done(http.sentence(nodes: cluster.members.count))) }
        if let run = options.launch?.resumed {
            try resume(run, ignoring: options.launch?.ignoredLesson)
        } else if let first = options.lecture.first {
            let isLecture = options.isPlain || options.isPlan
            let subject =
                isLecture ? ActivitySubject(named: first.name) : ActivitySubject(of: first.script, named: first.name)
            update(.presenting(first.script, ActivityStart(subject, step: options.firstStep)))
        } else {
            if realNodes?.isNew == false {
                // The cluster's first event would discard the verdict.
                readEvents()
                update(.foundDisks)
            }
            cluster?.start()
            if let item = options.firstItem { try open(.lesson(item, step: options.firstStep)) }
        }
        if let remark = options.remark { update(.done(remark)) }
        if let file = options.recordingPath { execute(.screen(.record(file))) }
        if options.listsCourse { update(.action(.offerLessons)) }
        if options.opensAudience { update(.action(.audience)) }
        if options.wantsPhones, clusterManager.lessonDriver == nil || isAboutPhones { tryOpening(.phones) }
    }

    /// Replaces the cluster as the command line or the last run asks.
    func open(_ successor: Successor) throws(CommandError) { try apply(interface.effect(for: successor)) }

    /// The same if the session can do without it.
    func tryOpening(_ successor: Successor) { do { try open(successor) } catch { update(.refused(error)) } }

    /// The dashboard's state; `nil` without a screen.
    var dashboard: Model? { interface.dashboard }

    var realNodes: LiveCluster? { cluster.flatMap(options.realNodes) }
    private var hasPhones: Bool { cluster?.hasPhones == true }
    private var isAboutPhones: Bool { clusterManager.lessonDriver?.subject == .lesson(Lesson.onPhones.name) }

    // MARK: - Events

    /// Sleeps until there is input, such as a key, a signal or an event, or until something is due, such as the next
    /// drawing. Returns what `poll` reports about standard input.
    private func wait() -> Int16 {
        let descriptors = interface.descriptors + [httpServers?.descriptor ?? -1]
        if clusterManager.skipWaitOfRestoring() { return RealTime.wait(forReadable: descriptors, nanoseconds: 0)[0] }
        if cluster?.holdsTurns == false, .now < busyUntil {
            // During the pause, only the cluster's events are ignored.
            let results = RealTime.wait(forReadable: descriptors, nanoseconds: TerminalSession.busyPause)
            if results.contains(where: { $0 != 0 }) { return results[0] }
        }
        let delays = [interface.delay, clusterManager.delay(at: present.rate, pace: dashboard?.speed.rate)]
        return RealTime.wait(
            forReadable: descriptors + [cluster?.eventDescriptor ?? -1], nanoseconds: delays.compactMap { $0 }.min())[0]
    }

    /// Returns free memory to the system. Under traffic, the dropped parts of the past leave ever more holes in the heap.
    private func trimMemory() {
        let now = ContinuousClock.now
        guard now < busyUntil, now >= nextTrim else { return }
        allocator_trim()
        nextTrim = now + TerminalSession.trimInterval
    }

    package func settle() {
        guard let cluster else { return }
        let deadline = ContinuousClock.now + .seconds(2)
        readEvents()
        while !cluster.isSettled, .now < deadline {
            if !cluster.skipAhead(by: .milliseconds(1)) { RealTime.sleep(nanoseconds: 1_000_000) }
            readEvents()
        }
    }

    package func readEvents() {
        guard let cluster else { return }
        let events = takeEvents()
        if events.count >= TerminalSession.busyCount || dashboard?.run.hasTraffic == true {
            busyUntil = .now + .seconds(1)
        }
        httpServers?.handle(events)
        update(.events(events, now: cluster.now))
        for refusal in cluster.takeRefusals() { update(.refused(refusal)) }
        for sentence in httpServers?.takeErrors() ?? [] { update(.refused(CommandError(sentence))) }
        do { try trace?.write(events, interface.auditedState.audit) } catch {
            (trace, traceError) = (nil, error)
            update(.refused(CommandError("the trace has stopped: \(error)")))
        }
    }

    private func handleEvents() throws {
        readEvents()
        guard isStarting, cluster?.isSettled != false else { return }
        isStarting = false
        // If a node can't start with the cluster, end the program.
        if let failure = present.nodes.compactMap(\.failure).first { throw Failure(failure) }
    }

    // MARK: - Commands

    private func handle(_ input: UserInput) {
        switch input {
        case .message(let message): update(message)
        case .effect(let effect): execute(effect)
        case .suspension(let suspend): update(withClockStopped(suspend))
        }
    }

    private func save(to path: String) throws {
        do {
            saveError = nil
            if let taskDriver = clusterManager.taskDriver {
                return update(.done(try Saving.save(taskDriver, to: path)))
            }
            let sentence = try Saving.save(interface.transcript, on: options.outsideRaft, in: auditedState, to: path)
            update(interface.transcript.incompleteness == nil ? .done(sentence) : .refused(CommandError(sentence)))
        } catch let error as WriteError {
            saveError = error
            throw error
        }
    }

    /// Runs `body`, which suspends this process, while the cluster's clock stands still. Otherwise the nodes' timers
    /// would all expire at once afterwards.
    private func withClockStopped(_ body: () -> DashboardMessage) -> DashboardMessage {
        guard let cluster, present.rate > 0, cluster.limits[.clock] == nil, isDone(.freeze) else { return body() }
        settle()
        defer { _ = isDone(.thaw) }
        return body()
    }

    private func isDone(_ command: Command) -> Bool {
        do { _ = try cluster?.perform(command, given: present) } catch { return false }
        return true
    }

    // MARK: - EffectRunner

    package var auditedState: AuditedState { interface.auditedState }
    package var timeline: Timeline? { dashboard?.run.derived.timeline }
    package var hasSlowMotion: Bool { options.outsideRaft == nil && !hasPhones }

    package func show(_ message: DashboardMessage) -> [Effect] {
        if case .audience(let status) = message { devices = status?.present ?? 0 }
        return interface.update(message)
    }

    package func carryOut(_ effect: SessionEffect) throws(CommandError) {
        switch effect {
        case .save(let path): try refusing { try save(to: Files.expanded(path)) }
        case .freeSeat(let node):
            guard options.seats.free(node) else {
                throw CommandError("the seat of \(node) is free: select another node")
            }
            update(.done("another phone can take the seat of \(node), with its log"))
        case .jumpToEndOfTrace:
            guard let (replay, end) = options.replay else { return }
            try replay.skipToEnd()
            update(.jumped(to: end))
            readEvents()
        case .quit: isOver = true
        case .screen(let effect): try refusing { try interface.carryOut(effect) }
        }
    }

    package func keptScript(ofTask name: String) -> String? { ProgressFiles.script(ofTask: name) }

    package func keep(_ script: String, ofTask name: String) -> Bool {
        do { try ProgressFiles.keep(script, ofTask: name) } catch {
            if !hasLostProgress {
                update(.refused(CommandError("your steps won't be kept when you leave, so use save: \(error)")))
            }
            hasLostProgress = true
            return false
        }
        return true
    }

    package func script(ofLesson name: String, for replacement: Replacement) throws(CommandError) -> Script {
        try refusing {
            if needsPhones(replacement) { return try Lesson.onPhones.script() }
            if let script = scripts[name] { return script }
            guard options.outsideRaft == nil, replacement.isForStudent, let lesson = Lesson(named: name) else {
                return try Lesson.read(name, on: options.outsideRaft)
            }
            return try lesson.scriptForStudent()
        }
    }

    package func openCluster(nodes: Int?, for replacement: Replacement) throws(CommandError) -> any RunningCluster {
        let beginning = (present.sequence + 1, cluster?.now ?? present.now)
        if needsPhones(replacement) { return try refusing { try options.openPhones(options.seats, beginning) } }
        var request = ClusterRequest(nodes: nodes, isForScript: replacement.start != nil, beginning: beginning)
        request.needsOtherPorts = replacement.isBesideOwn
        if case .newCluster = replacement.successor, !hasPhones, let reason = cluster?.limits[.reset] {
            throw CommandError(reason)
        }
        if case .reset = replacement.successor { request.inheritsDirectory = realNodes?.directory.isTemporary == false }
        return try refusing { try options.open(request) }
    }

    /// The lesson on phones gets them if there is one for each of its five nodes.
    private func needsPhones(_ replacement: Replacement) -> Bool {
        guard replacement.successor != .phones else { return true }
        let areThere = hasPhones || options.wantsPhones && devices >= 5
        return areThere && replacement.start?.subject == .lesson(Lesson.onPhones.name)
    }

    package func adoptCluster(isBesideOwn: Bool) {
        guard let httpServers else { return }
        guard !isBesideOwn else { return httpServers.refuseRequests() }
        let running = cluster?.hasStarted == true ? present.nodes.filter(\.isRunning).map(\.id) : []
        httpServers.adopt(realNodes, running: running)
    }

    /// Runs `body`, and turns its error into a refusal.
    private func refusing<Result>(_ body: () throws -> Result) throws(CommandError) -> Result {
        do { return try body() } catch { throw CommandError("\(error)") }
    }
}
