import ClusterTime
import NIOCore
import Platform
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage
import RaftTransport

// Opening and closing of a node's disk and port.

extension NodeHost {
    /// Opens, closes or restores the disk. The node's port and connections are opened and closed with it. Then passes
    /// the result to the node.
    func perform(_ operation: Replica.DiskOperation) {
        let work =
            switch operation {
            case .open(let identity): open(as: identity)
            case .close(let how): close(how)
            case .restore: disk.submit(on: loop) { try $0.unwipe() }
            case .salvage(let random): disk.submit(on: loop) { try $0.salvage(random: random) }
            }
        work.assumeIsolated().whenComplete { [self] result in
            var failure: String?
            if case .failure(let error) = result { failure = sentence(of: error) }
            diskOperationFailure = failure ?? diskOperationFailure
            handle(.diskOperationEnded(failure: failure))
        }
    }

    /// Opens the disk, and then the port.
    private func open(as identity: Identity) -> EventLoopFuture<Void> {
        let endpoint = Endpoint(
            loop: loop, cluster: identity.cluster, node: id, incarnation: identity.incarnation, members: [],
            secret: secret, delegate: self)
        let parts = NIOLoopBound((host: self, endpoint: endpoint), eventLoop: loop)
        let isStandalone = replica.isStandalone
        let opening = disk.submit(on: loop) { disk in
            (try disk.open(identity, mayBeLost: isStandalone), isStandalone ? disk.lastWipedPath : nil)
        }
        return
            opening
            .flatMap { opened, wipedPath in
                parts.value.host.listen(with: parts.value.endpoint).map { port in
                    let (host, endpoint) = parts.value
                    host.wipedDiskPath = wipedPath
                    host.begin(opened.contents, Resources(endpoint: endpoint, opening: opened.opening), port: port)
                }
            }
            .flatMap { parts.value.host.connect() }
            .flatMapError { error in
                let (host, endpoint) = parts.value
                return endpoint.close().and(host.disk.submit(on: host.loop) { try $0.close(.kill) }).map { _ in }
                    .flatMapErrorThrowing { _ in }.flatMapThrowing { throw StartFailure(reason: error) }
            }
    }

    /// Opens the node's port, and returns its number.
    private func listen(with endpoint: Endpoint) -> EventLoopFuture<Int> {
        endpoint.members = Set(peers.keys).union(addresses.keys)
        endpoint.httpAddress = httpAddress
        let parts = NIOLoopBound((host: self, endpoint: endpoint), eventLoop: loop)
        return endpoint.listen(on: address).flatMapError { error in
            let (host, endpoint) = parts.value
            // While the node was down, another process may have taken the port. Any other port will do.
            guard !host.isPortFixed, host.address.port != 0 else { return host.loop.makeFailedFuture(error) }
            return endpoint.listen(on: .loopback(port: 0))
        }
    }

    /// Starts the node after its disk was read and its port opened.
    private func begin(_ opened: OpenedDisk, _ resources: Resources, port: Int) {
        address.port = port
        disk.writesSnapshots.isOn = true
        resources.endpoint.replaceIncarnation(by: opened.identity.incarnation)
        self.resources = resources
        handle(.opened(opened, port: port))
        watchFiles()
    }

    /// Connects to all peers, and has them connect to this node. Completes when all attempts have ended. After that,
    /// messages reach all peers that run.
    private func connect() -> EventLoopFuture<Void> {
        guard let endpoint = resources?.endpoint else { return loop.makeSucceededVoidFuture() }
        var attempts = addresses.filter { $0.key != id }.map { endpoint.setPeer($0.key, at: $0.value) }
        for (_, peer) in peers {
            let since = endpoint.listeningSince
            attempts.append(
                peer.flatSubmit { [id, address] in $0.setAddress(id, isAt: address, since: since) }.hop(to: loop))
        }
        return EventLoopFuture.andAllComplete(attempts, on: loop)
    }

    private func sentence(of error: any Error) -> String {
        guard let error = error as? StartFailure else { return "\(id): \(error)" }
        if let reason = (error.reason as? IOError)?.systemReason {
            return "\(id) can't listen on \(address): \(reason). Choose another port"
        }
        return "\(id) can't start: \(error.reason)"
    }

    /// Sets the address of a peer, and connects to it. Completes when that attempt has ended.
    ///
    /// - Parameter since: When the peer began to listen, if it has just started.
    @discardableResult
    func setAddress(_ peer: NodeID, isAt address: Address, since: NIODeadline? = nil) -> EventLoopFuture<Void> {
        addresses[peer] = address
        return resources?.endpoint.setPeer(peer, at: address, since: since) ?? loop.makeSucceededVoidFuture()
    }

    /// Leaves the disk as a crash of this kind does, and closes the sockets.
    private func close(_ how: CrashKind) -> EventLoopFuture<Void> {
        let left = resources
        resources = nil
        _ = disk.perform(.close, isObserved: false, on: loop)
        disk.writesSnapshots.isOn = false
        if how == .power { disk.cutPower() }
        let portClosed = left?.endpoint.close() ?? loop.makeSucceededVoidFuture()
        let diskClosed = disk.submit(on: loop) { try $0.close(how) }
        return portClosed.and(diskClosed).map { _ in }
    }

    /// Closes the node's port and connections, whatever the state of its disk.
    package func closePort() -> EventLoopFuture<Void> { resources?.endpoint.close() ?? loop.makeSucceededVoidFuture() }

    /// Completes when the disk's thread has done all earlier work, and this event loop has the results.
    package func drainDisk() -> EventLoopFuture<Void> { disk.submit(on: loop) { _ in } }
}

// Operations on a node from outside.

extension NodeHost {
    /// Completes when all earlier orders have taken effect.
    package func whenSettled() -> EventLoopFuture<Void> {
        if replica.isSettled { return loop.makeSucceededVoidFuture() }
        let promise = loop.makePromise(of: Void.self)
        waiting.append(promise)
        return promise.futureResult
    }

    /// Writes the initial contents of the node's disk.
    package func prepare(_ boot: Boot) {
        let box = NIOLoopBound(self, eventLoop: loop)
        disk.submit(on: loop) { [identity = replica.identity] in try $0.prepare(identity, boot.write) }.whenFailure {
            error in
            box.value.change { $0.emit(.failed(reason: "\(boot.node): \(error)")) }
            box.value.endTurn()
        }
    }

    /// Resets the node for a new cluster.
    package func begin(anew identity: Identity, _ clock: ClusterClock) {
        change { $0.begin(anew: identity) }
        adopt(clock)
    }

    /// Sets the other nodes of the cluster, after one was added or removed.
    package func setPeers(_ peers: [NodeID: HostReference]) {
        self.peers = peers
        addresses = addresses.filter { peers[$0.key] != nil }
        resources?.endpoint.members = Set(peers.keys)
    }

    /// Drops the references to other hosts and to clients, which would keep each other alive after the cluster's end.
    package func leaveCluster() {
        peers = [:]
        listener = nil
        onCrash = nil
        dropChannels()
    }

    /// Sends this node's address to another node.
    package func sendAddress(to peer: HostReference) {
        guard replica.isRunning else { return }
        peer.execute { [id, address] in $0.setAddress(id, isAt: address) }
    }
}

/// The reason why a node couldn't start.
private struct StartFailure: Error {
    let reason: any Error
}

extension IOError {
    /// The system's message for this error.
    fileprivate var systemReason: String { SystemError(number: errnoCode).description }
}
