import RaftCore

/// The last resort after a majority has lost its disks: a stopped survivor becomes the only member of a new cluster,
/// which starts with its log. Raft's guarantees don't extend from the old cluster to the new one.
///
/// The change is one frame of the log, so that a crash leaves the node in one cluster or the other.
package struct Salvage {
    package let identity: Identity
    /// The contents of the survivor's disk.
    package let recovered: Recovered

    /// Reads a node's disk without changing it; `nil` if it isn't a node's disk.
    package init?(reading disk: some Disk) throws(StorageError) {
        guard let identity = try Identity.read(from: disk) else { return nil }
        try identity.checkLogIsThere(on: disk)
        var unchanged = UnchangedDisk(disk)
        var contents = NoContents()
        self.identity = identity
        recovered = try Recovery(from: &unchanged, loading: &contents).recovered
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

    /// Founds the new cluster. Its new founding keeps the other disks of the old cluster out.
    ///
    /// - Parameter random: A random number for the founding's ID.
    /// - Returns: The disk, closed.
    @discardableResult
    package func carryOut<D: Disk>(on disk: D, random: UInt64) throws(StorageError) -> D {
        var (_, log, recovered) = try identity.open(disk)
        var founding = Founding(random: random)
        founding.isBound = true
        let term = recovered.hardState.term.next
        let write = Write(
            number: 1, hardState: HardState(term: term, vote: identity.node), first: recovered.log.lastIndex.next,
            entries: [Entry(term: term, payload: .configuration(newMembers))])
        try log.append([write], founding: founding)
        try log.sync()
        return log.disk
    }
}

/// A disk that ignores all changes, so that recovery only reads it.
private struct UnchangedDisk<Base: Disk>: Disk {
    private let base: Base

    init(_ base: Base) { self.base = base }

    var path: String { base.path }

    func names() throws(StorageError) -> [String] { try base.names() }
    func contents(of name: String) throws(StorageError) -> [UInt8] { try base.contents(of: name) }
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
