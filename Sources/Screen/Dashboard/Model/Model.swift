import Canvas
import ClusterControl
import DashboardState
import Explanations
import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

/// The dashboard's state, as a value. ``update(_:)`` changes it, and ``view()`` draws it.
package struct Model: Sendable {
    package var setup: Setup
    package internal(set) var classroom: Classroom = Classroom()
    package internal(set) var run: Run
    var overlays: OverlayStack = OverlayStack()
    var keyboard: Keyboard = Keyboard()
    var heldKey: HeldKey = HeldKey()
    /// The view to restore when the cluster that a letter has replaced is back.
    @Indirect var viewBeforeLetters: RecentLetters.Snapshot?
    /// The effects that the current ``update(_:)`` requests.
    var effects: [Effect] = []
    /// The cluster that the current input has asked for, if that would delete data.
    var unconfirmedLoss: Successor?
    /// True if the current input has confirmed a warning already.
    var isLossAccepted = false
    /// True while an action runs whose key was pressed to confirm it.
    var isSecondPress = false

    /// - Parameter electsInRealTime: True if the user's speed applies only once the first leader is elected.
    package init(_ setup: Setup, _ traits: ClusterTraits, activity: Activity = .freeUse, electsInRealTime: Bool = false)
    {
        self.setup = setup
        run = Run(traits)
        run.activity = activity
        if electsInRealTime { run.speedOverride = SpeedOverride(for: .firstElection) }
    }

    /// The cluster's current state, and the audit of its events.
    package var auditedState: AuditedState { run.auditedState }

    package var present: ClusterState { run.present }

    package var moment: Moment {
        let traits = overlays.top?.traits
        let lens = traits?.choosesNodes == true ? nil : run.viewport.lens
        // A browser's own picture has no focus, and no enlarged pane.
        let isInPane = setup.display.hasButtons && run.viewport.needsPanes
        let hasDetails = setup.display.showsDetails || !run.viewport.filter.isEmpty
        let needsCells = overlays.needsCells ?? ((hasDetails || isInPane) && lens == nil)
        return Moment(
            setup, classroom, run, lens: lens, plannedSide: traits?.plannedSide,
            chosenMessage: run.isStill ? traits?.pick?.resolved(in: run) : nil, needsCells: needsCells,
            hasConsole: overlays.hasConsole, choosesLink: traits?.linkChoice != nil)
    }

    /// True while a line is being typed: a command, a filter or a search.
    var isAtPrompt: Bool { overlays.top?.traits.field != nil }

    /// True while Ctrl-C cancels something, and doesn't quit.
    package var readsInterrupt: Bool { overlays.isTyping || overlays.containsConsole }

    package var screen: Screen { Screen(moment: moment, overlays: overlays) }

    package func view() -> Canvas { screen.draw() }

    /// Processes a message. Returns the effects for the program to carry out.
    package mutating func update(_ message: DashboardMessage) -> [Effect] {
        effects = []
        guard run.activity.acceptsInput || !message.isInput else {
            handleDuringReplay(message)
            return effects
        }
        if message.isInput {
            setup.offersFirstKeys = false
            receiveDeferredInput()
        }
        switch message {
        case .key, .action, .pointed, .typed: receive(message)
        case .silence: handleSilence()
        case .forgot(let sequence): run.derived.forget(upTo: sequence)
        case .obstacle(let obstacle): run.past?.obstacle = obstacle
        case .faultControl(let control): run.faultControl = control
        case .resumed(let resumption): resume(resumption)
        case .foundDisks: run.derived.inherit(.unknown)
        case .replaced(let replacement, let traits, let faults): complete(replacement, traits, faults: faults)
        case .events(let events, let now): apply(events, at: now)
        case .resized(let size): setup.size = size
        case .called(let call, let command): noteCall(call, by: command)
        case .done(let sentence): say(sentence)
        case .restarted(let task): restart(task)
        case .foundMoves: say("your earlier moves are back" + (setup.display.hasButtons ? "" : ": r r starts again"))
        case .task(let task): apply(task)
        case .skipped(let events, let now): skip(events, to: now)
        case .jumped(let end): jump(to: end)
        case .audience(let status):
            classroom.audience = status
            recordVotes()
        case .planned(let plan): classroom.plan = plan
        case .presenting(let script, let start): present(script, from: start)
        case .progress(let progress): apply(progress)
        case .refused(let error):
            keyboard.letters.noteRefusal()
            reject(error)
            run.derived.log.add(error.description, at: run.presentNow, weight: .normal)
        }
        run.updateLens()
        run.updateKeyCopy()
        if needsLookAtPast(after: message) { effects.insert(lookAtPast, at: 0) }
        run.heldIndex = run.past?.index
        return effects
    }

    /// Requests an effect that several commands of one key may need.
    mutating func requestOnce(_ effect: Effect) { if !effects.contains(effect) { effects.append(effect) } }

    /// Shows a notice: in the console while that is open, and otherwise above the keys. An empty one removes the last.
    mutating func show(_ notice: Notice) {
        if overlays.hasConsole, !notice.text.isEmpty { run.console.add(notice) } else { run.notice = notice }
    }

    /// Shows a hint. In a task and in the past, the user sets the pace, so it stays until the next key.
    mutating func say(_ text: String) { advise("\(text)") }

    mutating func advise(_ hint: Advice) {
        var notice = Notice(hint: hint)
        let userSetsPace = run.activity.isTask || run.isStoppedInPast
        notice.isPassing = !hint.text.isEmpty && !userSetsPace
        show(notice)
    }

    /// Shows why a key or a command has no effect.
    mutating func reject(_ reason: String) { show(Notice(reason, isTrouble: true)) }

    mutating func reject(with hint: Advice) { show(Notice(hint: hint, isTrouble: true)) }

    /// Shows why a command was refused, with the user's names for the nodes.
    mutating func reject(_ error: CommandError) {
        if error.idleCommand == .links(.heal, []), let hint = moment.hintAfterHealing { return reject(with: hint) }
        var text = error.description
        // Commands don't take a node for the leader once half of the nodes are in a later term, but its card still says so.
        if error.lacksLeader, let old = run.clusterState.leaders.first {
            text += " in the latest term: \(old.id) is still in term \(old.term)"
        }
        show(Notice(run.spokenNames.put(into: text), isTrouble: true, awaitsLeader: error.lacksLeader))
    }

    /// Goes back by some events, or says why that isn't possible.
    mutating func goBack(by count: Int) {
        guard !moment.walksByHistory else { return goToEarlierStep(by: .outcomes) }
        let before = run.now
        if let reason = run.goBack(by: count, moment.stride) { say(reason) } else { nameEvent(ifAt: before) }
    }

    mutating func goForward() {
        guard !moment.walksByHistory else { return goToLaterStep(by: .outcomes) }
        let before = run.now
        run.goForward(moment.stride)
        nameEvent(ifAt: before)
    }

    /// Events of the same instant may have the same picture. The details list the events anyway.
    mutating func nameEvent(ifAt time: Instant) {
        guard moment.isPast, time.historyTime == run.now.historyTime, !moment.needsCells else { return }
        guard moment.lens?.hidesCluster != true else { return say("another event at the same time") }
        // Most events of a load have no lines, and the line before them is about another moment.
        guard let line = run.shownLines.last(where: { !$0.isAside }), line.at.clockText == run.now.clockText else {
            return say("")
        }
        say(run.spokenNames.put(into: line.text, keeping: run.latestRequests))
    }

    // MARK: - Real time

    /// Reveals the history's next line, updates the slow motion, plays the past, and removes an old hint. Call this
    /// after events and keys, and at ``paceDeadline``.
    ///
    /// - Parameter time: The real time in nanoseconds.
    /// - Returns: Whether the screen has changed.
    package mutating func keepPace(at time: Int64) -> Bool {
        let moment = moment
        var circumstances = Pace.Circumstances(control: moment.paceControl)
        circumstances.isStaged = moment.isStaged
        circumstances.isTyping = overlays.top?.traits.prompt.map { $0.isEdited && !$0.line.text.isEmpty } ?? false
        run.advancePace(to: Instant(nanoseconds: time), circumstances)
        circumstances.control = moment.paceControlOfPast
        let hasPlayed = run.advancePlaying(to: Instant(nanoseconds: time), rate: moment.shownSpeed.rate, circumstances)
        let hasEnded = endWhatHasLapsed(at: time)
        return hasPlayed || hasEnded || moment.run.pace.appearance != run.pace.appearance
    }

    /// The number by which the cluster must divide its clock's rate.
    package var slowdown: Int { run.pace.slowdown }

    /// The real time at which ``keepPace(at:)`` is due, in nanoseconds; `nil` if only an event or a key makes it so.
    package var paceDeadline: Int64? {
        [run.pace.deadline?.nanoseconds, run.playingDeadline?.nanoseconds, nextLapse].compactMap { $0 }.min()
    }

    /// Moves the cards that change their seats. Call this before each drawing, with the real time in nanoseconds.
    package mutating func animate(at time: Int64) {
        let seats = RingOrder.seats(for: run.clusterState.groups(cuttingOff: overlays.top?.traits.plannedSide))
        run.cardMovement.move(to: seats, at: time, isVisible: !setup.display.showsDetails)
    }
}
