/// A set of nodes in one machine word. It allocates no memory, because almost every message needs a count of voters.
///
/// It iterates in ascending order, so that results never depend on hash order.
public struct NodeSet: Hashable, Sendable, Sequence, ExpressibleByArrayLiteral, CustomStringConvertible {
    /// Bit `n` is set if node `n` is in the set.
    @usableFromInline var bits: UInt64

    @inlinable
    init(bits: UInt64) { self.bits = bits }

    @inlinable
    public init() { bits = 0 }

    @inlinable
    public init(_ nodes: some Sequence<NodeID>) {
        self.init()
        for node in nodes { insert(node) }
    }

    public init(arrayLiteral elements: NodeID...) { self.init(elements) }

    @inlinable
    public var count: Int { bits.nonzeroBitCount }

    @inlinable
    public var isEmpty: Bool { bits == 0 }

    @inlinable
    public func contains(_ node: NodeID) -> Bool { bits & (1 << UInt64(node.rawValue)) != 0 }

    @inlinable
    public mutating func insert(_ node: NodeID) { bits |= 1 << UInt64(node.rawValue) }

    @inlinable
    public mutating func remove(_ node: NodeID) { bits &= ~(1 << UInt64(node.rawValue)) }

    @inlinable
    public func union(_ other: NodeSet) -> NodeSet { NodeSet(bits: bits | other.bits) }

    @inlinable
    public func intersection(_ other: NodeSet) -> NodeSet { NodeSet(bits: bits & other.bits) }

    @inlinable
    public func subtracting(_ other: NodeSet) -> NodeSet { NodeSet(bits: bits & ~other.bits) }

    @inlinable
    public func with(_ node: NodeID) -> NodeSet { NodeSet(bits: bits | 1 << UInt64(node.rawValue)) }

    @inlinable
    public func without(_ node: NodeID) -> NodeSet { NodeSet(bits: bits & ~(1 << UInt64(node.rawValue))) }

    @inlinable
    public func makeIterator() -> Iterator { Iterator(bits: bits) }

    /// An iterator in ascending order.
    public struct Iterator: IteratorProtocol {
        @usableFromInline var bits: UInt64

        @inlinable
        init(bits: UInt64) { self.bits = bits }

        @inlinable
        public mutating func next() -> NodeID? {
            guard bits != 0 else { return nil }
            let number = bits.trailingZeroBitCount
            bits &= bits - 1
            return NodeID(number)
        }
    }

    /// `n1,n2,n3`.
    public var description: String { map { $0.description }.joined(separator: ",") }
}
