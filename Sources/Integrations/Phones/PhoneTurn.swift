// The JSON between a phone and its seat. A node's state is text that only phones read.

/// The inputs that a phone has to process.
package struct PhoneTurn: Encodable, Sendable {
    let ticket: Int
    /// `running`, `paused` or `down`.
    let status: String
    /// The state to continue from; `nil` if the phone has it.
    let state: PhoneState?
    let inputs: [String]
}

/// A phone's request for its next turn, with the result of the last one.
package struct TurnResult: Decodable, Sendable {
    struct Changes: Decodable, Sendable {
        var hardState: String
        var memory: String
        /// The number of entries that stay, and those that follow them.
        var keep: Int
        var entries: [String]
        var messages: [String]
    }

    var ticket: Int?
    /// `nil` if the turn had no inputs.
    var changes: Changes?
    /// True if the page is hidden, and wants no further turn.
    var isAway: Bool?

    /// The size of the largest request.
    package static let bytesMax = 512 << 10
}

/// A node's disk and memory.
struct PhoneState: Encodable, Sendable {
    /// Its term and its vote; `nil` on a new disk.
    var hardState: String?
    var entries: [String] = []
    /// `nil` after a crash.
    var memory: String?

    static let entriesMax = 5_000
    private static let (lineBytesMax, memoryBytesMax) = (300, 64 << 10)

    mutating func apply(_ changes: TurnResult.Changes) throws(SeatError) {
        guard (0...entries.count).contains(changes.keep), changes.keep + changes.entries.count <= PhoneState.entriesMax,
            (changes.entries + [changes.hardState]).allSatisfy({ $0.utf8.count <= PhoneState.lineBytesMax }),
            changes.memory.utf8.count <= PhoneState.memoryBytesMax,
            changes.messages.allSatisfy({ $0.utf8.count <= PhoneMessages.bytesMax })
        else { throw .beyondLimits }
        entries.replaceSubrange(changes.keep..., with: changes.entries)
        (hardState, memory) = (changes.hardState, changes.memory)
    }
}

/// Why a phone's request is rejected, as a sentence for its page.
package enum SeatError: String, Error {
    case noSeat = "You have no seat."
    case noneFree = "No seat is free."
    case outdated = "This turn is over."
    case beyondLimits = "This node has broken a limit: the lecturer can wipe it with w."
}
