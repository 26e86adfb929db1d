import RaftCore

/// A cluster that is small enough to explore all its states. It uses the same ``Raft`` as real nodes, on a network
/// where anything can happen.
///
/// A message can be delivered at any time after it was sent, repeatedly or never. The messages that were ever sent are
/// a set that only grows, so losses, delays, repetitions and reordering need no moves of their own. Timers may expire
/// at any time, so there is no clock, and PreVote and CheckQuorum, which need one, are off. A message carries at most
/// one entry, and only one message at a time is in flight to each follower. A new leader sends heartbeats but appends
/// no empty entry (paper §8), because that would use up one of the few entries within the bounds; ``Bounds/hasNoops``
/// turns it on.
///
/// Three reductions make the states fewer without hiding any broken property:
/// - Moves that only send messages happen at once (``saturate(_:open:)``). Most of them are heartbeats. Nothing is
///   lost, because no message has to be delivered: everything that can happen with fewer messages can also happen with
///   more.
/// - Messages that can no longer make a difference are removed (``forgetDeadLetters(in:)``), and messages with the same
///   effect on their receiver count as one (``number(of:)``).
/// - Raft treats all nodes alike, so states that differ only in the nodes' names count as one.
///
/// There are few distinct nodes, messages and histories, but many states. Each node, message and history is therefore
/// stored once (``PartTable``), and a state consists of their numbers. A node's reaction to an input is computed only
/// once.
package struct SmallWorld: Sendable {
    /// The limits of the exploration.
    package let bounds: Bounds
    /// The settings of all nodes.
    package let settings: Settings

    var servers: PartTable<SmallServer>
    var messages: PartTable<Message>
    var pasts: PartTable<HistoryVariables>
    /// The properties of each message (`letters`) and each node (`standings`) that decide whether a message can still
    /// make a difference. The index is the number in ``messages`` or ``servers``.
    private(set) var letters: [Letter] = []
    private(set) var standings: [StateWord] = []
    /// The nodes' reactions to inputs, by the numbers in ``stepNumbers``.
    var steps: [Step] = []
    var additions: [HistoryVariables.Addition] = []
    var stepNumbers = FingerprintTable()
    var deliveries = Deliveries()
    /// The histories after steps, by the numbers in ``historyNumbers``.
    var histories: [History] = []
    var historyNumbers = FingerprintTable()
    /// The automatic moves that only sent messages, in order; `nil` if they are not recorded.
    var sendings: [Move]?
    let renamings: [NodePermutation]

    /// Limits that make the number of states finite.
    package struct Bounds: Hashable, Sendable {
        package var nodes = 3
        /// The highest term that a node may start.
        package var terms: UInt64 = 2
        /// The number of commands from clients.
        package var commands = 2
        /// The number of crashes.
        package var crashes = 1
        /// The number of snapshots (paper §7).
        package var snapshots = 0
        /// The number of times that a leader is asked to remove or add a member (thesis §4.1).
        package var changes = 0
        /// Whether writes reach the disk in a separate step, so a crash before it loses them.
        package var diskTakesSteps = false
        /// Whether a new leader appends an empty entry (paper §8).
        package var hasNoops = false
        /// Whether a leader goes back one entry for each rejection (paper, Figure 2).
        package var backsUpByOne = false
        /// Whether states that differ only in the nodes' names count as one.
        package var isSymmetric = true

        /// Whether moves that only send messages happen at once, and messages that no longer matter are removed. The
        /// same combinations of nodes and history are reached without this.
        package var isReduced = true

        /// Creates bounds of three nodes, two terms, two commands and one crash.
        package init() {}
    }

    /// A state: the numbers of its nodes, in the order of their names, of its history, and of the messages that can
    /// still make a difference, in ascending order.
    struct State: Sendable {
        var servers: [UInt32]
        var past: UInt32
        var messages: [UInt32] = []

        /// The same state as if no message had been sent.
        var withoutMessages: State { State(servers: servers, past: past) }
    }

    /// Creates a world within `bounds`, with some safety rules off.
    package init(bounds: Bounds = Bounds(), without rules: [Rule] = []) {
        self.bounds = bounds
        var settings = Settings()
        settings.options.preVote = false
        settings.options.checkQuorum = false
        settings.options.noop = bounds.hasNoops
        settings.options.backsUpByOne = bounds.backsUpByOne
        settings.limits.entriesPerAppendMax = 1
        settings.limits.inflightMessagesMax = 1
        for rule in rules { settings.rules[rule] = false }
        self.settings = settings
        let all = NodePermutation.all(count: bounds.nodes)
        // Configurations contain the nodes' names, so nodes are no longer alike when members change.
        renamings = bounds.isSymmetric && bounds.changes == 0 ? all : [all[0]]
        servers = PartTable(renamings: renamings, domain: 1)
        messages = PartTable(renamings: renamings, domain: 2)
        pasts = PartTable(renamings: renamings, domain: 3)
    }

    /// Returns the initial state, in which no node has received anything.
    mutating func start() -> State {
        let configuration = Configuration(count: bounds.nodes)
        let numbers = configuration.voters.map { node in
            number(of: SmallServer(id: node, configuration: configuration, settings: settings))
        }
        return State(servers: numbers, past: pasts.number(of: HistoryVariables()))
    }

    mutating func number(of server: SmallServer) -> UInt32 {
        let number = servers.number(of: server)
        if Int(number) == standings.count { standings.append(StateWord(server)) }
        return number
    }

    /// Returns the number of `message`. A follower uses a commit index only up to the last entry that the message
    /// proves (paper Figure 2, AppendEntries 5). Messages that differ only beyond that count as one.
    mutating func number(of message: Message) -> UInt32 {
        var message = message
        if case .append(var append) = message.body, settings.rules[.commitOnlyProven] {
            append.commit = min(append.commit, append.previous.index.advanced(by: append.entries.count))
            message.body = .append(append)
        }
        let number = messages.number(of: message)
        if Int(number) == letters.count { letters.append(Letter(message)) }
        return number
    }

    /// Returns the fingerprint that identifies a state. It is the least one under all renamings, so that it is the same
    /// for states that differ only in the nodes' names.
    func fingerprint(of state: State) -> Fingerprint {
        var least: Fingerprint?
        for renaming in renamings.indices {
            var sum = pasts.fingerprint(of: state.past, under: renaming)
            for server in state.servers { sum += servers.fingerprint(of: server, under: renaming) }
            for message in state.messages { sum += messages.fingerprint(of: message, under: renaming) }
            least = least.map { min($0, sum) } ?? sum
        }
        return least ?? .zero
    }

}
