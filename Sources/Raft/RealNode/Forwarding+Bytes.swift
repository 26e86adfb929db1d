import ByteCoding
import KeyValue
import RaftCore

// The binary form of forwarded client requests and their replies.

/// A request on its way to the leader.
struct Forwarding {
    /// The cluster ID of the sender's log.
    let clusterID: ClusterID
    let request: ClientRequest.Kind
}

extension Forwarding: ByteCodable {
    func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(clusterID)
        writer.write(request)
    }

    init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(clusterID: try reader.read(), request: try reader.read())
    }
}

extension ClientRequest.Kind: ByteCodable {
    private enum Code: UInt8 {
        case write = 1
        case get
        case keys
    }

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        switch self {
        case .write(let command): writer.write(case: Code.write, command)
        case .read(.get(let key, let mode)):
            writer.write(case: Code.get)
            writer.writeCounted(key)
            writer.write(mode)
        case .read(.keys(_, _, _?)): preconditionFailure("a page is cut by the node that is asked")
        case .read(.keys(let prefix, let mode, nil)):
            writer.write(case: Code.keys)
            writer.writeCounted(prefix)
            writer.write(mode)
        case .read(.write): preconditionFailure("expected a read, got a write")
        }
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        switch try reader.readCode("request type") as Code {
        case .write:
            let command: SessionCommand = try reader.read()
            guard command.isPossible else { throw .invalid("invalid command") }
            self = .write(command)
        case .get: self = .read(.get(key: try reader.readBytes(), try reader.read()))
        case .keys: self = .read(.keys(prefix: try reader.readBytes(), try reader.read()))
        }
    }
}

extension ReadMode: ByteCodable {}

extension Reply {
    /// Returns the reply as bytes. Its number isn't included, because the frame has it.
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.write(result)
        writer.write(isSessionGone)
        writer.write(isFinal)
        return writer.bytes
    }

    /// Decodes the reply to the request with the number `id`.
    ///
    /// - Throws: ``ByteReadingError`` unless `bytes` are exactly one valid reply.
    init(id: RequestID, decoding bytes: [UInt8]) throws(ByteReadingError) {
        var reader = ByteReader(bytes)
        self.init(id: id, result: try reader.read(), isSessionGone: try reader.read(), isFinal: try reader.read())
        try reader.finish()
    }
}

extension ClientResult: ByteCodable {
    private enum Code: UInt8 {
        case ok = 1
        case value
        case keys
        case notFound
        case mismatch
        case mismatchWithoutValue
        case notLeader
        case unknown
        case error
        case refused
    }

    package func write<Output>(to writer: inout ByteWriter<Output>) {
        switch self {
        case .ok: writer.write(case: Code.ok)
        case .value(let value): writer.write(case: Code.value, counted: value)
        case .keys(let keys):
            writer.write(case: Code.keys)
            writer.writeSize(keys.count)
            for key in keys { writer.writeCounted(key) }
        case .notFound: writer.write(case: Code.notFound)
        case .mismatch(let value?): writer.write(case: Code.mismatch, counted: value)
        case .mismatch(nil): writer.write(case: Code.mismatchWithoutValue)
        case .notLeader(let leader):
            writer.write(case: Code.notLeader)
            writer.writeOptional(leader)
        case .unknown: writer.write(case: Code.unknown)
        case .error(let failure): writer.write(case: Code.error, failure.description)
        case .refused(let reason): writer.write(case: Code.refused, reason)
        }
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        switch try reader.readCode("response type") as Code {
        case .ok: self = .ok
        case .value: self = .value(try reader.readBytes())
        case .keys:
            var keys: [Bytes] = []
            for _ in 0..<(try reader.readVarint()) { keys.append(try reader.readBytes()) }
            self = .keys(keys)
        case .notFound: self = .notFound
        case .mismatch: self = .mismatch(try reader.readBytes())
        case .mismatchWithoutValue: self = .mismatch(nil)
        case .notLeader: self = .notLeader(try reader.readOptional())
        case .unknown: self = .unknown
        case .error: self = .error(.other(try reader.read()))
        case .refused: self = .refused(try reader.read())
        }
    }
}

extension ClientResult.Refused: ByteCodable {}
