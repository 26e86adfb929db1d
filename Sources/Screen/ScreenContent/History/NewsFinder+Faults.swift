import Explanations
import RaftCore
import RaftEvents

// The news of faults and repairs, and of the messages that they lose. Each node reports its own part of a command. The
// news of each part describes all parts so far, and replaces the news before it. If commands follow each other at once,
// as after `--resume`, a part may arrive after the next command.

extension NewsFinder {
    /// The effects of the latest command so far.
    struct Effects: Sendable {
        var command: CommandName?
        /// The time of the command, or of its latest effect.
        var at: Instant = .zero
        /// The number that the lines of these effects have as their cause.
        var cause = 0
        fileprivate var news: FaultNews?
        fileprivate var links: Set<ClusterState.LinkID> = []
        fileprivate var loss: (news: News, at: Instant)?
        /// The nodes that have stopped with messages on their links.
        fileprivate var stoppedSenders = NodeSet()
        /// The nodes that have taken a snapshot since the command.
        var snapshots = NodeSet()

        /// Faults that are further apart have different causes.
        static let gapMax: Interval = .milliseconds(100)

        init(of command: CommandName? = nil, at time: Instant = .zero) {
            self.command = command
            at = time
        }
    }

    /// Starts to collect the effects of a command. Those of the command before may still be on their way.
    mutating func beginEffects(of command: CommandName?, at time: Instant) {
        effects.cause = cause
        if effects.news == nil || !effects.links.isEmpty { earlierEffects = earlierEffects.suffix(7) + [effects] }
        effects = Effects(of: command, at: time)
        cause += 1
    }

    /// Returns the index of the earlier effects to which an event belongs; `nil` if it belongs to the latest command.
    private func indexOfEarlierEffects(with event: Event, _ state: ClusterState) -> Int? {
        let commands: [CommandName?]
        switch event.kind {
        case .node(_, _, .stopped): commands = [.kill, .power, .wipe]
        case .node(_, _, .paused): commands = [.pause]
        case .node(_, _, .disk): commands = [.disk]
        case .link(let link) where link.isCut && !state.link(from: link.from, to: link.to).isCut:
            commands = [.cut, .partition, .isolate]
        default: return nil
        }
        guard !(commands + [.undo, .salvage]).contains(effects.command) else { return nil }
        return earlierEffects.lastIndex { commands.contains($0.command) && event.at - $0.at <= Effects.gapMax }
    }

    mutating func faultNews(in event: Event, _ state: ClusterState) -> [News] {
        let earlier = indexOfEarlierEffects(with: event, state)
        var next = earlier.map { earlierEffects[$0] } ?? effects
        let isUnprompted = event.at - next.at > Effects.gapMax
        if isUnprompted { next = Effects() }
        let news: FaultNews?
        switch event.kind {
        case .node(let id, _, let change):
            news = state[id].flatMap { FaultNews(change, of: $0, in: state, after: next.news) }
        case .link(let link):
            next.links.insert(ClusterState.LinkID(from: link.from, to: link.to))
            var after = state
            after.apply(event)
            news = FaultNews(state.link(from: link.from, to: link.to), becoming: link, next, after)
        case .settings(let settings):
            let changed = Set(settings.rulesOff).symmetricDifference(state.settings?.rulesOff ?? []).min()
            let ruleNews = changed.map { FaultNews.rule($0, isOn: !settings.rulesOff.contains($0)) }
            news = ruleNews ?? FaultNews(state.settings?.options ?? [], becoming: settings.options, after: next.news)
        default: return []
        }
        // The finder skips commands that a script gives before the nodes start.
        guard let news, state.nodes.contains(where: { !$0.isStarting }) else { return [] }
        next.news = news
        next.at = event.at
        if isUnprompted { cause += 1 }
        if let earlier { earlierEffects[earlier] = next } else { effects = next }
        causeOfFault = earlier == nil ? cause : next.cause
        return [.fault(news)]
    }

    /// Heartbeats are news only if the user has chosen them. Neither is what a node keeps sending into a known fault.
    mutating func news(in lost: MessageLost, at time: Instant, _ state: ClusterState) -> [News] {
        guard let flight = state.inFlight[lost.number] else { return [] }
        let wording = MessageWording(flight.sent.message, in: state)
        let noun = wording.noun
        if lost.reason != .dropped, lost.number != step?.message {
            // A line that named only one of the copies that were lost together would suggest that the others arrived.
            let isWithLast = effects.loss?.at == time
            guard wording.content.hasWords, !state.isRepeat(flight.sent.message), flight.sent.message.isPreVote != true,
                lost.reason == .chance
                    ? state[lost.to]?.isRunning == true && (isNew(.loss(noun), in: state) || isWithLast)
                    : isDueToFault(lost)
            else { return [] }
        }
        guard lost.reason != .senderStopped else {
            effects.stoppedSenders.insert(lost.from)
            return [.lostWithSender(effects.stoppedSenders)]
        }
        // That sentence covers the messages of this fault, and must not be replaced.
        guard effects.stoppedSenders.isEmpty || lost.reason != .unreachable else { return [] }
        let isChosen = lost.reason == .dropped
        var news = News.lost(noun, from: lost.from, to: [lost.to], others: 0, isChosen: isChosen)
        if let earlier = effects.loss, time - earlier.at < state.roundTrip,
            case .lost(let first, let sender, let receivers, let others, isChosen) = earlier.news
        {
            let isCopy = first == noun && sender == lost.from && !receivers.contains(lost.to)
            news = .lost(
                first, from: sender, to: isCopy ? receivers.with(lost.to) : receivers,
                others: others + (isCopy ? 0 : 1), isChosen: isChosen)
        }
        effects.loss = (news, time)
        return [news]
    }

    /// Whether the latest fault, and not an earlier one, has ended a message that was on its way.
    private func isDueToFault(_ lost: MessageLost) -> Bool {
        let cause: CommandName.Trait = lost.reason == .cut ? .cutsLinks : .stopsNodes
        return messagesAtFault.contains(lost.number) && effects.command?.traits.contains(cause) == true
    }
}

extension ClusterState {
    /// Whether a request's receiver has all of its entries already.
    fileprivate func isRepeat(_ request: RecordedMessage) -> Bool {
        guard !request.isHeartbeat, let log = self[request.to]?.log else { return false }
        return log.accepts(request) && !log.wouldChange(by: request)
    }
}

extension FaultNews {
    fileprivate init?(_ event: NodeEvent, of node: NodeState, in state: ClusterState, after earlier: FaultNews?) {
        let id = node.id
        switch (event, earlier) {
        case (.stopped(let stop), _) where stop.hasLeft == true: self = .left(id)
        case (.stopped(let stop), _) where stop.unreachable != nil: self = .sight(id, isSeen: false)
        case (.stopped(let stop), .stopped(let others, let how, _)?) where how == stop.how:
            self = .stopped(others.with(id), how, wasLeader: false)
        case (.stopped(let stop), _): self = .stopped([id], stop.how, wasLeader: state.leader?.id == id)
        case (.raft(.halted), _): self = .halted(id)
        case (.failed, _): self = .failed(id)
        case (.started, _) where node.isStarting: return nil
        case (.started(let start), _) where start.isSeenAgain == true: self = .sight(id, isSeen: true)
        // An empty server takes a new incarnation when it meets a leader, without a restart.
        case (.started, _) where node.isRunning && state.kind == .watched: return nil
        case (.salvaged, _), (.started, .salvaged(id)?): self = .salvaged(id)
        case (.started, .started(let others, let empty)?):
            self = .started(others.with(id), empty: node.isWiped ? empty.with(id) : empty)
        case (.unwiped, .gotDiskBack(let others)?), (.started, .gotDiskBack(let others)?):
            self = .gotDiskBack(others.with(id))
        case (.started, _): self = .started([id], empty: node.isWiped ? [id] : [])
        case (.unwiped, _): self = .gotDiskBack([id])
        case (.paused, .paused(let others)?): self = .paused(others.with(id))
        case (.paused, _): self = .paused([id])
        case (.resumed, .resumed(let others)?): self = .resumed(others.with(id))
        case (.resumed, _): self = .resumed([id])
        case (.disk(let condition), _) where condition != node.disk: self = .disk(id, condition)
        case (.timerHeld, .timers(let others, true)?): self = .timers(others.with(id), areHeld: true)
        case (.timerHeld, _): self = .timers([id], areHeld: true)
        case (.timerFreed, .timers(let others, false)?): self = .timers(others.with(id), areHeld: false)
        case (.timerFreed, _): self = .timers([id], areHeld: false)
        default: return nil
        }
    }

    fileprivate init?(_ old: [String], becoming new: [String], after earlier: FaultNews?) {
        let on = new.filter { !old.contains($0) }
        let off = old.filter { !new.contains($0) }
        if on.isEmpty, off.isEmpty { return nil }
        if case .options(let earlierOn, let earlierOff)? = earlier,
            !(on + off).contains(where: (earlierOn + earlierOff).contains)
        {
            self = .options(on: earlierOn + on, off: earlierOff + off)
        } else {
            self = .options(on: on, off: off)
        }
    }

    /// - Parameter state: The cluster with the changed link.
    fileprivate init?(_ old: LinkState, becoming new: LinkState, _ effects: NewsFinder.Effects, _ state: ClusterState) {
        if old.isCut != new.isCut {
            self.init(cuttingOrHealing: effects.links, isPartition: effects.command == .partition, state)
        } else if old.isHeld != new.isHeld {
            self =
                new.isHeld ? .held(LinkWords(effects.links, in: state)) : .released(LinkWords(effects.links, in: state))
        } else if old.loss != new.loss || effects.command == .loss {
            let words = LinkWords(effects.links, in: state)
            let isEven = effects.links.allSatisfy { state.link(from: $0.from, to: $0.to).loss == new.loss }
            self = isEven ? .loss(words, share: new.loss) : .restored(.lossy, words)
        } else if effects.command == .latency || effects.command == .undo && old != new {
            let words = LinkWords(effects.links, in: state)
            let isEven = effects.links.allSatisfy { state.link(from: $0.from, to: $0.to).latencyMax == new.latencyMax }
            self = isEven ? .latency(words, shortest: new.latencyMin, longest: new.latencyMax) : .restored(.slow, words)
        } else {
            return nil
        }
    }

    private init(cuttingOrHealing changed: Set<ClusterState.LinkID>, isPartition: Bool, _ state: ClusterState) {
        let all = Set(state.links.filter { $0.value.isCut }.keys)
        let cut = changed.intersection(all)
        let groups = state.groups
        let isAlongWalls = cut.allSatisfy { link in !groups.contains { $0.contains(link.from) && $0.contains(link.to) }
        }
        let loners = groups.filter { $0.count == 1 }.flatMap { $0 }.filter { node in
            changed.allSatisfy { $0.from == node || $0.to == node }
        }
        if all.isEmpty {
            let isSound = state.links.values.allSatisfy { $0.loss == 0 && !$0.isHeld }
            self = isSound ? .healed : .healedSome(LinkWords(changed, in: state), rest: nil)
        } else if isPartition, groups.count > 1 {
            self = .split(groups)
        } else if cut.isEmpty {
            self = .healedSome(LinkWords(changed, in: state), rest: LinkWords(all, in: state))
        } else if isAlongWalls {
            self = loners.count == 1 ? .isolated(loners[0]) : .split(groups)
        } else {
            self = .cut(LinkWords(cut, in: state), isOneWay: !cut.contains { all.contains($0.back) })
        }
    }
}
