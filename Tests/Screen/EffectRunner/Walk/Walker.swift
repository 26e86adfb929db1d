import Canvas
import ClusterControl
import DashboardState
import Drawing
import EffectRunner
import Lessons
import RaftAudit
import RaftCore
import RaftEvents
import RaftSimulator
import ScreenContent
import ScreenSupport
import Script

@testable import Dashboard

/// Makes a walk's moves in a session, and checks the screen's answer to each.
final class Walker {
    let session: SimulatedSession
    let checker: FactChecker = FactChecker()
    /// The moves so far.
    private(set) var walk: Walk
    /// The user's cluster while another activity is on the screen, and its state when it was left.
    private var own: (cluster: SimulatedCluster, state: [String])?

    /// A wait ends early after this much of the cluster's time, because a fast clock only repeats the same heartbeats.
    private static let waitMax = Interval.milliseconds(1_500)

    init(_ walk: Walk) {
        self.walk = Walk(nodes: walk.nodes, seed: walk.seed, age: walk.age)
        session = SimulatedSession(seed: walk.seed, nodes: walk.nodes, age: walk.age, isPaced: true)
        session.onLook = checker.look(at:)
        session.wait(1)
        for move in walk.moves { make(move) }
    }

    /// Makes the random walk of a seed.
    convenience init(seed: UInt64, length: Int) {
        var source = MoveSource(seed: seed)
        self.init(source.opening(seed: seed))
        for _ in 1...length {
            for move in source.moves(in: session.model) { make(move) }
        }
        make(.leave)
    }

    private var model: Model { session.model }

    /// True in free use of the nodes that stand in for real ones.
    private var isHome: Bool { model.run.activity.isFreeUse && !model.run.isWhatIf }

    func make(_ move: UserMove) {
        walk.moves.append(move)
        let left = isHome && model.run.isUsed ? session.cluster : nil
        let state = left.map { Truth($0, events: []).summary }
        switch move {
        case .key(let name): press(name)
        case .console(let line): enter(line, after: ">")
        case .prompt(let line): enter(line, after: ":")
        case .burst(let lines): call(lines.split(separator: ", ").map(String.init))
        case .open(let name): session.send(.pointed(.lesson(name)))
        case .click(let row, let column): session.send(.key(.mouse(Mouse(.press, row: row, column: column))))
        case .resize(let size): session.send(.resized(size))
        case .wait(let seconds):
            let end = session.present.now + Walker.waitMax
            session.wait(atMost: seconds) { self.session.present.now > end }
        case .see(let text):
            guard checker.falsehoods.isEmpty else { break }
            let end = session.time + 60_000_000_000
            while !shows(text), session.time < end { session.wait(0.5) }
            if !shows(text) { report("the screen never says '\(text)'") }
        case .leave: leave()
        }
        if isHome { own = nil } else if let left, let state { own = (left, state) }
        session.wait(atMost: 60) { self.session.activeLesson.map { $0.typed == nil || $0.ending != nil } ?? true }
        if own != nil, !model.moment.hasOwnCluster,
            ![.suspended(.questioned), .suspended(.real)].contains(model.moment.exit)
        {
            report("no way leads back to the user's cluster")
        }
        checker.lookClosely(at: session)
    }

    /// A column of the history breaks its lines.
    private func shows(_ text: String) -> Bool {
        session.screen.contains(text) || model.setup.size.columns > 111 && model.moment.subtitle?.contains(text) == true
    }

    private func report(_ flaw: String) { checker.report([flaw], in: session) }

    /// Makes calls whose answers all come between two frames. A stale one among them must be told.
    private func call(_ lines: [String]) {
        guard let cluster = session.cluster, model.moment.isLive, !model.moment.isFrozen else { return }
        for line in lines {
            guard case .command(let command)? = try? PromptLine(parsing: line, nodes: 9, names: [:]) else { continue }
            _ = try? session.clusterManager.cluster?.perform(command, given: session.present)
        }
        let end = cluster.now + .milliseconds(2)
        var events: [Event] = []
        while cluster.now < end {
            cluster.waitForEvents(until: end)
            events += cluster.takeEvents()
        }
        var audited = model.auditedState
        let earlier = audited.audit.clients.staleRead
        let isStale = events.contains { event in
            audited.apply(event)
            return audited.audit.clients.staleRead ?? earlier != earlier
        }
        checker.skipTurns()
        session.send(.events(events, now: cluster.now))
        if isStale, model.moment.size.columns >= 80, model.moment.lens == nil,
            !session.screen.contains(/(?i)stale read/)
        {
            report("a stale read goes untold")
        }
    }

    // MARK: - Keys and lines

    /// The refusal on the screen; `nil` if there is none.
    private var refusal: String? {
        guard model.moment.hasConsole else { return model.run.notice.isTrouble ? model.run.notice.text : nil }
        return model.run.console.entries.last.flatMap { $0.isTrouble ? $0.result : nil }
    }

    private func press(_ name: String) {
        guard let key = Key(named: name) else { return }
        let offered = model.offeredActions.first { $0.keys.contains(key) }
        // In a list or a line, a key that meets the end needs no words.
        let action = offered ?? (model.overlays.top == nil ? Action.bound(to: key, at: model.moment) : nil)
        let isAdvised = model.overlays.top == nil && name.count == 1 && session.screen.contains(", press \(name).")
        // Neither does Esc if all is closed, the digit of the selected node, or a pane that has nothing to scroll.
        let isIdle =
            key == .escape && offered == nil || key.digit == Int(model.moment.selected.rawValue)
            || model.moment.needsCells && [.left, .right, .up, .down, .home, .end, .pageUp, .pageDown].contains(key)
        let refusal = answer(to: key, needsEffect: isIdle ? nil : action.map { "the key of '\($0.id)'" })
        if let refusal, offered != nil || isAdvised { report("the key \(name) is offered, but refused: \(refusal)") }
    }

    private func enter(_ line: String, after sign: Character, isAdvised: Bool = false) {
        if sign != ">" || session.line != "" || !model.moment.hasConsole {
            closeOverlays()
            session.update(.key(.character(sign)))
        }
        session.update(.key(.paste(line)))
        guard let refusal = answer(to: .enter, needsEffect: "the line '\(line)'") else { return }
        guard !refusal.contains(/this (task|exercise) forbids/), !model.moment.isPast else { return }
        guard !isAdvised else { return report("'\(line)' is advised, but refused: \(refusal)") }
        guard let advice = refusal.firstMatch(of: /: (?:run ([^:;]+) first|(\w+ \d) (?:first|starts it))/) else {
            return
        }
        enter(String(advice.1 ?? advice.2 ?? ""), after: sign, isAdvised: true)
    }

    /// Presses a key, and checks what the screen shows a moment later. Returns the reason if the key is refused.
    ///
    /// - Parameter move: The move in words; `nil` if it may go unanswered.
    private func answer(to key: Key, needsEffect move: String?) -> String? {
        let before = model.withoutPrompt.view()
        let earlier = [refusal, model.run.console.entries.last?.result]
        let requests = session.requestCount
        let lines = model.moment.history.lines
        let witness = checker.expectAnswer(in: session)
        session.update(.key(key))
        let refusal = earlier.contains(refusal) ? nil : refusal
        session.look()
        checker.checkConsole(witness, in: session)
        var isAnswered = session.requestCount > requests || model.withoutPrompt.view() != before
        guard own != nil || model.run.activity.isFreeUse || !witness.wasFreeUse else { return refusal }
        session.wait(atMost: 10) { !self.model.moment.isFrozen || self.session.cluster?.isSettled != false }
        session.wait(0.2)
        let hasNewLine = model.showsHistory && model.moment.history.lines != lines
        isAnswered = isAnswered || hasNewLine || !model.run.notice.text.isEmpty || model.isAtPrompt
        if let move, model.moment.isLargeEnough, !isAnswered, !model.moment.isFrozen || model.view() == before {
            report("\(move) has no visible effect")
        }
        checker.checkSentence(witness, in: session)
        return refusal
    }

    private func closeOverlays() {
        for _ in 1...8 where model.overlays.top != nil { session.update(.key(.escape)) }
        if model.overlays.top != nil { report("Esc doesn't close what is open") }
    }

    /// A demonstration returns to its what-if, that to its board, that to the lesson that it has interrupted, and that to
    /// the user's cluster.
    private func leave() {
        for _ in 1...4 where !isHome {
            closeOverlays()
            for key in [.escape, .character("q"), .character("q")] as [Key] { session.update(.key(key)) }
        }
        guard isHome else { return report("q q doesn't lead to free use") }
        if let own, session.cluster !== own.cluster || Truth(own.cluster, events: []).summary != own.state {
            report("the user's cluster isn't back as it was left")
        }
        session.look()
    }
}

extension Model {
    /// A prompt that closes is no answer to its line.
    fileprivate var withoutPrompt: Model {
        var model = self
        if overlays.top is PromptOverlay { model.overlays.pop() }
        return model
    }
}
