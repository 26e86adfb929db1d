import RaftCore
import RaftEvents

/// Encodes events as lines of a trace, and each entry only once.
///
/// A leader sends hundreds of entries again with each heartbeat to a follower that it can't reach. So a test's messages can
/// have millions of entries, of which a thousand differ.
package struct TraceEncoder {
    private let writer = JSONWriter()
    private let cachesEntries: Bool
    private var cache: [ObservedEntry: [UInt8]] = [:]

    private static let cacheMax = 20_000

    /// - Parameter cachesEntries: True if messages repeat many entries, as those of labs do.
    package init(cachesEntries: Bool) {
        self.cachesEntries = cachesEntries
    }

    package mutating func line(of event: Event) throws -> [UInt8] {
        guard cachesEntries, case .sent(var sent) = event.kind, let entries = sent.message.entries, entries.count > 1
        else {
            return try encoded(event) + "\n".utf8
        }
        var rest = event
        sent.message.entries = nil
        rest.kind = .sent(sent)
        // The entries become the object's last field.
        var line = [UInt8](try encoded(rest).dropLast()) + #","entries":["#.utf8
        if cache.count > TraceEncoder.cacheMax { cache = [:] }
        for entry in entries {
            line += try json(of: entry)
            line.append(UInt8(ascii: ","))
        }
        line.removeLast()
        return line + "]}\n".utf8
    }

    private func encoded(_ value: some Encodable) throws -> [UInt8] {
        writer.bytes.removeAll(keepingCapacity: true)
        try writer.write(value)
        return writer.bytes
    }

    private mutating func json(of entry: ObservedEntry) throws -> [UInt8] {
        if let known = cache[entry] { return known }
        let json = try encoded(entry)
        cache[entry] = json
        return json
    }
}
