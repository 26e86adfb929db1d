import Explanations
import RaftCore
import RaftEvents

extension Picture {
    /// A message between two nodes.
    package struct Message: Hashable, Sendable {
        /// The number by which commands name it.
        package let number: UInt64
        package let from: NodeID
        package let to: NodeID
        package let term: Term
        package let content: Content
        /// True for a pre-vote and its answer. Their term hasn't begun, so they lack its colour.
        package let isPreVote: Bool
        /// What else the message says, or why it refuses; `nil` while time passes.
        package let detail: String?
        /// True if the user's last step has sent it. Its words come before all others.
        package let isLatest: Bool
        /// True if the user points at it. It says all it does, and stands for no other message.
        package let isChosen: Bool
        package let progress: Progress
        /// The time for the whole way of its progress; zero if it doesn't move.
        package let travelTime: Interval
        /// True if it answers a request.
        package let isAnswer: Bool
        /// The number of equal messages on this link that it stands for.
        package fileprivate(set) var count = 1
    }

    package enum Content: Hashable, Sendable {
        case heartbeat
        /// The answer to a heartbeat.
        case acknowledgement
        /// A message in words, in several lengths, the longest first.
        case words([String])
        /// Another message that the newest line isn't about.
        case wordless

        package var isRoutine: Bool { self == .heartbeat || self == .acknowledgement }
        package var hasWords: Bool { if case .words = self { true } else { false } }
    }

    /// How far a message has come.
    package enum Progress: Hashable, Sendable {
        /// It has covered this share of its way.
        case travelling(Double)
        /// It waits on a held link.
        case held
        /// It has covered this share of the way to a wall or a cut. At 1, it has ended there.
        case blocked(Double)
        /// It has ended at a node that doesn't run.
        case undeliverable
        /// It was lost on the way.
        case dropped
    }
}

extension ClusterView {
    /// The number of different messages in words that are shown in one direction of a link.
    private static let wordsOnLinkMax = 2

    /// The messages in flight and those that were just lost. Equal ones on a link are shown once.
    ///
    /// - Parameter focus: The messages that have words; `nil` for all.
    func messages(in focus: HighlightedMessages?) -> [Picture.Message] {
        var byLink: [ClusterState.LinkID: [Picture.Message]] = [:]
        var chosen: [Picture.Message] = []
        // A step that sends nothing has no label. That of an earlier step would seem to belong to its sentence.
        let tellsStep = !context.isPast && recent.isStepping
        let latest = !context.isStepping ? nil : tellsStep ? state.now : state.inFlight.all.map { $0.at }.max()
        func add(_ flight: ClusterState.InFlight, _ progress: Picture.Progress) {
            guard flight.sent.number != context.chosenMessage || state.inFlight[flight.sent.number] == nil else {
                return chosen = [chosenMessage(flight, progress)]
            }
            let recorded = flight.sent.message
            let id = ClusterState.LinkID(from: recorded.from, to: recorded.to)
            let shown = byLink[id] ?? []
            let isFull = shown.count { $0.content.hasWords } >= ClusterView.wordsOnLinkMax
            let isLatest = flight.at == latest && state.inFlight[flight.sent.number] != nil
            if isFull, !recorded.isRoutine, !isLatest { return }
            let message = message(flight, progress, focus, isLatest: isLatest)
            if let index = shown.firstIndex(where: { $0.content == message.content && $0.term == message.term }) {
                // Each heartbeat repeats the leader's question, and the follower's answer.
                if !recorded.isAnswerToAppend, !recorded.isHeartbeat || !message.content.hasWords {
                    byLink[id]?[index].count += 1
                }
            } else {
                byLink[id, default: []].append(message)
            }
        }
        for flight in state.inFlight.all {
            if let progress = progress(of: flight) { add(flight, progress) }
        }
        for loss in recent.traffic.losses {
            // In slow motion, a lost message would outlast its sentence.
            let isOld =
                focus != nil && context.now - loss.at > state.link(from: loss.link.from, to: loss.link.to).latencyMin
            if isOld, loss.reason != .dropped, loss.reason != .chance { continue }
            if let progress = progress(of: loss) { add(loss.flight, progress) }
        }
        return chosen + byLink.values.flatMap { $0 }.sorted { ($0.rank, $0.number) < ($1.rank, $1.number) }
    }

    private func message(
        _ flight: ClusterState.InFlight, _ progress: Picture.Progress, _ focus: HighlightedMessages?, isLatest: Bool
    )
        -> Picture.Message
    {
        let message = flight.sent.message
        let number = flight.sent.number
        let travelTime: Interval =
            switch progress {
            case .travelling: flight.sent.due.map { $0 - flight.at } ?? .zero
            case .blocked: timeToWall(on: state.link(from: message.from, to: message.to))
            case .held, .undeliverable, .dropped: .zero
            }
        let wording = wording(of: message)
        var content = wording.content
        // A held message keeps its words, because the user decides what happens to it.
        let isUnfocused = context.isStepping || focus.map { !$0.includes(message) || isFutile(message) } == true
        if content.hasWords, progress != .held, isUnfocused {
            content = message.isHeartbeat ? .heartbeat : message.isRoutine ? .acknowledgement : .wordless
        }
        let isRetold = context.isPast && focus != nil
        let refusal = recent.traffic.refusals[number].map { names.put(into: $0) }
        let ownWords = isLatest ? wording.steppingWords(refusal: refusal) : nil
        if isLatest { content = ownWords.map { .words($0) } ?? wording.content }
        let hasDetail = isLatest ? ownWords == nil : context.isStill && content.hasWords && !isRetold
        return Picture.Message(
            number: number, from: message.from, to: message.to, term: message.term, content: content,
            isPreVote: message.isPreVote == true,
            detail: hasDetail ? refusal ?? wording.detail.map({ names.put(into: $0) }) : nil, isLatest: isLatest,
            isChosen: false, progress: progress, travelTime: travelTime, isAnswer: message.isAnswer)
    }

    private func chosenMessage(_ flight: ClusterState.InFlight, _ progress: Picture.Progress) -> Picture.Message {
        let message = flight.sent.message
        let wording = wording(of: message)
        let refusal = recent.traffic.refusals[flight.sent.number].map { names.put(into: $0) }
        let words = wording.steppingWords(refusal: refusal)
        let sender = names.put(into: "\(message.from)")
        return Picture.Message(
            number: flight.sent.number, from: message.from, to: message.to, term: message.term,
            content: .words((words ?? [sender + "'s " + wording.noun, wording.noun]) + wording.diagramWords),
            isPreVote: message.isPreVote == true,
            detail: words == nil ? wording.detail.map { names.put(into: $0) } : nil, isLatest: false, isChosen: true,
            progress: progress, travelTime: .zero, isAnswer: message.isAnswer)
    }

    func wording(of message: RecordedMessage) -> MessageWording {
        let (sender, receiver) = (state[message.from], state[message.to])
        var wording = MessageWording(message, in: state)
        // A heartbeat that repeats an earlier question is only a heartbeat.
        if message.kind == .append, let sender, let receiver, let progress = sender.peers[receiver.id],
            sender.term == message.term, progress.isProbing, message.previous?.index == progress.next.previous
        {
            wording.isInRepair = state.shows(.decisions) && needsRepair(receiver, by: sender)
        }
        return wording
    }

    /// Whether a message goes to a node that is down, or answers a node that has another role by now. Its words would
    /// seem to come from that node, or to belong to a later question.
    private func isFutile(_ message: RecordedMessage) -> Bool {
        guard let receiver = state[message.to], receiver.isRunning else { return true }
        if message.isPreVote == true, message.isAnswer { return receiver.role != .precandidate }
        return message.isAnswerToAppend && receiver.role != .leader
    }

    /// A cut link loses a message at once. It is shown on its way for half of the link's usual delay.
    func timeToWall(on link: LinkState) -> Interval {
        Interval(nanoseconds: (link.latencyMin + link.latencyMax).nanoseconds / 4)
    }

    /// Returns `nil` if the message should have arrived long ago, or if its link has no delay.
    func progress(of flight: ClusterState.InFlight) -> Picture.Progress? {
        guard let due = flight.sent.due else {
            let link = state.link(from: flight.sent.message.from, to: flight.sent.message.to)
            return link.isHeld ? .held : context.isStill ? .travelling(0) : nil
        }
        if state.link(from: flight.sent.message.from, to: flight.sent.message.to).isHeld { return .held }
        let share = Double((context.now - flight.at).nanoseconds) / Double(max(1, (due - flight.at).nanoseconds))
        // A message that was in a killed node's socket has no event for its loss. That of a paused node still waits.
        let mayArrive = context.now - due < state.freshness || state[flight.sent.message.to]?.isPaused == true
        return share <= 1.5 || context.isStill && mayArrive ? .travelling(min(1, max(0, share))) : nil
    }

    /// Returns `nil` if the loss is too long ago.
    func progress(of loss: RecentMessages.Loss) -> Picture.Progress? {
        let isExpected = loss.isRoutine || loss.reason == .unreachable
        let shownFor = isExpected ? Interval(nanoseconds: heartbeat.nanoseconds * 3 / 5) : heartbeat * 2
        guard context.now - loss.at < shownFor else { return nil }
        let link = state.link(from: loss.link.from, to: loss.link.to)
        switch loss.reason {
        case .cut:
            guard link.isCut else { return nil }
            let time = Double(timeToWall(on: link).nanoseconds)
            return .blocked(time > 0 ? min(1, Double((context.now - loss.flight.at).nanoseconds) / time) : 1)
        case .unreachable: return state[loss.link.to]?.isRunning == true ? nil : .undeliverable
        case .senderStopped: return state[loss.link.from]?.isRunning == true ? nil : .dropped
        case .chance, .dropped, .full: return .dropped
        }
    }
}

extension ClusterState {
    /// Returns the messages that still wait on their links, in the order of their arrival. Heartbeats and routine
    /// answers come last.
    package func choosableMessages(at now: Instant) -> [InFlight] {
        // An overdue message has left its link: it waits in the socket of a paused node, or was lost there.
        let waiting = inFlight.all.filter { flight in
            link(from: flight.sent.message.from, to: flight.sent.message.to).isHeld
                || flight.sent.due.map { now <= $0 + ClusterState.diskTime } ?? true
        }.sorted { ($0.sent.due ?? now, $0.sent.number) < ($1.sent.due ?? now, $1.sent.number) }
        let routine = waiting.map { MessageWording($0.sent.message, in: self).content.isRoutine }
        return [false, true].flatMap { kind in zip(waiting, routine).filter { $0.1 == kind }.map { $0.0 } }
    }

    /// Returns a message in words: `n2's vote to n1`.
    package func name(of message: RecordedMessage) -> String {
        "\(message.from)'s \(MessageWording(message, in: self).noun) to \(message.to)"
    }
}

extension Picture.Message {
    /// The message's place in the order of importance.
    fileprivate var rank: Int {
        switch content {
        case .words where isLatest: -1
        case .words: if case .blocked = progress { 1 } else { 0 }
        case .wordless: 2
        case .heartbeat: 3
        case .acknowledgement: 4
        }
    }
}
