// Log compaction and InstallSnapshot (paper §7, thesis §5).
//
// Snapshots are files. This module identifies them by their ``SnapshotImage`` and never holds more than a part of one.
// It requests file operations as ``SnapshotTask``s and receives their results as inputs.

// MARK: - Taking a snapshot

extension Raft {
    /// Compacts the log after this node has written a snapshot. The last `count` entries before the snapshot's end stay
    /// in the log, and more if a follower is still receiving an older snapshot. Without a count, none stay. A snapshot
    /// that is older than the current one changes nothing.
    mutating func compact(to metadata: SnapshotMetadata, keeping count: Int?) {
        guard metadata.last.index > snapshot?.last.index ?? .zero, metadata.last.index <= commitIndex else { return }
        snapshot = metadata
        let before = log.base
        discarded = log.compact(to: compactionIndex(upTo: metadata.last.index, keeping: count))
        configurations.compact(to: metadata.last.index)
        durability.cover(upTo: metadata.last.index)
        if log.base != before { durability.isBaseChanged = true }
        emit(.compacted(Compacted(snapshot: metadata.last, base: log.base)))
        switch role {
        case .leader: maybeCommit()
        case .follower: acknowledgeDurable()
        case .candidate, .preCandidate: break
        }
    }

    /// The last entry to remove from the log, given a snapshot that ends at `last`.
    private func compactionIndex(upTo last: LogIndex, keeping count: Int?) -> LogIndex {
        guard let count else { return last }
        let trailing = log.index(before: last, keeping: count, maxWeight: settings.compaction.trailingBytesMax)
        guard let transfer = oldestTransfer, transfer < trailing else { return trailing }
        // A follower that is receiving an older snapshot needs the entries after that snapshot. Without them, each
        // transfer would end with the need for another one. The limit ensures that a transfer that never ends doesn't
        // keep the log forever.
        let limit = log.index(
            before: last, keeping: Raft.entriesForTransferMax, maxWeight: settings.compaction.transferBytesMax)
        return transfer >= limit ? transfer : trailing
    }

    /// The lowest index that any follower will have reached when the snapshot that it is receiving is installed; `nil`
    /// if no follower is receiving one.
    private var oldestTransfer: LogIndex? {
        guard case .leader(let leadership) = role else { return nil }
        return leadership.peers.lazy.compactMap { peer in
            peer.installing.map { max($0.last.index, peer.match) }
        }.min()
    }

    /// The largest number of entries that stay in the log for a transfer, whatever their weight.
    private static let entriesForTransferMax = 1 << 21

    /// Frees the entries before the last compaction in small batches: all at once would block a node with a long log
    /// for tens of milliseconds.
    mutating func freeDiscardedEntries() {
        guard !discarded.isEmpty else { return }
        discarded.removeLast(min(discarded.count, Raft.freedPerStep))
        if discarded.isEmpty { discarded = [] }
    }

    private static let freedPerStep = 512
}

// MARK: - Snapshot files

extension Raft {
    /// Handles the result of a ``SnapshotTask``.
    mutating func handle(_ result: SnapshotResult) {
        switch result {
        case .opened(let image): handleOpened(image)
        case .read(let part, let follower): send(part, to: follower)
        case .stored(let image, let received): handleStored(image, received)
        case .arrived(let image): handleArrived(image)
        }
    }

    /// Closes the open snapshot if no follower needs it, or if this node is no longer the leader.
    mutating func closeSnapshotIfUnused() {
        guard isSnapshotOpen else { return }
        forgetImageIfUnneeded()
        if case .leader(let leadership) = role, leadership.image != nil || leadership.isImageAwaited { return }
        isSnapshotOpen = false
        output.snapshotTasks.append(.close)
    }
}

// MARK: - The leader's side

/// The progress of sending a snapshot to a follower.
package struct SnapshotTransfer: Hashable, Sendable, Codable {
    /// The last entry that the snapshot includes.
    package var last: LogPosition
    /// The size of the snapshot, in bytes.
    package var size: Int
    /// The number of bytes that the follower is known to have.
    package var received = 0
    /// Whether the next part is being read or in flight.
    var isSent = false
    /// Whether the next part is being read. On a slow disk, this can take longer than the follower's next answer.
    var isBeingRead = false
    /// Whether the follower was asked how much it has, and hasn't answered yet.
    var isProgressRequested = false

    private enum CodingKeys: String, CodingKey {
        case last
        case size
        case received
    }
}

extension Raft {
    /// Whether the follower needs entries that are compacted.
    func needsSnapshot(_ progress: Progress) -> Bool { progress.next.previous < log.base.index }

    /// Starts reading the next part of the snapshot for a follower. The part is sent once it is read. Each follower has
    /// at most one part in flight.
    mutating func sendSnapshot(at index: Int) {
        guard let image = leaderState?.image, image.metadata.last.index >= log.base.index else {
            return openSnapshot()
        }
        guard let progress = progress(at: index) else { return }
        var transfer = progress.installing ?? SnapshotTransfer(last: image.metadata.last, size: image.size)
        if transfer.last != image.metadata.last || transfer.size != image.size {
            transfer = SnapshotTransfer(last: image.metadata.last, size: image.size)
        }
        guard !transfer.isSent, transfer.received < transfer.size else { return }
        (transfer.isSent, transfer.isBeingRead) = (true, true)
        let count = min(transfer.size - transfer.received, settings.limits.bytesPerChunkMax)
        output.snapshotTasks.append(.read(offset: transfer.received, count: count, for: progress.peer))
        leaderState?.peers[index].installing = transfer
        if transfer.received == 0 { emitProgress(at: index) }
    }

    private mutating func openSnapshot() {
        guard leaderState?.isImageAwaited == false else { return }
        leaderState?.isImageAwaited = true
        isSnapshotOpen = true
        output.snapshotTasks.append(.open)
    }

    /// Records that the snapshot is open. The parts that are due are read at the end of the step.
    private mutating func handleOpened(_ image: SnapshotImage) {
        guard isSnapshotOpen, leaderState != nil else { return }
        leaderState?.isImageAwaited = false
        leaderState?.image = image
        // The host reads from the file that was opened last. Parts that were requested before are requested again.
        for index in leaderState?.peers.indices ?? 0..<0 {
            leaderState?.peers[index].installing?.isSent = false
            leaderState?.peers[index].installing?.isBeingRead = false
        }
    }

    /// Sends a part that was read, if the follower still needs it.
    private mutating func send(_ part: SnapshotPart, to follower: NodeID) {
        guard case .leader(let leadership) = role, leadership.image == part.image,
            let index = leadership.index(of: follower), let transfer = leadership.peers[index].installing,
            transfer.last == part.image.metadata.last
        else { return }
        let isDue = transfer.received == part.offset && needsSnapshot(leadership.peers[index])
        leaderState?.peers[index].installing?.isBeingRead = false
        leaderState?.peers[index].installing?.isSent = isDue
        if isDue { send(part, at: index, leadership) }
    }

    private mutating func send(_ part: SnapshotPart, at index: Int, _ leadership: LeaderState) {
        let progress = leadership.peers[index]
        let chunk = SnapshotChunk(
            part, round: leadership.reads.round, lease: requestedLease, acknowledged: progress.acknowledged)
        send(.snapshot(chunk), to: progress.peer, addressee: progress.addressee)
    }

    /// Sends a heartbeat to a follower that is receiving a snapshot, and asks how much has arrived. The answer triggers
    /// the repetition of a lost part.
    mutating func requestSnapshotProgress(_ transfer: SnapshotTransfer, at index: Int) {
        guard let leadership = leaderState, let image = leadership.image else { return }
        send(SnapshotPart(image: image, offset: transfer.received, bytes: []), at: index, leadership)
        leaderState?.peers[index].installing?.isProgressRequested = true
    }

    /// Handles a follower's report of how much it has. The next part is sent only if the report shows progress, or is
    /// the first answer to a question about the current part. Late and duplicate answers therefore cause no messages.
    mutating func handleSnapshotResponse(_ response: SnapshotResponse, from message: Message) {
        guard case .leader(let leadership) = role, let index = leadership.index(of: message.from) else { return }
        followDisk(of: message, at: index)
        if isCounted(message.from, message.incarnation) { leaderState?.recentlyActive.insert(message.from) }
        if var transfer = progress(at: index)?.installing, transfer.last == response.last, !response.isStoring,
            response.received > transfer.received
                || transfer.isProgressRequested && response.asked == transfer.received,
            response.received <= transfer.size
        {
            transfer.received = response.received
            transfer.isSent = transfer.isBeingRead
            transfer.isProgressRequested = false
            leaderState?.peers[index].installing = transfer
            if transfer.received > 0 { emitProgress(at: index) }
        }
        confirmRounds(upTo: response.round, at: index)
    }

    /// Marks the open snapshot as unused if no follower needs it.
    private mutating func forgetImageIfUnneeded() {
        guard case .leader(let leadership) = role, leadership.image != nil else { return }
        if !leadership.peers.contains(where: needsSnapshot) { leaderState?.image = nil }
    }
}

// MARK: - The follower's side

/// A snapshot that a follower is receiving.
package struct IncomingSnapshot: Hashable, Sendable {
    var image: SnapshotImage
    /// The leader that sent the last part.
    package var leader: NodeID
    /// The offset of the last part that was passed to the disk.
    var asked = 0
    /// The number of bytes on disk; `nil` until the disk has reported it, because parts from before a restart may
    /// exist.
    var received: Int?
    /// Whether a part is being stored, or the complete file is being checked.
    var isStoring = false
    /// Whether the snapshot has become useless. It is discarded once its files are no longer in use.
    var isUnwanted = false
}

extension Raft {
    /// Handles a part of the leader's snapshot. If the log already has the entries that the snapshot includes, the
    /// snapshot is useless, and the follower acknowledges them instead (paper §7, Figure 13).
    mutating func handleSnapshot(_ chunk: SnapshotChunk, from message: Message) {
        guard follow(message), !haltIfDiskIsLost(acknowledged: chunk.acknowledged, by: message),
            case .follower(var following) = role
        else { return }
        let isNewRound = chunk.round > following.round
        following.round = max(following.round, chunk.round)
        role = .follower(following)
        reportSkips { $0.isSuperfluous(chunk.metadata) }
        if isSuperfluous(chunk.metadata) {
            let last = chunk.metadata.last.index
            discardIncoming()
            following.verified = max(following.verified, last)
            role = .follower(following)
            advanceCommit(to: last, proven: last)
            return acknowledgeVerified(to: message.from)
        }
        let isStoring = store(chunk.part, from: message.from)
        // A part is answered once it is stored. A message without bytes only asks how much has arrived. It is also a
        // heartbeat, so it is answered at once.
        if !isStoring || chunk.bytes.isEmpty || isNewRound {
            reportSnapshotProgress(of: chunk.part.image, asked: chunk.offset)
        }
    }

    /// Whether the snapshot is useless, because this log has its last entry. If ``Rule/keepMatchingSuffix`` is off,
    /// that entry must also be committed.
    private func isSuperfluous(_ metadata: SnapshotMetadata) -> Bool {
        metadata.last.index <= commitIndex || log.contains(metadata.last) && enforces(.keepMatchingSuffix)
    }

    /// Passes `part` to the disk if it is the next one, or if the disk first has to report or check what it has.
    /// Returns whether the disk now has something to do.
    private mutating func store(_ part: SnapshotPart, from leader: NodeID) -> Bool {
        // The files are in use while a part is being stored, and until an installed snapshot is on disk as the node's
        // own.
        guard incoming?.isStoring != true, durableIndex >= log.base.index else { return false }
        var incoming = incoming ?? IncomingSnapshot(image: part.image, leader: leader)
        if incoming.image != part.image { incoming = IncomingSnapshot(image: part.image, leader: leader) }
        incoming.leader = leader
        let isWhole = incoming.received == part.image.size
        let isNext = incoming.received == part.offset && !part.bytes.isEmpty
        incoming.isStoring = incoming.received == nil || isNext || isWhole
        self.incoming = incoming
        guard incoming.isStoring else { return false }
        self.incoming?.asked = part.offset
        output.snapshotTasks.append(.store(part))
        // Storing the first part of a new file removes the parts of other files.
        mayHaveOldParts = false
        return true
    }

    /// Discards the parts of a snapshot that have arrived, because this log continues without it. Files that are in use
    /// are removed later.
    mutating func discardIncoming() {
        guard incoming != nil || mayHaveOldParts else { return }
        guard incoming?.isStoring != true else {
            incoming?.isUnwanted = true
            return
        }
        incoming = nil
        mayHaveOldParts = false
        output.snapshotTasks.append(.discard)
    }

    /// Records that the disk has finished an operation on `image`. Returns the incoming snapshot; `nil` if it has
    /// become useless or another one has replaced it.
    private mutating func finishStoring(_ image: SnapshotImage) -> IncomingSnapshot? {
        guard incoming?.image == image else { return nil }
        incoming?.isStoring = false
        if incoming?.isUnwanted == true { discardIncoming() }
        return incoming
    }

    private mutating func reportSnapshotProgress(of image: SnapshotImage, asked: Int) {
        guard case .follower(let following) = role, let leader = following.leader else { return }
        let known = incoming?.image == image ? incoming : nil
        let response = SnapshotResponse(
            last: image.metadata.last, received: known?.received ?? 0, asked: asked,
            isStoring: known?.isStoring ?? true, round: following.round)
        sendWhenDurable(.snapshotResponse(response), to: leader)
    }

    /// Handles a stored part: reports it to the leader, which then sends the next one.
    private mutating func handleStored(_ image: SnapshotImage, _ received: Int) {
        guard let incoming = finishStoring(image) else { return }
        let isNews = received > incoming.received ?? 0
        self.incoming?.received = received
        if isNews { emitReceived(incoming, received) }
        // If another node leads by now, it has a different file, and asks how much of that has arrived.
        if leader == incoming.leader { reportSnapshotProgress(of: image, asked: incoming.asked) }
    }

    /// Installs a snapshot that has arrived completely. All entries in it are committed, even if its sender is no
    /// longer the leader.
    private mutating func handleArrived(_ image: SnapshotImage) {
        guard let incoming = finishStoring(image) else { return }
        guard !isSuperfluous(image.metadata) else { return discardIncoming() }
        // A candidate waits until it is a follower again. Then the file is checked again and installed.
        self.incoming?.received = image.size
        guard case .follower = role else { return }
        self.incoming = nil
        emitReceived(incoming, image.size)
        install(image, from: incoming.leader)
    }

    /// Replaces the whole log by a snapshot. The leader receives the acknowledgement once the snapshot is on disk.
    private mutating func install(_ image: SnapshotImage, from leader: NodeID) {
        guard case .follower(var following) = role else { return }
        let last = image.metadata.last
        emit(
            .snapshotInstalled(
                SnapshotInstalled(leader: leader, last: last, discarded: log.last, size: image.size)))
        log = Log(after: last)
        commitIndex = last.index
        configurations = ConfigurationHistory(base: image.metadata.configuration, log: log, after: last.index)
        snapshot = image.metadata
        durability.install(image)
        output.installed = image
        emit(.configured(observedConfiguration()))
        following.verified = last.index
        following.acknowledged = .zero
        role = .follower(following)
    }

    /// Rejects a snapshot from a leader of an earlier term. The response carries the current term, so that the leader
    /// steps down (paper §5.1).
    mutating func rejectEarlierTerm(_ chunk: SnapshotChunk, from leader: NodeID) {
        sendWhenDurable(
            .snapshotResponse(SnapshotResponse(last: chunk.metadata.last, received: 0, round: .zero)), to: leader)
    }

    private mutating func emitReceived(_ incoming: IncomingSnapshot, _ received: Int) {
        let image = incoming.image
        emit(
            .snapshotReceived(
                SnapshotReceived(
                    leader: incoming.leader, last: image.metadata.last, received: received, size: image.size)))
    }
}
