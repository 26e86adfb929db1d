import Basics
import NIOCore

/// Splits what a node prints into lines. Reads no faster than the lines can be handled, so that a node that prints too
/// much has to wait.
final class LineReader: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    enum Line {
        case whole([UInt8])
        /// A line beyond the limit, with its beginning.
        case tooLong([UInt8])
        /// The node prints more lines than are handled. Reported once a second.
        case tooMany
    }

    private let handle: (Line) -> Void
    /// The most lines that are handled in a tenth of a second. The rest is left out.
    private let handledMax: Int
    private var splitter = LineSplitter(bytesMax: LineReader.bytesMax)
    /// The lines since the present tenth of a second has begun.
    private var count = 0
    private var tenth = NIODeadline.now()
    private var lastComplaint: NIODeadline?

    static let bytesMax = 4 << 20
    /// The most lines in a tenth of a second.
    static let linesMax = 1_000
    /// The most lines in a tenth of a second that are shown as the node's words.
    static let wordsMax = 50

    init(handledMax: Int = .max, _ handle: @escaping (Line) -> Void) {
        (self.handledMax, self.handle) = (handledMax, handle)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        splitter.lines(in: ArraySlice(Array(buffer: unwrapInboundIn(data)))).forEach(pass)
        limit(context)
    }

    private func pass(_ line: LineSplitter.Line) {
        count += 1
        guard count <= handledMax else { return }
        switch line {
        case .whole(let bytes): handle(.whole(bytes))
        case .tooLong(let bytes): handle(.tooLong(bytes))
        }
    }

    /// Stops reading for the rest of a tenth of a second in which too many lines have come.
    private func limit(_ context: ChannelHandlerContext) {
        let now = NIODeadline.now()
        let end = tenth + .milliseconds(100)
        guard now < end else { return (tenth, count) = (now, 0) }
        guard count > min(handledMax, LineReader.linesMax) else { return }
        if lastComplaint.map({ now - $0 > .seconds(1) }) ?? true {
            lastComplaint = now
            handle(.tooMany)
        }
        guard count > LineReader.linesMax else { return }
        let channel = context.channel
        channel.setOption(.autoRead, value: false).whenSuccess {
            channel.eventLoop.scheduleTask(deadline: end) { channel.setOption(.autoRead, value: true) }
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        if let line = splitter.finish() { pass(line) }
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }
}
