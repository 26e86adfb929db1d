import AudienceServer
import Canvas
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import Phones
import Platform
import RaftAudit
import RaftEvents
import RaftTransport
import ScriptPlayer
import Terminal

/// The dashboard: passes keys and events to the model, and shows the canvases that it draws.
///
/// It draws only what has changed: at once after a key, otherwise at most once every 50 ms (`frame`).
final class ScreenInterface: UserInterface {
    private let terminal: Terminal
    private var model: Model
    private let history = HistoryFile()
    private let savesHistory: Bool
    private var recorder: ScreenRecorder?
    private(set) var writeError: WriteError?
    /// The audience's web page; `nil` while it is closed.
    private var audience: AudienceHost?
    private let audienceCode: AudienceCode
    /// The port that the page had in the resumed run.
    private let formerPort: Int?
    private let seats: PhoneSeats
    private let replay: Replay?
    /// The latest sentence about the place in the trace.
    private var replayNotice: String? = Replay.end
    /// Whether something has changed since the last drawing.
    private var isStale = true
    private var hasWarnedOfProgress = false
    /// The earliest time of the next drawing, in nanoseconds.
    private var nextDrawing: Int64 = 0
    /// When movement alone needs the next drawing; `nil` if nothing moved in the last one.
    private var nextMovement: Int64?

    /// The time of the last key if it was Ctrl-C; otherwise `nil`.
    private var lastInterrupt: Int64?

    /// The time after Ctrl-C has closed the prompt in which another one doesn't quit, in nanoseconds.
    private static let interruptPause: Int64 = 1_000_000_000
    /// Minimum time between two drawings, in nanoseconds.
    private static let frame: Int64 = 50_000_000
    /// Each node reports its own links. The others get this time, so that no drawing shows half of a partition.
    private static let linkPause: Int64 = 10_000_000
    /// The time between two drawings in which only the bars of timers change. A bar has few cells.
    private static let calmFrame: Int64 = 200_000_000

    /// Opens the screen.
    ///
    /// - Parameter asciiReason: Why the terminal shows only ASCII; `nil` if it shows all characters.
    init(for cluster: any RunningCluster, _ options: TerminalSession.Options, _ asciiReason: String?) throws {
        savesHistory = options.savesHistory
        replay = options.replay?.cluster
        seats = options.seats
        audienceCode = options.audienceCode
        formerPort = options.launch?.resumed?.audiencePort
        var display = options.display
        terminal = try Terminal(theme: display.chosenTheme, measuresSymbols: !options.isASCII && asciiReason == nil)
        display.mouse = terminal.hasMouse ? .on : .none
        display.background = terminal.background
        if !options.isASCII { display.asciiReason = asciiReason }
        var setup = Setup(size: terminal.size, speed: options.speed)
        setup.isASCII = options.isASCII || asciiReason != nil
        setup.display = display
        setup.history = history.lines
        setup.isTraced = options.tracePath != nil
        setup.offersFirstKeys = options.launch != nil && options.launch?.resumed == nil
        setup.isServed = options.http != nil
        setup.sizeLimit = options.dataDirectory.map(ClusterRequest.sizeLimit)
        setup.frameBytes = { $0.frame(number: $1) }
        model = Model(
            setup, ClusterTraits(of: cluster), activity: replay == nil ? .freeUse : .trace,
            electsInRealTime: options.electsInRealTime)
    }

    var auditedState: AuditedState { model.auditedState }
    var transcript: Transcript { model.run.derived.transcript }
    var dashboard: Model? { model }
    var attendedPlain: Plain? { nil }
    var audiencePort: Int? { audience?.port }

    func finish() -> Bool { false }

    func close() {
        terminal.close()
        audience?.close()
        try? recorder?.close()
    }

    func update(_ message: DashboardMessage) -> [Effect] {
        if case .replaced = message { audience?.endCalls() }
        guard case .events(let events, _) = message else {
            isStale = true
            return model.update(message)
        }
        if isCopyingKeys { isStale = true }
        guard !events.isEmpty else {
            // Time alone can start a movement, such as the count of a follower's silence.
            defer { isStale = isStale || nextMovement == nil && model.moment.isMoving }
            return model.update(message)
        }
        isStale = true
        audience?.handle(events)
        let startingCount = model.present.nodes.count(where: \.isStarting)
        let effects = model.update(message)
        // Show a node that has just started at once, not with the next frame.
        if model.present.nodes.count(where: \.isStarting) < startingCount { nextDrawing = 0 }
        if events.contains(where: { if case .link = $0.kind { true } else { false } }) {
            nextDrawing = max(nextDrawing, RealTime.now + ScreenInterface.linkPause)
        }
        return effects
    }

    private var isCopyingKeys: Bool { model.run.keyCopy?.isCopying == true }

    func effect(for successor: Successor) throws(CommandError) -> Effect { try model.effect(for: successor) }

    func keepPace() -> Int {
        if model.keepPace(at: RealTime.now) { isStale = true }
        return model.slowdown
    }

    // MARK: - Input

    var descriptors: [Int32] { terminal.descriptors + (audience?.descriptors ?? []) }

    var delay: Int64? {
        if isCopyingKeys { return 0 }
        let drawing = drawingDeadline.map { max(0, $0 - RealTime.now) }
        let keys = model.keyDeadline.map { max(0, $0 - RealTime.now) }
        let subtitle = model.paceDeadline.map { max(0, $0 - RealTime.now) }
        return [drawing, keys, subtitle, terminal.delay, audience?.delay].compactMap { $0 }.min()
    }

    func takeInput(_ standardInput: Int16, in situation: InputContext) throws -> [UserInput] {
        var inputs: [UserInput] = []
        if let replay {
            let notice = replay.isOver ? Replay.end : replay.progress
            // An empty one removes the progress, unless a broken property has replaced that.
            let endsProgress = notice == nil && model.run.notice.text == replayNotice
            if notice != replayNotice, notice != nil || endsProgress { inputs.append(.message(.done(notice ?? ""))) }
            replayNotice = notice
        }
        if let status = updateAudience(of: situation.cluster) { inputs.append(.message(.audience(status))) }
        inputs += try takeSignals()
        let now = RealTime.now
        let pressed = terminal.takeKeys()
        noteInterrupt(among: pressed, at: now)
        var keys: [DashboardMessage] = pressed.map { .typed($0, at: now) }
        if keys.isEmpty, let deadline = model.keyDeadline, now >= deadline { keys.append(.silence) }
        keys += audience?.takeKeys().map { .key($0) } ?? []
        if terminal.background != model.setup.display.background {
            model.setup.display.background = terminal.background
            isStale = true
            nextDrawing = 0
        }
        if terminal.hasWideSymbols, !model.setup.isASCII {
            model.setup.isASCII = true
            terminal.forget()
            inputs.append(.message(.done("this terminal draws symbols two cells wide: using --ascii")))
            nextDrawing = 0
        }
        // Show the result at once, with the events that have arrived by then.
        if !keys.isEmpty { nextDrawing = 0 }
        return inputs + keys.map { .message($0) }
    }

    func takeSignals() throws -> [UserInput] {
        try terminal.takeSignalEvents().map { event in
            nextDrawing = 0
            switch event {
            case .resized: return .message(.resized(terminal.size))
            case .suspended: return .suspension(suspend)
            case .ended(let signal): throw Interruption(signal: signal)
            }
        }
    }

    /// Turns Ctrl-C back into the terminal's signal, unless it is meant for a line that is being typed.
    private func noteInterrupt(among keys: [Key], at time: Int64) {
        guard let last = keys.last else { return }
        let isRepeat = lastInterrupt.map { time - $0 < ScreenInterface.interruptPause } ?? false
        if keys.first == .control("c"), !model.readsInterrupt, !isRepeat { kill(0, SIGINT) }
        lastInterrupt = last == .control("c") ? time : nil
    }

    private func suspend() -> DashboardMessage {
        terminal.suspend()
        return .resized(terminal.size)
    }

    /// Updates the question on the audience's web page, and runs the audience's client calls. Returns the page's state
    /// if it has changed.
    private func updateAudience(of cluster: (any Cluster)?) -> AudienceStatus? {
        audience?.follow(model.moment)
        audience?.perform(on: cluster, given: model.present)
        return audience?.takeStatus()
    }

    // MARK: - Drawing

    private var drawingDeadline: Int64? { isStale ? nextDrawing : nextMovement }

    func show() {
        terminal.readsInterrupt = model.readsInterrupt || lastInterrupt != nil
        guard let drawingDeadline, RealTime.now >= drawingDeadline else { return terminal.catchUp() }
        model.animate(at: RealTime.now)
        let screen = model.screen
        let canvas = screen.draw()
        terminal.theme = model.setup.display.chosenTheme
        terminal.reportsMouse = model.setup.display.mouse == .on
        terminal.draw(canvas)
        audience?.show(canvas, of: screen)
        nextDrawing = RealTime.now + ScreenInterface.frame
        let nextFrame = screen.moment.isCalm ? RealTime.now + ScreenInterface.calmFrame : nextDrawing
        nextMovement = screen.moment.isMoving ? nextFrame : nil
        isStale = false
        do { try recorder?.record(canvas, model.setup.display.theme) } catch {
            (recorder, writeError) = (nil, error as? WriteError)
            show(.refused(CommandError("recording stopped: \(error)")))
        }
    }

    // MARK: - Actions

    /// Shows a message that has no effects.
    private func show(_ message: DashboardMessage) {
        let effects = update(message)
        assert(effects.isEmpty)
    }

    func carryOut(_ effect: ScreenEffect) throws {
        switch effect {
        case .remember(let line): if savesHistory { history.add(line) }
        case .keepProgress(let line):
            guard let warning = ProgressFiles.add(line), !hasWarnedOfProgress else { return }
            hasWarnedOfProgress = true
            show(.refused(CommandError(warning)))
        case .screenshot(let path): try writing { try saveScreen(to: Files.expanded(path)) }
        case .summary(let path): try writing { try saveSummary(to: Files.expanded(path)) }
        case .copy(let text): terminal.copy(text)
        case .record(let path): try writing { try record(to: path.map(Files.expanded)) }
        case .audience(let order): try carryOut(order)
        case .redraw: terminal.forget()
        }
    }

    private func writing(_ body: () throws -> Void) throws {
        do {
            try body()
            writeError = nil
        } catch let error as WriteError {
            writeError = error
            throw error
        }
    }

    private func saveScreen(to path: String) throws {
        let renaming = try Files.writeKeepingOld(model.screen.screenshot(named: path), to: path)
        show(.done("screenshot saved to \(path)" + (renaming?.remark ?? "")))
    }

    private func saveSummary(to path: String) throws {
        let renaming = try Files.writeKeepingOld(SummaryFile(model.moment).html(), to: path)
        show(.done("summary saved to \(path)" + (renaming?.remark ?? "")))
    }

    /// Starts to record the screen in the file at `path`. If `path` is `nil`, stops the recording.
    private func record(to path: String?) throws {
        let former = recorder
        if let path {
            let isSecondTake = former.map { (try? Files.realPath($0.path)) == (try? Files.realPath(path)) } ?? false
            let renaming = try RenamedFile.makeRoom(at: path)
            recorder = try ScreenRecorder(path: path, size: model.setup.size, theme: model.setup.display.theme)
            try former?.close()
            let ended = former.flatMap { isSecondTake ? nil : "recording saved to \($0.path); " } ?? ""
            show(.done("\(ended)recording to \(path)\(renaming?.remark ?? ""): record off stops it"))
        } else if let former {
            recorder = nil
            try former.close()
            show(.done("recording saved to \(former.path)"))
        } else {
            throw Failure("no recording is running: record FILE starts one")
        }
    }

    /// Carries out the lecturer's command for the audience's web page.
    private func carryOut(_ order: AudienceOrder) throws {
        switch order {
        case .open where audience != nil: break
        case .open where SpareFiles.suffice(for: HTTPServers.filesMin):
            audience = AudienceHost(code: audienceCode, port: formerPort, seats: seats)
        case .open:
            var status = AudienceStatus()
            status.error = SpareFiles.shortage(for: "a server")
            show(.audience(status))
        case .close:
            audience?.close()
            audience = nil
            show(.audience(nil))
        case .presenter(let code): if let audience { show(.done(try audience.confirmPresenter(code))) }
        case .vote, .play, .free: audience?.carryOut(order)
        }
    }
}
