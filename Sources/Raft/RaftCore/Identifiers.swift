/// The number of a node, shown as `n1`, `n2`, ….
///
/// The range is small, so that a set of nodes fits into one machine word (``NodeSet``).
public struct NodeID: RawRepresentable, Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    public static let range: ClosedRange<UInt8> = 1...63

    /// The number, within ``range``.
    public let rawValue: UInt8

    /// Checks a number from an untrusted source. Returns `nil` if it is outside ``range``.
    public init?(rawValue: UInt8) {
        guard NodeID.range.contains(rawValue) else { return nil }
        self.rawValue = rawValue
    }

    /// Creates an ID from a number that is known to be valid. An invalid one is a programming error.
    @inlinable
    public init(_ number: Int) {
        precondition(number >= 1 && number <= 63, "a node's number is 1 to 63, not \(number)")
        self.rawValue = UInt8(truncatingIfNeeded: number)
    }

    @inlinable
    public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }

    /// `n3`.
    public var description: String { "n\(rawValue)" }
}

extension NodeID: ExpressibleByIntegerLiteral {
    @inlinable
    public init(integerLiteral number: Int) { self.init(number) }
}

/// A term: Raft's logical clock, numbered with consecutive integers (paper §5.1). Term 0 precedes the first election.
public struct Term: RawRepresentable, Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    public static let zero = Term(0)

    public let rawValue: UInt64

    @inlinable
    public init(rawValue: UInt64) { self.rawValue = rawValue }

    @inlinable
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }

    /// The next term, which a candidate starts.
    @inlinable
    public var next: Term { Term(rawValue + 1) }

    @inlinable
    public static func < (left: Term, right: Term) -> Bool { left.rawValue < right.rawValue }

    /// `7`.
    public var description: String { "\(rawValue)" }
}

/// The index of a log entry. The first entry has index 1; an empty log ends at index 0 (paper Figure 2).
public struct LogIndex: RawRepresentable, Hashable, Comparable, Strideable, Sendable, Codable, CustomStringConvertible {
    /// The index before the first entry.
    public static let zero = LogIndex(0)

    public let rawValue: UInt64

    @inlinable
    public init(rawValue: UInt64) { self.rawValue = rawValue }

    @inlinable
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }

    @inlinable
    public var next: LogIndex { LogIndex(rawValue + 1) }

    /// The index before this one; ``zero`` for ``zero`` itself.
    @inlinable
    public var previous: LogIndex { LogIndex(rawValue == 0 ? 0 : rawValue - 1) }

    @inlinable
    public static func < (left: LogIndex, right: LogIndex) -> Bool { left.rawValue < right.rawValue }

    @inlinable
    public func distance(to other: LogIndex) -> Int { Int(Int64(bitPattern: other.rawValue &- rawValue)) }

    @inlinable
    public func advanced(by count: Int) -> LogIndex { LogIndex(rawValue &+ UInt64(bitPattern: Int64(count))) }

    /// `42`.
    public var description: String { "\(rawValue)" }
}

/// The incarnation of a node's disk. It increases whenever the disk is replaced: the node has then forgotten its
/// earlier votes and acknowledgements (``Rule/rememberIdentity``).
public struct Incarnation: RawRepresentable, Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    public static let first = Incarnation(1)
    /// No particular disk, such as a new member's before its first message.
    public static let unknown = Incarnation(0)

    /// The number, from 1.
    public let rawValue: UInt32

    @inlinable
    public init(rawValue: UInt32) { self.rawValue = rawValue }

    @inlinable
    public init(_ rawValue: UInt32) { self.rawValue = rawValue }

    public var next: Incarnation { Incarnation(rawValue + 1) }

    @inlinable
    public static func < (left: Incarnation, right: Incarnation) -> Bool { left.rawValue < right.rawValue }

    /// `2`.
    public var description: String { "\(rawValue)" }
}

/// The index and term of an entry. The log whose last entry has the later position is more up-to-date: the later term
/// wins, and within one term the higher index (paper §5.4.1).
public struct LogPosition: Hashable, Comparable, Sendable, Codable, CustomStringConvertible {
    /// The position before the first entry.
    public static let zero = LogPosition(term: .zero, index: .zero)

    public var term: Term
    public var index: LogIndex

    @inlinable
    public init(term: Term, index: LogIndex) {
        self.term = term
        self.index = index
    }

    /// Compares by term, then by index.
    @inlinable
    public static func < (left: LogPosition, right: LogPosition) -> Bool {
        left.term != right.term ? left.term < right.term : left.index < right.index
    }

    /// `12 (term 7)`.
    public var description: String { "\(index) (term \(term))" }

    /// Returns true if a candidate whose log ends here may get the vote of a node whose log ends at `other` (paper §5.4.1).
    @inlinable
    package func isAtLeastAsUpToDate(as other: LogPosition) -> Bool { self >= other }
}
