import NIOCore
import RaftCore

/// The messages of one member to another, as they pass through the response to a request for a stream.
///
/// The proxy doesn't forward the sender's frames, but writes its own. etcd's short frames omit what both ends count, so
/// that a receiver that missed one would panic.
final class MessageStream {
    /// The direction and framing of a stream. There is at most one stream for each.
    struct Key: Hashable {
        var route: PeerRoute
        var framing: StreamFraming
    }

    let key: Key
    private let connection: PeerConnection
    private var decoder: StreamDecoder
    /// The frames that wait for the next ``flush()``.
    private var frames = ByteBuffer()

    /// - Parameters:
    ///   - connection: The connection that the receiver opened.
    ///   - sender: The sender's member id.
    ///   - receiver: The receiver's member id.
    init(_ key: Key, on connection: PeerConnection, sender: UInt64, receiver: UInt64) {
        self.key = key
        self.connection = connection
        decoder = StreamDecoder(key.framing, from: sender, to: receiver)
    }

    /// Reads what the sender wrote, and puts its messages on their link.
    func read(_ bytes: ByteBuffer, for proxies: PeerProxies) {
        decoder.append(bytes.readableBytesView)
        while let frame = decoder.next() {
            if case .message(let message, let bytes) = frame { proxies.receive(message, bytes, on: key.route) }
        }
        // The receiver then opens a new stream, which begins with a whole message.
        if decoder.isLost { connection.close() }
    }

    /// False while the receiver reads more slowly than messages come, or not at all.
    var isWritable: Bool { connection.isWritable }

    func write(_ message: [UInt8]) { frames.writeBytes(key.framing.frame(message)) }

    /// Writes a heartbeat. Without one for five seconds, the receiver closes the stream.
    func writeHeartbeat() { if isWritable { frames.writeBytes(key.framing.heartbeat) } }

    func flush() {
        guard frames.readableBytes > 0 else { return }
        connection.write(frames)
        connection.flush()
        frames = ByteBuffer()
    }
}
