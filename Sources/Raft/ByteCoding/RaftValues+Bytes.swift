import RaftCore

// The binary form of Raft's values.

/// Terms, indices and rounds.
extension ByteCodable where Self: RawRepresentable<UInt64> {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) { writer.writeVarint(rawValue) }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let number = try reader.readVarint()
        guard number <= NumberBound.max, let value = Self(rawValue: number) else {
            throw .invalid("invalid term or index")
        }
        self = value
    }
}

extension Term: ByteCodable {}
extension LogIndex: ByteCodable {}
extension ReadRound: ByteCodable {}

extension NodeID: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) { writer.write(rawValue) }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        guard let node = NodeID(rawValue: try reader.readByte()) else { throw .invalid("invalid node number") }
        self = node
    }
}

extension Incarnation: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) { writer.write(rawValue) }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) { self.init(try reader.read()) }
}

extension LogPosition: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(term)
        writer.write(index)
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(term: try reader.read(), index: try reader.read())
    }
}

extension HardState: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(term)
        writer.write(vote?.rawValue ?? 0)
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let term: Term = try reader.read()
        let vote = try reader.readByte()
        let node = NodeID(rawValue: vote)
        guard node != nil || vote == 0 else { throw .invalid("invalid vote (node \(vote))") }
        self.init(term: term, vote: node)
    }
}

extension NodeSet: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(UInt8(count))
        for node in self { writer.write(node) }
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init()
        for _ in 0..<(try reader.readByte()) { insert(try reader.read()) }
    }
}

extension Configuration.Member: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(id)
        writer.write(incarnation)
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(id: try reader.read(), incarnation: try reader.read())
    }
}

extension Configuration: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(members)
        writer.write(voters)
        writer.write(outgoing)
        writer.write(target)
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let members: [Member] = try reader.read()
        let configuration = Configuration(
            checking: members, voters: try reader.read(), outgoing: try reader.read(),
            target: try reader.read())
        guard !members.isEmpty, let configuration else { throw .invalid("invalid member list") }
        self = configuration
    }
}

extension SnapshotMetadata: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(last)
        writer.write(configuration)
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(last: try reader.read(), configuration: try reader.read())
    }
}

extension Entry: ByteCodable {
    @usableFromInline
    enum Code: UInt8 {
        case noop = 0
        case command
        case configuration
    }

    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(term)
        switch payload {
        case .noop: writer.write(case: Code.noop)
        case .command(let bytes): writer.write(case: Code.command, counted: bytes)
        case .configuration(let configuration): writer.write(case: Code.configuration, configuration)
        }
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let term: Term = try reader.read()
        let payload: Payload =
            switch try reader.readCode("entry type") as Code {
            case .noop: .noop
            case .command: .command(try reader.readBytes())
            case .configuration: .configuration(try reader.read())
            }
        self.init(term: term, payload: payload)
    }
}

extension Write: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.writeVarint(number)
        writer.writeOptional(hardState)
        writer.writeOptional(snapshot)
        writer.writeOptional(base)
        writer.write(first)
        writer.write(entries)
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(
            number: try reader.readVarint(), hardState: try reader.readOptional(), snapshot: try reader.readOptional(),
            base: try reader.readOptional(), first: try reader.read(), entries: try reader.read())
    }
}

extension MemoryStorage: ByteCodable {
    @inlinable
    public func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(hardState)
        writer.writeOptional(snapshot?.metadata)
        writer.writeCounted(snapshot?.bytes ?? [])
        writer.write(log.base)
        writer.write(log.entries(from: log.firstIndex))
    }

    @inlinable
    public init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let hardState: HardState = try reader.read()
        let (metadata, bytes): (SnapshotMetadata?, [UInt8]) = (try reader.readOptional(), try reader.readBytes())
        let base: LogPosition = try reader.read()
        self.init(
            hardState: hardState, snapshot: metadata.map { Snapshot(metadata: $0, bytes: bytes) },
            log: Log(try reader.read(), after: base))
    }
}

extension ClusterID: ByteCodable {
    package func write<Output>(to writer: inout ByteWriter<Output>) { writer.write(rawValue) }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(rawValue: try reader.read())
    }
}

extension RemovalNotice: ByteCodable {
    package func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(index)
        writer.write(clusterID)
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(index: try reader.read(), clusterID: try reader.read())
    }
}

extension RollCall: ByteCodable {
    private enum Code: UInt8 {
        case unused = 1
        case spare
        case used
    }

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(from)
        writer.write(firstMembers)
        switch disk {
        case .unused(let pledge):
            writer.write(case: Code.unused, pledge.ticket)
            writer.write(pledge.proposal)
            writer.write(pledge.mark)
        case .spare: writer.write(case: Code.spare)
        case .used(let voters): writer.write(case: Code.used, voters)
        }
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let from: NodeID = try reader.read()
        let firstMembers: NodeSet = try reader.read()
        let disk: Disk =
            switch try reader.readCode("state of a disk") as Code {
            case .unused:
                .unused(Pledge(ticket: try reader.read(), proposal: try reader.read(), mark: try reader.read()))
            case .spare: .spare
            case .used: .used(voters: try reader.read())
            }
        self.init(from: from, firstMembers: firstMembers, disk: disk)
    }
}

extension KnownLogs: ByteCodable {
    package func write<Output>(to writer: inout ByteWriter<Output>) { writer.write(owners) }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        let owners: [Configuration.Member] = try reader.read()
        // A node that has lost its log needs a higher incarnation.
        guard owners.allSatisfy({ $0.incarnation.rawValue < .max }) else { throw .invalid("invalid incarnation") }
        self.init(owners)
    }
}
