import ByteCoding
import NIOCore
import RaftCore

// The binary form of frames.

extension Frame {
    private static let magic: UInt32 = 0x7466_6172  // "raft"
    /// The version of the hello's own format. The versions of the other frames are negotiated.
    static let helloVersion: UInt8 = 7
    /// The version of raft-tui 0.7.0 and 0.8.0. Peers of an earlier one are refused.
    static let earliestVersion: UInt8 = 11
    /// The version that has added the roll call.
    static let latestVersion: UInt8 = 12

    private enum Code: UInt8 {
        case hello = 1
        case welcome
        case refusal
        case message
        case fence
        case handled
        case challenge
        case proof
        case request
        case reply
        case clusterID
        case removal
        case version
        case firstMembers
        case knownLogs
        case addressee
        case rollCall
    }

    /// Returns the frame as it is sent: its length, and then its content.
    func encoded() -> ByteBuffer {
        var buffer = ByteBufferAllocator().buffer(capacity: expectedSize)
        var size = write(into: &buffer)
        if size > buffer.readableBytes {
            // The buffer was too small, which is now known exactly.
            buffer.clear(minimumCapacity: size)
            size = write(into: &buffer)
        }
        buffer.setInteger(UInt32(size - 4), at: 0, endianness: .little)
        return buffer
    }

    /// Writes as much of the frame as `buffer` has room for, with zeros for the length. Returns the size of the whole
    /// frame.
    private func write(into buffer: inout ByteBuffer) -> Int {
        var size = 0
        buffer.writeWithUnsafeMutableBytes(minimumWritableBytes: 0) { memory in
            var writer = ByteWriter(appendingTo: FixedMemory(memory))
            writer.write(UInt32(0))
            write(to: &writer)
            size = writer.bytes.count
            return min(size, memory.count)
        }
        return size
    }

    /// The most bytes that the encoded frame usually has.
    private var expectedSize: Int {
        switch self {
        case .message(_, _, _, let form): 128 + form.weight
        case .request(_, let bytes), .reply(_, let bytes): 32 + bytes.count
        case .hello, .challenge, .proof, .welcome, .refusal, .fence, .handled, .clusterID, .notice, .version,
            .firstMembers, .knownLogs, .addressee:
            128
        }
    }

    private func write(to writer: inout ByteWriter<FixedMemory>) {
        switch self {
        case .hello(let hello):
            writer.write(case: Code.hello)
            writer.write(Frame.magic)
            writer.write(Frame.helloVersion)
            writer.write(hello)
        case .challenge(let nonce, let proof):
            writer.write(case: Code.challenge)
            writer.writeCounted(nonce)
            writer.writeCounted(proof)
        case .proof(let proof): writer.write(case: Code.proof, counted: proof)
        case .welcome(let welcome): writer.write(case: Code.welcome, welcome)
        case .refusal(let reason): writer.write(case: Code.refusal, reason)
        case .message(let frame, let number, let wantsHandled, let form):
            writer.write(case: Code.message, frame)
            writer.write(number)
            writer.write(wantsHandled)
            writer.write(form)
        case .clusterID(let clusterID): writer.write(case: Code.clusterID, clusterID)
        case .notice(.removal(let notice)): writer.write(case: Code.removal, notice)
        case .notice(.rollCall(let call)): writer.write(case: Code.rollCall, call)
        case .version(let version):
            writer.write(case: Code.version)
            writer.write(version)
        case .firstMembers(let members): writer.write(case: Code.firstMembers, members.rawValue)
        case .knownLogs(let stamp):
            writer.write(case: Code.knownLogs, stamp.logs)
            writer.write(stamp.voters)
        case .addressee(let incarnation): writer.write(case: Code.addressee, incarnation)
        case .fence: writer.write(case: Code.fence)
        case .handled(let frame): writer.write(case: Code.handled, frame)
        case .request(let number, let bytes):
            writer.write(case: Code.request, number)
            writer.bytes.append(contentsOf: bytes)
        case .reply(let number, let bytes):
            writer.write(case: Code.reply, number)
            writer.bytes.append(contentsOf: bytes)
        }
    }

    /// Decodes a frame without its length.
    init(_ buffer: ByteBuffer) throws(FrameError) {
        do throws(ByteReadingError) {
            self = try buffer.withUnsafeReadableBytes { bytes throws(ByteReadingError) in
                var reader = ByteReader(bytes[...])
                let frame = try Frame(from: &reader)
                try reader.finish()
                return frame
            }
        } catch {
            throw .unreadable("\(error)")
        }
    }

    private init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        switch try reader.readCode("frame type") as Code {
        case .hello:
            guard try reader.read() == Frame.magic else { throw .invalid("bad magic in hello frame") }
            let version = try reader.readByte()
            guard version == Frame.helloVersion else {
                throw .invalid("unsupported version \(version), run the same version of raft-tui on all nodes")
            }
            self = .hello(try reader.read())
        case .challenge:
            self = .challenge(nonce: try reader.readBytes(), proof: try reader.readBytes())
        case .proof: self = .proof(try reader.readBytes())
        case .welcome: self = .welcome(try reader.read())
        case .refusal: self = .refusal(try reader.read())
        case .message:
            self = .message(
                frame: try reader.read(), number: try reader.read(), wantsHandled: try reader.read(), try reader.read())
        case .clusterID: self = .clusterID(try reader.read())
        case .removal: self = .notice(.removal(try reader.read()))
        case .rollCall: self = .notice(.rollCall(try reader.read()))
        case .version: self = .version(try reader.readByte())
        case .firstMembers: self = .firstMembers(FirstMembers(rawValue: try reader.read()))
        case .knownLogs: self = .knownLogs(KnownLogs.Stamp(try reader.read(), voters: try reader.read()))
        case .addressee: self = .addressee(try reader.read())
        case .fence: self = .fence
        case .handled: self = .handled(frame: try reader.read())
        case .request: self = .request(number: try reader.read(), Array(try reader.read(reader.remaining)))
        case .reply: self = .reply(number: try reader.read(), Array(try reader.read(reader.remaining)))
        }
    }
}

/// Memory of a fixed size. What has no room is only counted.
private struct FixedMemory: ByteOutput {
    private let memory: UnsafeMutableRawBufferPointer
    private(set) var count = 0

    init(_ memory: UnsafeMutableRawBufferPointer) { self.memory = memory }

    mutating func append(_ byte: UInt8) {
        if count < memory.count { memory[count] = byte }
        count += 1
    }

    mutating func append(contentsOf bytes: some Collection<UInt8>) {
        let end = count + bytes.count
        if end <= memory.count { UnsafeMutableRawBufferPointer(rebasing: memory[count..<end]).copyBytes(from: bytes) }
        count = end
    }
}

extension Hello: ByteCodable {
    package func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(cluster)
        writer.write(from)
        writer.write(incarnation)
        writer.write(to)
        writer.write(httpAddress)
        writer.writeCounted(nonce)
        writer.write(life)
        writer.write(UInt64(latestVersion) << 56 | call)
    }

    package init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(
            cluster: try reader.read(), from: try reader.read(), incarnation: try reader.read(), to: try reader.read(),
            httpAddress: try reader.readHTTPAddress(), nonce: try reader.readBytes())
        life = try reader.read()
        let both: UInt64 = try reader.read()
        (latestVersion, call) = (UInt8(both >> 56), both & (1 << 56 - 1))
    }
}

extension Welcome: ByteCodable {
    func write<Output>(to writer: inout ByteWriter<Output>) {
        writer.write(cluster)
        writer.write(node)
        writer.write(httpAddress)
    }

    init<Input>(from reader: inout ByteReader<Input>) throws(ByteReadingError) {
        self.init(cluster: try reader.read(), node: try reader.read(), httpAddress: try reader.readHTTPAddress())
    }
}

extension ByteReader {
    /// Reads a node's HTTP address. It must be valid, because it may be sent to clients in a response header.
    fileprivate mutating func readHTTPAddress() throws(ByteReadingError) -> String {
        let text: String = try read()
        guard text.isEmpty || Address(allowingName: text) != nil else { throw .invalid("invalid address") }
        return text
    }
}
