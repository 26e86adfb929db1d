import Basics
import Canvas
import DashboardState
import RaftEvents
import TextColumns

// The bytes of a message on the wire.

extension MessagePages {
    /// Returns a hex dump of a message's frame: the offset, the bytes and the letters of each row.
    func frameLines(of sent: MessageSent, columns: Int) -> [Page.Line] {
        if !sent.foreignBytes.isEmpty {
            let heading = "The message on the wire, \(sent.foreignBytes.count) bytes of protobuf"
            return listing(of: sent.foreignBytes.map(Optional.some), below: heading, columns: columns)
        }
        // A trace doesn't contain the bytes of messages.
        guard let message = sent.original, let bytes = moment.setup.frameBytes?(message, sent.number) else { return [] }
        let heading = "The frame on the wire, \(bytes.count) bytes; the connection fills in \(unknownByte)"
        return listing(of: bytes, below: heading, columns: columns)
    }

    private var unknownByte: String { symbols.isASCII ? "--" : "··" }

    private func listing(of bytes: [UInt8?], below heading: String, columns: Int) -> [Page.Line] {
        let width = columns >= Self.listingColumns ? 16 : 8
        let rows = stride(from: 0, to: bytes.count, by: width).prefix(Self.listingRows)
        let lines = rows.map { start in
            let row = bytes[start..<min(start + width, bytes.count)]
            let listed = row.map { $0.map { Self.hex(Int($0), digits: 2) } ?? unknownByte }.joined(separator: " ")
            return Page.Line([
                (Self.hex(start, digits: 4) + "  ", .faint), (listed.padded(to: width * 3 + 1, gap: 1), .plain),
                (row.map(Self.letter).joined(), .faint),
            ])
        }
        let rest = bytes.count - min(bytes.count, Self.listingRows * width)
        let more = rest > 0 ? [Page.Line("\(symbols.ellipsis) \(rest.of("more byte", "more bytes"))", .faint)] : []
        return [.heading(heading)] + lines + more
    }

    /// The minimum width for 16 bytes in a row.
    private static let listingColumns = 72
    private static let listingRows = 16

    private static func hex(_ number: Int, digits: Int) -> String {
        String(number, radix: 16).rightAligned(in: digits, filler: "0")
    }

    private static func letter(_ byte: UInt8?) -> String {
        guard let byte, (0x20..<0x7f).contains(byte) else { return "." }
        return String(Unicode.Scalar(byte))
    }
}
