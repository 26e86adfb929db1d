import ClusterControl
import ClusterTime
import HTTP
import KeyValue
import NIOCore
import Platform
import RaftCore
import RaftEvents

// Commands for a running cluster. Those that change something need `--write`, and must be entered twice.

extension RunningEtcd {
    package func refusal(of capability: Capability) -> CommandError? {
        switch capability {
        case .calls: nil
        case .setIfAbsent: .onlyOwnNodes
        case .load, .members, .maintenance: options.canWrite ? nil : RunningEtcd.readOnly
        case .clock, .steps: CommandError("a running cluster can't be stopped or slowed down")
        case .goingBack: CommandError("a running cluster can't go back")
        case .reset, .preparedDisks, .armedCommands, .faults, .powerCuts, .diskFaults, .snapshots, .timers,
            .firstTimers, .timeouts, .messages, .rules, .options, .chaos:
            CommandError("this can't be done to a running cluster: raft-tui etcd starts one to try things on")
        }
    }

    private static let readOnly = CommandError("read-only: restart with --write")
    /// The time within which a command must be entered again.
    private static let confirmationMax = Interval.seconds(60)

    @discardableResult
    package func perform(
        _ command: Command, by owner: Owner, given clusterState: ClusterState
    ) throws(CommandError) -> UInt64? {
        if let refusal = refusal(of: command.capability) { throw refusal }
        switch command {
        case .client(let client):
            guard !client.isRetry else {
                throw CommandError("etcd doesn't recognize repeated writes: a retry would be a new write")
            }
            var via: NodeID?
            if let reference = client.via { via = try node(reference) }
            if !client.request.isRead { try confirm(command) }
            var shown = client
            shown.request = self.shown(client.request)
            note(.client(shown))
            return startCall(client, via: via)
        case .load(let load):
            if load != nil { try confirm(command) }
            note(command)
            setLoad(load)
        default:
            let work = try work(of: command)
            try confirm(command)
            note(command)
            follow(work(), command)
        }
        return nil
    }

    private func note(_ command: Command) {
        observer.advance(to: clock.now)
        observer.emit(.command(CommandDone(command)))
    }

    /// Throws an error that asks the user to enter the command again, unless this is the second time.
    private func confirm(_ command: Command) throws(CommandError) {
        guard options.canWrite else { throw RunningEtcd.readOnly }
        let before = unconfirmed
        unconfirmed = nil
        if let before, before.command == command, clock.now < before.at + RunningEtcd.confirmationMax { return }
        unconfirmed = (command, clock.now)
        let names = subjects(of: command).compactMap { roster.members[$0]?.name }
        var scope = names.isEmpty ? "" : " (\(names.joined(separator: ", ")))"
        // The keys aren't deleted at the end of the load, because some may have existed before.
        if case .load = command { scope = " (it writes keys that begin with load-, and they stay)" }
        throw CommandError("this changes a running cluster\(scope): enter the same line again to confirm")
    }

    /// Returns the members that a command is about. Their names are shown, because users don't know their numbers.
    private func subjects(of command: Command) -> [NodeID] {
        let references: [NodeReference] =
            switch command {
            case .transfer(let target), .defragment(let target): [target]
            case .members(let added, let removed): added.map { .node($0) } + removed
            default: []
            }
        return references.compactMap { try? node($0) }
    }

    // MARK: - Work

    private typealias Work = () -> EventLoopFuture<Void>

    /// Returns a function that carries out a command. Throws an error if the command isn't possible, so that the user
    /// isn't asked to confirm it.
    private func work(of command: Command) throws(CommandError) -> Work {
        let client = client
        switch command {
        case .transfer(let reference):
            let (leader, target) = (try address(of: [try node(.leader)]), try id(of: try node(reference)))
            return { client.transferLeadership(to: target, at: leader) }
        case .members(let added, let removed): return try change(adding: added, removing: removed)
        case .compact(let revision):
            let address = try address(of: candidates)
            return { RunningEtcd.compact(to: revision, at: address, client) }
        case .defragment(let reference):
            let address = try address(of: [try node(reference)])
            // A large database takes minutes.
            let patient = EtcdClient(client.transport, timeout: .minutes(10))
            return { patient.ask(GatewayCall(path: "maintenance/defragment", body: "{}"), of: address).map { _ in } }
        // `refusal(of:)` has rejected all other commands.
        default: throw RunningEtcd.readOnly
        }
    }

    private func change(adding added: [NodeID], removing removed: [NodeReference]) throws(CommandError) -> Work {
        guard added.count + removed.count == 1 else { throw CommandError("etcd changes one member at a time") }
        let client = client
        if let node = added.first {
            guard let member = roster.members[node] else {
                throw CommandError("a new member is started by hand, as etcdctl member add says: then it appears here")
            }
            guard member.isLearner else { throw CommandError("\(node) is already a voter") }
            let address = try address(of: candidates)
            return { client.promote(member.id, at: address).map { _ in } }
        }
        let node = try node(removed[0])
        let (id, address) = (try id(of: node), try address(of: candidates.filter { $0 != node }))
        return { client.remove(id, at: address).map { _ in } }
    }

    /// Removes the history of all keys before a revision, by default before the current one.
    private static func compact(
        to revision: UInt64?, at address: NodeAddress, _ client: EtcdClient
    ) -> EventLoopFuture<Void> {
        guard let revision else {
            return client.ask(.get([0], .readindex), of: address).flatMap { answer in
                compact(to: answer.header?.revision ?? 0, at: address, client)
            }
        }
        let call = GatewayCall(path: "kv/compaction", body: #"{"revision":"\#(revision)"}"#)
        return client.ask(call, of: address).map { _ in }
    }

    /// Counts `work` as a command in progress until it ends.
    private func follow(_ work: EventLoopFuture<Void>, _ command: Command) {
        openOrders += 1
        let (inbox, clock) = (inbox, clock)
        work.whenComplete { result in
            var failure: String?
            if case .failure(let error) = result { failure = "etcd refuses: \(MemberSearch.reason(of: error))" }
            inbox.put((.done(command, failure: failure), clock.now))
        }
    }

    // MARK: - Members

    private func node(_ reference: NodeReference) throws(CommandError) -> NodeID {
        switch reference {
        case .leader:
            guard let leader = observer.clusterState.leader?.id else { throw .noLeader }
            return leader
        case .node(let node):
            guard roster.members[node] != nil else { throw CommandError("\(node) is not a member") }
            return node
        }
    }

    private func id(of node: NodeID) throws(CommandError) -> UInt64 {
        guard let member = roster.members[node] else { throw CommandError("\(node) is not a member") }
        return member.id
    }

    func addresses(of nodes: [NodeID]) -> [NodeAddress] { nodes.compactMap { roster.members[$0]?.address } }

    private func address(of nodes: [NodeID]) throws(CommandError) -> NodeAddress {
        guard let address = addresses(of: nodes).first else { throw CommandError("no member answers") }
        return address
    }
}
