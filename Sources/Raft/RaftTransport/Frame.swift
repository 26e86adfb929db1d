import ByteCoding
import NIOCore
import RaftCore

/// A unit of data on a connection: four bytes for the length, one for the kind, and the content.
///
/// A connection carries Raft messages and forwarded requests only from the caller (the node that opened it) to the
/// called node. In the other direction it carries only answers: the handshake, confirmations, and replies to forwarded
/// requests.
enum Frame {
    /// The first frame of a connection: the identities of the caller and the called node.
    case hello(Hello)
    /// The answer to a hello if the cluster has a secret: a fresh random number, and the proof that the called node
    /// knows the secret.
    case challenge(nonce: [UInt8], proof: [UInt8])
    /// The answer to a challenge: the proof that the caller knows the secret.
    case proof([UInt8])
    /// The connection is accepted and can be used.
    case welcome(Welcome)
    /// The hello was rejected, for this reason. The connection is closed after this frame.
    case refusal(String)
    /// A message. `frame` counts the connection's message frames from 1. `number` identifies the message in events.
    /// `wantsHandled` asks for ``handled(frame:)``.
    case message(frame: UInt64, number: UInt64, wantsHandled: Bool, MessageForm)
    /// The cluster ID of all following messages on the connection.
    case clusterID(ClusterID)
    case notice(PeerNotice)
    /// The highest version that both nodes speak. It precedes the welcome.
    case version(UInt8)
    /// The first members for all following messages on the connection.
    case firstMembers(FirstMembers)
    /// The known logs for all following messages on the connection.
    case knownLogs(KnownLogs.Stamp)
    /// The addressee of all following messages on the connection.
    case addressee(Incarnation)
    /// Asks for ``handled(frame:)``.
    case fence
    /// All message frames up to this one have been handled.
    case handled(frame: UInt64)
    /// A forwarded client request.
    case request(number: UInt64, [UInt8])
    /// The reply to a forwarded request.
    case reply(number: UInt64, [UInt8])

    /// The maximum size of a frame, in bytes. A larger one is invalid.
    static let sizeMax = 32 << 20
    /// The maximum content of a request or a reply, in bytes: the rest of the frame is its kind and its number.
    static let payloadMax = sizeMax - 9
    /// The maximum size of the frames that a caller may send before it is accepted.
    static let helloSizeMax = 256
}

/// The first frame of a connection.
package struct Hello: Hashable, Sendable {
    package var cluster: UInt64
    /// The node that opens the connection.
    package var from: NodeID
    /// The incarnation of the caller's disk: a number that increases when the disk is replaced.
    package var incarnation: Incarnation
    /// The node that should accept the connection.
    package var to: NodeID
    /// The caller's HTTP address as `host:port`; empty if it has none, or if that has a host name, which may be too long.
    package var httpAddress: String
    /// A fresh random number; empty if the cluster has no secret.
    package var nonce: [UInt8]
    /// A random number that identifies the caller's current run.
    package var life: UInt64 = 0
    /// The number of this connection among those from the same run to the same peer, counted from 1.
    package var call: UInt64 = 0
    /// The highest version that the caller speaks. It is sent in the highest byte of ``call``.
    package var latestVersion: UInt8 = Frame.latestVersion

    package init(
        cluster: UInt64, from: NodeID, incarnation: Incarnation, to: NodeID, httpAddress: String = "",
        nonce: [UInt8] = []
    ) {
        self.cluster = cluster
        self.from = from
        self.incarnation = incarnation
        self.to = to
        self.httpAddress = httpAddress
        self.nonce = nonce
    }
}

/// The answer that accepts a connection.
struct Welcome: Hashable {
    var cluster: UInt64
    var node: NodeID
    /// The node's HTTP address; empty if it has none.
    var httpAddress = ""
}

/// The reason why a connection can't continue.
enum FrameError: Error, Equatable, CustomStringConvertible {
    case oversized(Int)
    case unreadable(String)
    /// The other end speaks HTTP.
    case http

    var description: String {
        switch self {
        case .oversized(let size): "a frame of \(size) bytes (limit \(Frame.sizeMax))"
        case .unreadable(let what): "an invalid frame: \(what)"
        case .http: "HTTP: --peers takes the nodes' --raft addresses, and clients use their --http addresses"
        }
    }
}

/// Splits the byte stream into frames. Rejects a frame above the maximum size as soon as its length has arrived.
final class FrameDecoder: NIOSingleStepByteToMessageDecoder {
    typealias InboundOut = ByteBuffer

    /// The current maximum size of a frame.
    var sizeMax: Int

    /// The first four bytes of an HTTP response, and of the usual requests.
    private static let httpStarts: Set<String> = ["HTTP", "GET ", "HEAD", "PUT ", "POST", "DELE"]

    init(sizeMax: Int) { self.sizeMax = sizeMax }

    func decode(buffer: inout ByteBuffer) throws -> ByteBuffer? {
        guard let size = buffer.getInteger(at: buffer.readerIndex, endianness: .little, as: UInt32.self) else {
            return nil
        }
        guard size >= 1, Int(size) <= sizeMax else {
            let start = buffer.getString(at: buffer.readerIndex, length: 4) ?? ""
            throw FrameDecoder.httpStarts.contains(start) ? FrameError.http : .oversized(Int(size))
        }
        guard buffer.readableBytes >= 4 + Int(size) else { return nil }
        buffer.moveReaderIndex(forwardBy: 4)
        return buffer.readSlice(length: Int(size))
    }

    func decodeLast(buffer: inout ByteBuffer, seenEOF: Bool) throws -> ByteBuffer? {
        try decode(buffer: &buffer)
    }
}
