import Basics
import ByteCoding
import HashTreeCollections

// The binary format of the state machine in snapshots (paper §7): the store, and the results of each client's recent
// writes. With these, a write that is repeated after a snapshot is still applied only once (thesis §6.3).
//
// The format is a sequence of independent blocks, so that a large store is written and read one block at a time.

extension StateMachine: BlockReadable {
    private static let version: UInt8 = 2
    /// The default size of a block, in bytes.
    package static let blockBytes = 64 << 10

    private enum BlockKind: UInt8 {
        case header = 1
        case store
        case sessions
    }

    /// Passes the encoded state machine to `body`, block by block. Keys and clients are in no particular order, because
    /// sorting a large store would take longer than everything else.
    ///
    /// - Parameter blockBytes: A block ends as soon as it has this size.
    /// - Returns: The state machine's ``digest``.
    package func write<Failure: Error>(
        blockBytes: Int = StateMachine.blockBytes, to body: (Bytes) throws(Failure) -> Void
    ) throws(Failure) -> UInt64 {
        var digest = clock &* PartHash.factor
        var writer = ByteWriter()
        writer.write(case: BlockKind.header)
        writer.write(StateMachine.version)
        writer.writeVarint(clock)
        writer.writeVarint(generationStart)
        try body(writer.bytes)
        writer = ByteWriter(appendingTo: [BlockKind.store.rawValue])
        for (key, value) in store.pairs {
            digest &+= PartHash.of(key, value)
            writer.writeCounted(key)
            writer.writeCounted(value)
            try writer.pass(to: body, from: blockBytes, kind: BlockKind.store.rawValue)
        }
        try writer.pass(to: body, from: 2, kind: BlockKind.store.rawValue)
        writer = ByteWriter(appendingTo: [BlockKind.sessions.rawValue])
        for (client, session) in [sessions, formerSessions].joined() {
            let start = writer.bytes.count
            writer.write(client)
            writer.write(session)
            digest &+= PartHash.of(writer.bytes[start...], seed: ~PartHash.start)
            try writer.pass(to: body, from: blockBytes, kind: BlockKind.sessions.rawValue)
        }
        try writer.pass(to: body, from: 2, kind: BlockKind.sessions.rawValue)
        return digest
    }

    /// Decodes a block of ``write(blockBytes:to:)`` and adds its contents. An empty state machine that has loaded all
    /// blocks equals the one that was written.
    ///
    /// - Throws: ``ByteReadingError`` if `block` is invalid.
    package mutating func load(_ block: Bytes) throws(ByteReadingError) {
        var reader = ByteReader(block)
        switch try reader.readCode("block type") as BlockKind {
        case .header:
            let version = try reader.readByte()
            guard version == StateMachine.version else { throw .unknownVersion(version) }
            clock = try reader.readVarint()
            generationStart = try reader.readVarint()
            guard generationStart <= clock, clock <= 1 << 60 else { throw .invalid("invalid clock") }
        case .store:
            while reader.remaining > 0 {
                _ = store.apply(.set(key: try reader.readBytes(), value: try reader.readBytes()))
            }
        case .sessions:
            while reader.remaining > 0 {
                let client: String = try reader.read()
                let session: ClientSession = try reader.read()
                let isFormer = session.lastUse < generationStart
                if isFormer { formerSessions[client] = session } else { sessions[client] = session }
            }
        }
    }

    /// A 64-bit hash of the contents. It adds the hashes of all keys with their values and of all sessions, so that
    /// their order doesn't matter.
    package var digest: UInt64 { write { _ in } }
}

extension ByteWriter<Bytes> {
    /// If there are at least `count` bytes, passes them to `body` as a block, and starts the next one.
    fileprivate mutating func pass<Failure: Error>(
        to body: (Bytes) throws(Failure) -> Void, from count: Int, kind: UInt8
    ) throws(Failure) {
        guard bytes.count >= count else { return }
        try body(bytes)
        bytes.removeAll(keepingCapacity: true)
        write(kind)
    }
}

extension Operation {
    /// A 64-bit hash of the operation, always above zero.
    package var fingerprint: UInt64 { max(1, PartHash.of(SessionCommand(self).encoded()[...], seed: PartHash.start)) }
}

/// A hash that includes the length of each part, so that moving a boundary between two parts changes the hash.
private enum PartHash {
    static let start = FNV1a.offsetBasis
    static let factor: UInt64 = 0x9e37_79b9_7f4a_7c15

    static func of(_ key: Bytes, _ value: Bytes) -> UInt64 { of(value[...], seed: of(key[...], seed: start)) }

    static func of(_ bytes: ArraySlice<UInt8>, seed: UInt64) -> UInt64 {
        FNV1a.hash(bytes, seed: (seed ^ UInt64(bytes.count)) &* FNV1a.prime)
    }
}

extension ClientSession: ByteCodable {
    func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.writeVarint(lastUse)
        writer.writeVarint(firstIncomplete)
        writer.write(results)
    }

    init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        lastUse = try reader.readVarint()
        firstIncomplete = try reader.readVarint()
        results = try reader.read()
    }
}

extension ClientSession.Result: ByteCodable {
    func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.writeVarint(sequence)
        writer.write(outcome)
    }

    init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        sequence = try reader.readVarint()
        outcome = try reader.read()
    }
}

extension Outcome: ByteCodable {
    private enum Code: UInt8 {
        case done = 1
        case value
        case notFound
        case mismatch
        case mismatchWithoutValue
    }

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        switch self {
        case .done: writer.write(case: Code.done)
        case .value(let value): writer.write(case: Code.value, counted: value)
        case .notFound: writer.write(case: Code.notFound)
        case .mismatch(let value?): writer.write(case: Code.mismatch, counted: value)
        case .mismatch(nil): writer.write(case: Code.mismatchWithoutValue)
        case .sessionExpired, .nameUsed: preconditionFailure("\(self) is the outcome of nothing that was done")
        }
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self =
            switch try reader.readCode("outcome") as Code {
            case .done: .done
            case .value: .value(try reader.readBytes())
            case .notFound: .notFound
            case .mismatch: .mismatch(try reader.readBytes())
            case .mismatchWithoutValue: .mismatch(nil)
            }
    }
}
