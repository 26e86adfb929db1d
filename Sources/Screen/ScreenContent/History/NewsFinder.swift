import KeyValue
import RaftCore
import RaftEvents

/// Finds the news in a cluster's events. What keeps repeating, such as an election that can't be won, is news only at
/// first, and again after the next fault or repair.
struct NewsFinder: Sendable {
    /// Something that may repeat.
    enum Topic: Hashable, Sendable {
        case hopelessElection, hopelessPreVote, transfer, noop
        case refusal(NodeID, News.Refusal, isPreVote: Bool)
        /// The beginning of an election, and the parts of the election of one term.
        case election, preVote(Term), firstCandidate(Term), rival(Term), splitVote(Term)
        case loss(String)
        case snapshot, snapshotSent
        /// The steps of a repair by the leader of a term.
        case repair(Term)
        case forwarding(call: UInt64, leader: NodeID)
        case readRound(call: UInt64, isConfirmed: Bool)

        /// How often in a row it is news.
        fileprivate var limit: Int {
            switch self {
            case .election: 4
            case .noop: 2
            default: 1
            }
        }
    }

    private var repeats: [Topic: (count: Int, last: Instant)] = [:]
    /// The time at which old topics were last removed from ``repeats``.
    private var prunedAt = Instant.zero
    /// True until the last write of a load has ended.
    private var isLoaded = false
    /// The nodes whose votes each candidate has counted.
    var voters: [NodeID: NodeSet] = [:]
    var campaigns = Campaigns()
    /// The latest news on each topic of refused votes, and the time of its line.
    var refusalLines: [Topic: (news: News, at: Instant)] = [:]
    /// The term of the election that is being reported.
    var election: Term?
    /// The term of the latest leader, and its log when it won.
    var winner: (term: Term, log: LogState)?
    /// The latest entry that a leader has appended, until a message carries it.
    var unsent: (position: LogPosition, name: String)?
    /// The latest write that a leader has sent, and the followers that have confirmed it.
    var latestWrite: (position: LogPosition, name: String, followers: NodeSet)?
    /// The followers in the latest line on that write's copies, and the time of the first.
    var latestCopies: (followers: NodeSet, at: Instant)?
    /// The number of commands, steps and unprompted faults so far.
    var cause = 0
    /// The number of the cause of the latest fault.
    var causeOfFault = 0
    var effects: Effects = Effects()
    var earlierEffects: [Effects] = []
    private var fates = WriteFates()
    /// The messages that were on their way at the latest fault.
    private(set) var messagesAtFault: Set<UInt64> = []
    /// `nil` unless the user's last command was a step.
    var step: Step?
    var repair: Repair?
    /// The latest refusal of each follower whose log isn't repaired yet.
    var refusals: [NodeID: AppendRejected] = [:]
    /// The followers to which a leader has sent entries that they had missed, until they have caught up.
    var laggards = NodeSet()
    /// The last entry on any disk before the first election.
    private(set) var inherited = LogIndex.zero

    /// A node that is later than this isn't added to the line of the first one, whose time would hide its delay.
    static let mergedTimeMax = Interval.milliseconds(25)

    /// The number of election timeouts without a repeat after which a topic is new again.
    private static let memory: Int64 = 4

    /// Returns the news in an event that `state` and `recent` don't include yet.
    mutating func news(in event: Event, before state: ClusterState, _ recent: RecentEvents) -> [News] {
        noteUser(in: event, state)
        if case .command(let command) = event.kind, let news = News(command, in: state) {
            _ = fates.apply(event, before: state, recent)
            return [news]
        }
        let news =
            faultNews(in: event, state) + raftNews(in: event, before: state, recent)
            + fates.apply(event, before: state, recent).map { .fate($0) }
        guard step?.isTold == false, state.shows(.decisions) else { return news }
        let isTold = news.contains { !$0.isAddition }
        step?.isTold = isTold
        guard !isTold, let ofStep = stepNews(in: event, state) else { return news }
        return news + [.step(ofStep)]
    }

    /// After a command or a step, everything is new again.
    private mutating func noteUser(in event: Event, _ state: ClusterState) {
        switch event.kind {
        case .command(let command):
            step = command.name == .deliver && state.rate == 0 ? Step() : nil
            // A switch of the mode is several commands, which share a line.
            let continuesOptions =
                command.name == .option && effects.command == .option && event.at - effects.at < Effects.gapMax
            if !command.has(.changesClock), !continuesOptions { beginEffects(of: command.name, at: event.at) }
            if command.isFault { messagesAtFault = Set(state.inFlight.all.map { $0.sent.number }) }
            guard command.changesCluster || step != nil else { return }
        case .stepped(let stepped):
            step = Step(message: stepped.message)
            cause += 1
        default: return
        }
        // A further fault changes nothing for a node that can't win, or for a term that was split.
        let isAskedFor = step != nil || effects.command == .timeout
        repeats = repeats.filter { topic, _ in
            if case .splitVote = topic { true } else { topic == .hopelessPreVote && !isAskedFor }
        }
        repair = nil
    }

    private mutating func raftNews(in event: Event, before state: ClusterState, _ recent: RecentEvents) -> [News] {
        let calls = recent.calls
        isLoaded = state.load != nil || isLoaded && state.openCalls.contains { $0.owner == .traffic }
        switch event.kind {
        case .load(let load): return load == state.load ? [] : [.load(load?.rate)]
        case .sent(let sent) where sent.copyOf != nil:
            let message = sent.message
            return [.duplicated(MessageWording(message, in: state).noun, from: message.from, to: message.to)]
        case .node(let id, _, .raft(.skipped(let skipped))):
            return recent.rules.firstSkips[skipped.rule] == nil ? [.skipped(id, rule: skipped.rule)] : []
        case .lost(let lost) where !isLoaded || lost.reason == .dropped: return news(in: lost, at: event.at, state)
        case .attempted(let attempt): return news(in: attempt, state, calls)
        case .returned(let answer): return news(in: answer, state, recent)
        case .sent(let sent) where !isLoaded:
            let message = sent.message
            // A slow or lossy link would report the same repair again and again.
            let link = state.link(from: message.from, to: message.to)
            let isDoubtful = LinkTrouble.allCases.contains { recent.linkQuality.has($0, link) }
            let steps = repairNews(in: message, state)
            return callNews(in: message, state, calls) + (isDoubtful ? [] : steps)
                + snapshotNews(in: message, state)
        case .sent(let sent) where latestWrite != nil: return callNews(in: sent.message, state, calls)
        case .node(let id, let term, let event):
            guard let node = state[id] else { break }
            if winner == nil, state.shows(.start) { inherited = max(inherited, node.log.last) }
            let late = lateCommits(in: event, of: node, recent)
            let news = late + electionNews(in: event, of: node, term: term, state)
            if let change = changeOfVoters(in: event, of: node, state, recent) {
                return late + [change]
            }
            guard !isLoaded else {
                return news + callNewsUnderLoad(in: event, of: node, state, recent)
                    + removalsUnderLoad(in: event, of: node, recent)
                    + snapshotNews(in: event, of: node, state, calls)
            }
            return news + callNews(in: event, of: node, state, recent) + repairNews(in: event, of: node, state, calls)
                + snapshotNews(in: event, of: node, state, calls)
        default: break
        }
        return []
    }

    /// Counts an occurrence of a topic. Returns false if it only repeats.
    mutating func isNew(_ topic: Topic, in state: ClusterState) -> Bool {
        let memory = (state.settings?.electionTimeout.last ?? .seconds(1)) * NewsFinder.memory
        if state.now - prunedAt >= memory {
            repeats = repeats.filter { state.now - $0.value.last < memory }
            prunedAt = state.now
        }
        let count = repeats[topic].map { state.now - $0.last < memory ? $0.count : 0 } ?? 0
        repeats[topic] = (min(count + 1, topic.limit), state.now)
        return count < topic.limit
    }
}

extension CommandDone {
    /// False for the commands of clients and of the clock, and for those that act on single messages.
    package var changesCluster: Bool {
        guard let command else { return false }
        if command.isFault || command.isRepair || command.name == .snapshot { return true }
        return !command.name.traits.isSubset(of: [.changesClock, .mayHarm])
    }
}

extension News {
    /// Returns `nil` for the commands of clients and of the clock, and for those of a script before the nodes start.
    fileprivate init?(_ done: CommandDone, in state: ClusterState) {
        guard state.nodes.contains(where: { !$0.isStarting }) else { return nil }
        switch done.command {
        case .client, .load, .chaos, .freeze, .thaw, .step, .speed: return nil
        case .nodes(.timeout, _), .nodes(.snapshot, _), .transfer, .members, .noop, .align, .timer:
            let text = done.command?.text { state.node($0)?.description ?? $0.description }
            self = .command(done.name, text ?? done.text)
        default: self = .command(done.name, done.text)
        }
    }
}
