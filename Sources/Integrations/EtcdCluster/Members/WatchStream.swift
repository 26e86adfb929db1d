import Basics
import HTTP
import NIOCore
import NIOHTTP1

/// The connection of a watch of all keys. Its response has a line of JSON for each group of changes. The connection
/// closes after the first one, and another one is opened a moment later. Each line costs a member a third of a
/// millisecond, but each change in it costs little.
final class WatchStream: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    private let address: NodeAddress
    private let call: GatewayCall
    private let changes: EventLoopPromise<[StoreChange]>
    private var splitter = LineSplitter(bytesMax: WatchStream.lineMax)

    /// The maximum length of a line. The longest one has the changes that a member catches up on.
    private static let lineMax = 64 << 20

    /// - Parameter changes: Succeeds with the first changes, or with none when the watch has ended.
    init(from revision: UInt64, of address: NodeAddress, _ changes: EventLoopPromise<[StoreChange]>) {
        (self.address, self.changes) = (address, changes)
        // A single zero byte is the first key. As an end, it means all keys.
        call = GatewayCall(
            path: "watch",
            body: #"{"create_request":{"key":"AA==","range_end":"AA==","start_revision":"\#(revision)"}}"#)
    }

    func channelActive(context: ChannelHandlerContext) { send(call.httpRequest, to: address, context) }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head: break
        case .body(let bytes): read(bytes.readableBytesView, context)
        case .end: context.close(promise: nil)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    func channelInactive(context: ChannelHandlerContext) {
        changes.succeed([])
        context.fireChannelInactive()
    }

    private func read(_ bytes: ByteBufferView, _ context: ChannelHandlerContext) {
        for line in splitter.lines(in: ArraySlice(bytes)) {
            guard case .whole(let text) = line else { return context.close(promise: nil) }
            let answer = WatchLine(text)
            guard answer.changes.isEmpty, !answer.isLast else {
                changes.succeed(answer.changes)
                return context.close(promise: nil)
            }
        }
    }
}
