import ClusterTime
import NIOCore
import Platform
import RaftCore

/// Observes each member from outside: reads its write-ahead log, requests its status up to five times a second, and
/// follows the changes of its store.
///
/// It runs on the proxies' event loop, so that all observations have one order.
final class MemberWatchers {
    let pulse: Pulse
    private let loop: any EventLoop
    private let client: EtcdClient
    private let directory: String
    private let inbox: SightingInbox
    private var watched: [NodeID: Watched] = [:]
    /// Notes that will soon be put into the inbox, in order.
    private var gathered: [(note: Note, at: Instant)] = []
    private var timer: RepeatedTask?
    private var rounds = 0
    private var lives = 0

    private enum Note {
        case seen(Sighting)
        /// A member's log may have new entries. It is read when the notes are put into the inbox, so that entries keep
        /// their order.
        case log(of: NodeID)
    }

    private struct Watched {
        let member: MemberPlan
        var log: WriteAheadLogReader
        /// Whether a status request is open. A member that has seen no leader yet doesn't answer.
        var isRequestOpen = false
        /// The last round in which the member counts as busy, because it has sent or received more than heartbeats. A
        /// busy member is asked for its status in every round.
        var busyUntil = 0
        /// The last revision of the member's store that is known here; `nil` if existing keys must be read first.
        var revision: UInt64?
        /// The maximum number of existing keys to read. Halved after a failure, because long values may have made the
        /// response too large.
        var firstKeys = 64
        /// Changes whenever the member's process starts or ends, so that late responses are ignored.
        var life: Int
    }

    /// The time between two rounds of status requests.
    private static let pause = TimeAmount.milliseconds(200)
    /// A quiet member is asked only in every fifth round, because a request costs a fraction of a millisecond on both
    /// sides.
    private static let quietRounds = 5
    /// How long notes are gathered before they are processed. A client's write takes less time, so the processing
    /// doesn't delay it.
    private static let gatheringTime = TimeAmount.milliseconds(5)

    init(loop: any EventLoop, client: EtcdClient, directory: String, pulse: Pulse, inbox: SightingInbox) {
        (self.loop, self.client, self.directory, self.pulse, self.inbox) = (loop, client, directory, pulse, inbox)
        let watchers = NIOLoopBound(self, eventLoop: loop)
        timer = loop.scheduleRepeatedTask(initialDelay: .zero, delay: MemberWatchers.pause) { _ in
            watchers.value.beginRound()
        }
    }

    private var now: Instant { pulse.clock.now }

    /// Starts a member's process, after reading its existing log.
    ///
    /// - Parameter isJoining: Whether the member joins a cluster whose store may have data already.
    func start(
        _ member: MemberPlan, arguments: [String], log path: String, isJoining: Bool = false
    ) throws(EtcdFailure) {
        let node = member.node
        if watched[node] == nil {
            let reader = WriteAheadLogReader(directory: "\(directory)/\(node)/member/wal")
            watched[node] = Watched(member: member, log: reader, life: 0)
        }
        settle()
        var isNew = !isJoining && watched[node]?.life == 0
        while let log = newLog(of: node) {
            put(log)
            isNew = false
        }
        let exit = try pulse.processes.start(node, arguments: arguments, log: path)
        beginLife(of: node)
        watched[node]?.isRequestOpen = false
        // A new store has revision 1.
        watched[node]?.revision = isNew ? 1 : nil
        pulse.noteStart(of: node)
        put(.started(node, port: member.clientPort))
        let watchers = NIOLoopBound(self, eventLoop: loop)
        exit.whenSuccess { watchers.value.end(node, $0) }
        watchStore(of: node)
    }

    /// Makes responses to earlier requests invalid, because the member's process starts or ends. No number is used
    /// twice, even if the member is forgotten in between.
    private func beginLife(of node: NodeID) {
        lives += 1
        watched[node]?.life = lives
    }

    private func end(_ node: NodeID, _ exit: MemberExit) {
        gather(.log(of: node))
        beginLife(of: node)
        pulse.noteEnd(of: node)
        put(.exited(node, exit))
    }

    /// Forgets a member whose data is gone. If it starts again, its new log is read from the start.
    func forget(_ node: NodeID) { watched[node] = nil }

    /// Stops all observations.
    func end() {
        timer?.cancel()
        pulse.end()
        watched = [:]
    }

    // MARK: - Sightings

    /// Handles reports of the proxies.
    func handle(_ reports: [ProxyReport]) {
        for case .sent(let wire, _) in reports where ![.heartbeat, .heartbeatResponse].contains(wire.message.type) {
            for node in [wire.from, wire.to] { watched[node]?.busyUntil = rounds + MemberWatchers.quietRounds }
            // A member writes an entry to its log before it sends a message about it.
            gather(.log(of: wire.from))
        }
        gather(.seen(.messages(reports)))
    }

    /// Adds a note. Notes that are gathered within a few milliseconds are put into the inbox together.
    private func gather(_ note: Note) {
        if gathered.isEmpty {
            let watchers = NIOLoopBound(self, eventLoop: loop)
            loop.scheduleTask(in: MemberWatchers.gatheringTime) { watchers.value.settle() }
        }
        gathered.append((note, now))
    }

    /// Puts a sighting into the inbox at once, after all gathered notes.
    func put(_ sighting: Sighting) {
        gather(.seen(sighting))
        settle()
    }

    /// Puts the gathered notes into the inbox.
    func settle() {
        var (row, read) = ([(Sighting, at: Instant)](), NodeSet())
        for (note, moment) in gathered {
            switch note {
            case .seen(let sighting): row.append((sighting, moment))
            case .log(let node):
                guard !read.contains(node) else { continue }
                read.insert(node)
                if let log = newLog(of: node) { row.append((log, moment)) }
            }
        }
        gathered.removeAll(keepingCapacity: true)
        if !row.isEmpty { inbox.put(contentsOf: row) }
    }

    /// Returns the new records of a member's log; `nil` if there are none.
    private func newLog(of node: NodeID) -> Sighting? {
        guard let records = watched[node]?.log.read(), !records.isEmpty else { return nil }
        return .log(node, records)
    }

    // MARK: - Status

    /// Begins a round: requests the status of the running members, and reads their logs.
    func beginRound() {
        guard pulse.isAwake else { return }
        rounds += 1
        for (node, watched) in watched where pulse.processes.isRunning(node) {
            gather(.log(of: node))
            let isDue = rounds <= watched.busyUntil || rounds % MemberWatchers.quietRounds == 0
            if isDue, !watched.isRequestOpen { requestStatus(of: node, watched) }
        }
    }

    private func requestStatus(of node: NodeID, _ asked: Watched) {
        watched[node]?.isRequestOpen = true
        let (watchers, requestedAt) = (NIOLoopBound(self, eventLoop: loop), now)
        client.status(of: asked.member.address).whenComplete { result in
            let own = watchers.value
            guard own.watched[node]?.life == asked.life else { return }
            own.watched[node]?.isRequestOpen = false
            guard case .success(let status) = result else { return }
            own.gather(.seen(.status(node, status, requestedAt: requestedAt)))
        }
    }

    // MARK: - Stores

    /// Follows the changes of a member's store until its process ends. Existing keys are read first.
    private func watchStore(of node: NodeID) {
        guard let asked = watched[node], pulse.processes.isRunning(node) else { return }
        if let revision = asked.revision { return watchStore(of: node, from: revision + 1, asked) }
        let watchers = NIOLoopBound(self, eventLoop: loop)
        client.contents(of: asked.member.address, limit: asked.firstKeys).whenComplete { result in
            let own = watchers.value
            guard own.watched[node]?.life == asked.life else { return }
            guard case .success(let answer) = result else {
                own.watched[node]?.firstKeys = max(1, asked.firstKeys / 2)
                return own.watchStoreAgain(node, asked.life)
            }
            let keys = answer.kvs ?? []
            let count = Int(clamping: answer.count?.value ?? 0)
            let storeCount = count > keys.count ? count : nil
            own.put(keys.map { StoreChange(key: $0.key, value: $0.value, storeCount: storeCount) }, of: node)
            own.watched[node]?.revision = answer.header?.revision ?? 0
            own.watchStore(of: node)
        }
    }

    private func watchStore(of node: NodeID, from revision: UInt64, _ asked: Watched) {
        let watchers = NIOLoopBound(self, eventLoop: loop)
        client.changes(from: revision, of: asked.member.address).whenSuccess { changes in
            let own = watchers.value
            guard own.watched[node]?.life == asked.life else { return }
            // If the watch has returned nothing, its history may be too long or compacted. Read the store instead.
            own.watched[node]?.revision = changes.last?.revision
            own.put(changes, of: node)
            own.watchStoreAgain(node, asked.life)
        }
    }

    private func watchStoreAgain(_ node: NodeID, _ life: Int) {
        let watchers = NIOLoopBound(self, eventLoop: loop)
        loop.scheduleTask(in: MemberWatchers.pause) {
            if watchers.value.watched[node]?.life == life { watchers.value.watchStore(of: node) }
        }
    }

    private func put(_ changes: [StoreChange], of node: NodeID) {
        if !changes.isEmpty { gather(.seen(.store(node, changes))) }
    }
}
