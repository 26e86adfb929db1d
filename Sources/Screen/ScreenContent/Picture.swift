import RaftAudit
import RaftCore
import RaftEvents

/// What the audience sees of a cluster at one moment, without cells or pixels. A painter draws it.
///
/// A card and the row of a log contain only what that node knows. Everything else is what an observer knows.
package struct Picture: Sendable {
    /// The nodes in ascending order.
    package let cards: [Card]
    /// The sides of a partition; empty if the network has no separate groups.
    package let sides: [Side]
    /// True if the sides are only planned, and messages still cross the wall.
    package let isPreview: Bool
    /// The nodes around the ring, clockwise. The nodes of a side sit next to each other.
    package let seats: [NodeID]
    /// The links that no wall crosses.
    package let links: [Link]
    /// The messages on their way, and those that were just lost. The most important one is first.
    package let messages: [Message]
    /// False if the cluster doesn't reveal its messages.
    package let showsMessages: Bool
    package let logs: Logs
    package let heldLogs: HeldLogs?
    /// The clients beside the cards, the latest first.
    package let clients: [Client]
    package let headline: Headline
    package let names: NodeNames

    /// What the picture depends on besides the cluster's events.
    package struct Context: Sendable {
        /// The cluster's time.
        package var now: Instant
        /// True if time stands still, so that there is time to read details.
        package var isStill = false
        /// True if the picture must not give away what happens next, because the audience is asked about it.
        package var keepsSecrets = false
        /// True if the student is to compare the logs, so the picture must not mark where they differ.
        package var hidesComparisons: Bool = false
        /// True if a lesson has held timers and links to stage its scene. They are no part of its story.
        package var hidesHolds: Bool = false
        /// The node whose part the student plays.
        package var ownNode: NodeID?
        /// The broken properties so far.
        package var findings: [Finding] = []
        /// The numbers of the latest reads that have returned old values.
        package var staleReads: [UInt64] = []
        /// The timeline index since which removed entries are shown; `nil` to show them for a short time.
        package var removalsSince: Int?
        /// The timeline index at which a typed board was set up. What it did before is unseen.
        package var firstIndex: Int = 0
        /// The first index of a typed board; `nil` for other clusters. A board's entries are all in sight.
        package var boardStart: LogIndex?
        /// The time at which a typed board was set up.
        package var boardOpening: Instant?
        /// The user's names for the nodes.
        package var names: [NodeID: String] = [:]
        /// `nil` if the user isn't expected to start elections.
        package var electionInput: ElectionInput?
        /// The nodes that a planned partition cuts off.
        package var plannedSide: NodeSet?
        /// The number of the message that the user points at.
        package var chosenMessage: UInt64?
        /// The entry that the user has scrolled to.
        package var chosenEntry: LogIndex?
        /// True if a card names its node's vote even after the node has heard from the term's leader.
        package var keepsVotes: Bool = true
        /// True if the moment is an earlier one.
        package var isPast: Bool = false
        /// The news that is fresh at this moment, the latest last.
        package var news: [News] = []
        /// True if only the messages that ``news`` or the headline is about have words.
        package var isFocused: Bool = false
        /// True if the user goes through the events one by one. The messages that were sent last then say all they do.
        package var isStepping: Bool = false
        package var heldLogs: HeldLogs?
        /// The rate of the traffic, in the cluster's time.
        package var callsPerSecond: Int = 0
        /// True if that traffic brings several entries in each second of real time.
        package var isFast: Bool = false

        package init(now: Instant) { self.now = now }
    }

    package init(_ state: ClusterState, _ recent: RecentEvents, _ context: Context) {
        let view = ClusterView(state: state, recent: recent, context: context)
        let groups = state.groups(cuttingOff: context.plannedSide)
        names = view.names
        isPreview = context.plannedSide != nil
        logs = view.logs
        cards = zip(state.nodes, logs.rows).map { node, log in
            var card = view.card(of: node)
            if case .lag(let lag)? = log.remark, !lag.isUsual { card.lag = lag }
            return card
        }
        sides = groups.count > 1 ? groups.map { view.side(of: $0) } : []
        seats = RingOrder.seats(for: groups)
        links = view.links(within: groups)
        headline = Headline(state, recent, context)
        messages = view.messages(in: context.isFocused ? HighlightedMessages(on: context.news, headline.claims) : nil)
        showsMessages = state.shows(.messages)
        clients = view.clients
        heldLogs = logs.isSteady ? nil : context.heldLogs
    }
}

/// The sources of a picture. Each part of the picture is computed in an extension.
struct ClusterView {
    let state: ClusterState
    let recent: RecentEvents
    let context: Picture.Context

    var names: NodeNames { NodeNames(context.names) }

    /// The time between two heartbeats. It is the measure for how long passing things are shown.
    var heartbeat: Interval { state.settings?.heartbeat ?? .milliseconds(50) }

    /// The time without a message after which a node counts as silent. The heartbeats of a user's program aren't known.
    /// Those of usual labs take up to 150 ms.
    var longestPause: Interval { heartbeat * (state.shows(.settings) ? 2 : 7) }

    /// The latest term that has or had a leader.
    var latestLedTerm: Term { recent.latestLedTerm(in: state) }

    /// Returns the members according to a node's log.
    func members(accordingTo node: NodeState) -> Configuration { node.members ?? state.members }

    /// Returns a tally without what the audience is asked about.
    func shown(_ tally: Tally) -> Tally { tally.hidingNeed(context.keepsSecrets) }
}
