import NIOCore
import NIOHTTP1

/// A request that brings a snapshot, while the snapshot's message waits on its link. Only the beginning of the request
/// is in memory.
final class HeldSnapshot {
    /// The parts of the request that have come.
    private(set) var parts: [HTTPServerRequestPart]
    private var decoder: StreamDecoder? = StreamDecoder(.message, from: 0, to: 0)

    init(_ head: HTTPRequestHead) { parts = [.head(head)] }

    /// Adds a part. Returns the message once it is complete; the database follows it.
    func add(_ part: HTTPServerRequestPart) -> (message: RaftMessage, bytes: [UInt8])? {
        parts.append(part)
        guard case .body(let bytes) = part, decoder != nil else { return nil }
        decoder?.append(bytes.readableBytesView)
        let frame = decoder?.next()
        guard frame != nil || decoder?.isLost == true else { return nil }
        decoder = nil
        guard case .message(var message, let bytes) = frame else { return (RaftMessage(type: .snapshot), []) }
        // The request has a snapshot, even if its message is unreadable.
        message.type = .snapshot
        return (message, bytes)
    }
}
