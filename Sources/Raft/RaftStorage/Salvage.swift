import RaftCore

/// The last resort after a majority has lost its disks: a stopped survivor becomes the only member of a new cluster,
/// which starts with its log. Raft's guarantees don't extend from the old cluster to the new one.
///
/// The change is one frame of the log, so that a crash leaves the node in one cluster or the other. A damaged log is cut
/// first, and no node can start from it in between.
package struct Salvage {
    package let identity: Identity
    /// The contents of the survivor's disk.
    package let recovered: Recovered

    /// The first damage in the log; `nil` if it is intact. Everything after it is lost.
    package private(set) var damage: (file: String, offset: Int)?
    private var cut: LogCut?

    /// Reads a node's disk without changing it; `nil` if it isn't a node's disk.
    package init?(reading disk: some Disk) throws(StorageError) {
        if try disk.names().contains(Identity.nameDuringSalvage) {
            identity = try Identity.read(Identity.nameDuringSalvage, from: disk)
        } else {
            guard let found = try Identity.read(from: disk) else { return nil }
            identity = found
        }
        if try Segment.numbers(on: disk).isEmpty { damage = (disk.path + "/" + Segment.name(1), 0) }
        var intact: Recovered?
        // A cut can remove a record that earlier files depend on, and then another one follows.
        while intact == nil {
            var unchanged = UnchangedDisk(disk, cut)
            var contents = NoContents()
            do throws(StorageError) {
                intact = try Recovery(from: &unchanged, loading: &contents, isSalvage: true).recovered
            } catch {
                guard case .damaged(let file, let offset, _) = error,
                    let number = Segment.number(of: String(file.dropFirst(disk.path.count + 1)))
                else { throw error }
                let earlier = try LogCut(before: offset, in: number, on: unchanged)
                guard cut.map(earlier.isBefore) ?? true else { throw error }
                (cut, damage) = (earlier, damage ?? (file, offset))
            }
        }
        recovered = intact ?? Recovered()
    }

    /// The members according to the survivor's log.
    package var members: Configuration {
        for entry in recovered.entries.reversed() {
            if case .configuration(let configuration) = entry.payload { return configuration }
        }
        return recovered.snapshot?.metadata.configuration ?? identity.configuration
    }

    /// The members of the new cluster.
    package var newMembers: Configuration {
        Configuration([Configuration.Member(id: identity.node, incarnation: identity.incarnation)])
    }

    /// Founds the new cluster. Its new cluster ID keeps the other disks of the old cluster out.
    ///
    /// - Parameter random: A random number for the cluster ID.
    /// - Returns: The disk, closed.
    @discardableResult
    package func carryOut<D: Disk>(on disk: D, random: UInt64) throws(StorageError) -> D {
        var disk = disk
        if let cut {
            if try disk.names().contains(Identity.name) {
                try disk.rename(Identity.name, to: Identity.nameDuringSalvage)
            }
            try disk.syncNames()
            try cut.apply(to: &disk)
        }
        var contents = NoContents()
        var (log, recovered) = try WriteAheadLog.open(
            on: disk, segmentBytesMax: WriteAheadLog<D>.segmentBytesMax, format: .marked, loading: &contents,
            isSalvage: true)
        let term = recovered.hardState.term.next
        let write = Write(
            number: 1, hardState: HardState(term: term, vote: identity.node), first: recovered.log.lastIndex.next,
            entries: [Entry(term: term, payload: .configuration(newMembers))])
        try log.append([write], clusterID: ClusterID(random: random))
        try log.sync()
        if try log.disk.names().contains(Identity.nameDuringSalvage) {
            try log.disk.rename(Identity.nameDuringSalvage, to: Identity.name)
            try log.disk.syncNames()
        }
        if identity.loss != nil {
            // The node has promised nothing to the new cluster.
            var cleared = identity
            cleared.loss = nil
            try cleared.write(to: &log.disk)
        }
        return log.disk
    }
}

/// A disk that ignores all changes, so that recovery only reads it. It shows the log as it would be after a cut.
private struct UnchangedDisk<Base: Disk>: Disk {
    private let base: Base
    private let cut: LogCut?

    init(_ base: Base, _ cut: LogCut?) { (self.base, self.cut) = (base, cut) }

    var path: String { base.path }

    func names() throws(StorageError) -> [String] { try base.names().filter { cut?.keeps($0) ?? true } }
    func contents(of name: String) throws(StorageError) -> [UInt8] {
        let contents = try base.contents(of: name)
        return cut?.applied(to: contents, of: name) ?? contents
    }
    func open(_ name: String) throws(StorageError) -> any ReadableFile { try base.open(name) }

    func create(_ name: String) {}
    func write(_ bytes: [UInt8], to name: String, at offset: Int) {}
    func writeZeros(_ range: Range<Int>, to name: String) {}
    func sync(_ name: String) {}
    func syncNames() {}
    func rename(_ name: String, to newName: String) {}
    func remove(_ name: String) {}
    func truncate(_ name: String, to length: Int) {}
}
