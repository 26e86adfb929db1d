import OutsideView
import RaftCore
import RaftEvents

/// Connects a test's own words about its failure to the messages: the servers, the index and the command that it names.
struct FailureMessage {
    /// True if the test complains about an index.
    let isAboutIndices: Bool
    let isAboutSnapshots: Bool
    /// The server that has applied an entry out of order.
    let disordered: NodeID?
    private let servers: [Int]
    private let size: Int
    /// The index at which servers have applied something wrong.
    private let index: LogIndex?
    /// The entries that each server has sent or acknowledged at ``index``, in this order.
    private var versions: [NodeID: [(entry: ObservedEntry, at: Instant)]] = [:]
    /// The command on which the servers didn't agree.
    private let command: String?
    private var fate: Fate?
    /// True if an entry's content isn't known, so that it can be the command.
    private var hasUnreadEntries = false

    /// The last entry with the command, and what became of it.
    private struct Fate {
        var position: LogPosition
        var leader: NodeID
        var at: Instant
        var holders: Set<NodeID> = []
        var committedAt: Instant?
        /// The followers that have accepted a message in which it was committed.
        var informed: Set<NodeID> = []
        /// The term of another entry that a later leader has sent in its place.
        var replacement: Term?
    }

    private static let versionsMax = 4

    init(_ reasons: [String], nodes: Int) {
        let reasons = reasons.filter { !$0.hasPrefix("panic") }
        func mentions(_ parts: String...) -> [String] {
            reasons.filter { reason in parts.contains { reason.firstRange(of: $0) != nil } }
        }
        size = nodes
        isAboutIndices = !mentions("index", "not an int").isEmpty
        servers = Set(reasons.flatMap { FailureMessage.numbers(after: ["server"], in: $0) }).filter { $0 < nodes }
            .sorted()
        isAboutSnapshots = !mentions("snapshot", "Snapshot").isEmpty
        disordered = mentions("out of order").isEmpty ? nil : servers.first.map { NodeID($0 + 1) }
        index = mentions("apply", "committed values").flatMap {
            FailureMessage.numbers(after: ["index", "order"], in: $0)
        }
        .first.map { LogIndex(UInt64($0)) }
        command = mentions("failed to reach agreement").flatMap { FailureMessage.numbers(after: ["one"], in: $0) }.first
            .map(String.init)
    }

    /// Returns the numbers that follow one of these words, as in `server=2` and `one(102)`.
    private static func numbers(after names: [String], in reason: String) -> [Int] {
        let words = reason.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "-" }
        return zip(words, words.dropFirst()).compactMap { name, number in
            names.contains(String(name)) ? Int(number).flatMap { $0 >= 0 ? $0 : nil } : nil
        }
    }

    mutating func handle(_ message: RecordedMessage, answering request: RecordedMessage?, at now: Instant) {
        if message.isFromLeader, message.isStray != true {
            noteVersion(in: message, on: message.from, at: now)
            if command != nil { follow(message, at: now) }
        }
        guard let request, message.match != nil else { return }
        noteVersion(in: request, on: message.from, at: now)
        guard let fate, fate.replacement == nil, request.term >= fate.position.term, request.end >= fate.position.index
        else {
            return
        }
        self.fate?.holders.insert(message.from)
        if request.commit ?? .zero >= fate.position.index { self.fate?.informed.insert(message.from) }
    }

    private mutating func noteVersion(in message: RecordedMessage, on node: NodeID, at now: Instant) {
        guard let entry = index.flatMap(message.entry), versions[node]?.last?.entry != entry else { return }
        versions[node, default: []].append((entry, now))
    }

    /// Notes what a leader's message says about the command.
    private mutating func follow(_ message: RecordedMessage, at now: Instant) {
        var index = message.previous?.index ?? .zero
        for entry in message.entries ?? [] {
            index = index.next
            hasUnreadEntries = hasUnreadEntries || ["?", "(bytes)"].contains(entry.text)
            let position = LogPosition(term: entry.term, index: index)
            guard position > fate?.position ?? .zero,
                entry.text.split(separator: " ").contains(where: { $0 == command ?? "" })
            else { continue }
            fate = Fate(position: position, leader: message.from, at: now)
        }
        guard let known = fate, message.term >= known.position.term else { return }
        if let entry = message.entry(at: known.position.index) {
            fate?.replacement = entry.term == known.position.term ? nil : entry.term
        }
        if fate?.replacement == nil, message.commit ?? .zero >= known.position.index {
            fate?.committedAt = known.committedAt ?? now
        }
    }

    // MARK: - Sentences

    var serverNames: [String] {
        servers.isEmpty ? [] : ["the test's " + servers.map { "server \($0) is n\($0 + 1)" }.joined(separator: ", ")]
    }

    var entrySentences: [String] { versionLines + [fateSentence].compactMap { $0 } }

    private var versionLines: [String] {
        guard let index else { return [] }
        return ["entry \(index), as each server has sent or acknowledged it:"]
            + (1...size).map { NodeID($0) }.map { node in
                let texts = (versions[node] ?? []).suffix(FailureMessage.versionsMax).map { entry, moment in
                    let text = entry.text.isEmpty ? "an empty command" : String(entry.text.prefix(24))
                    return "\(text) of term \(entry.term) at \(moment.seconds)"
                }
                return "  \(node): \(texts.isEmpty ? "in no message" : texts.joined(separator: ", then "))"
            }
    }

    private var fateSentence: String? {
        guard let command else { return nil }
        guard let fate else { return hasUnreadEntries ? nil : "no leader has sent the command \(command)" }
        let sent =
            "\(fate.leader) sent the command \(command) as entry \(fate.position.index) of term \(fate.position.term) "
            + "at \(fate.at.seconds)"
        let held = "\(fate.holders.isEmpty ? "no follower" : fate.holders.inWords) acknowledged it"
        if let term = fate.replacement { return "\(sent); \(held); an entry of term \(term) has replaced it" }
        guard let moment = fate.committedAt else { return "\(sent); \(held); no leader declared it committed" }
        let informed = fate.informed.isEmpty ? "no follower" : fate.informed.inWords
        let question = fate.informed.isEmpty ? "" : ": do the servers apply it?"
        return
            "\(sent); \(held); it was declared committed at \(moment.seconds), and \(informed) accepted that\(question)"
    }
}

extension RecordedMessage {
    /// Returns the entry that a leader's message has for an index.
    fileprivate func entry(at index: LogIndex) -> ObservedEntry? {
        guard let entries, let previous, index > previous.index, index <= end else { return nil }
        return entries[Int(index.rawValue - previous.index.rawValue) - 1]
    }
}

extension ObservedEntry {
    fileprivate var text: String { if case .text(let text) = content { text } else { "?" } }
}
