import RaftCore

/// A part of a small world's state: a node, a message, or the history (``HistoryVariables``). The nodes in it can be renamed.
protocol Part: Sendable {
    associatedtype Identity: Hashable
    /// Returns what identifies the part after the nodes are renamed. Two parts are the same if their identities are
    /// equal.
    func identity(under renaming: NodePermutation) -> Identity
}

/// Stores each distinct part of one kind once, by number, with its fingerprint for each renaming of the nodes. A small
/// world has few distinct nodes and messages; its many states are combinations of them.
struct PartTable<Element: Part>: Sendable where Element.Identity: Sendable {
    private(set) var elements: [Element] = []
    private var fingerprints: ContiguousArray<Fingerprint> = []
    private var numbers: [Element.Identity: UInt32] = [:]
    private let renamings: [NodePermutation]
    private let domain: Int

    /// Creates an empty catalogue. `domain` keeps its fingerprints apart from those of other kinds of parts.
    init(renamings: [NodePermutation], domain: Int) {
        self.renamings = renamings
        self.domain = domain
    }

    subscript(number: UInt32) -> Element { elements[Int(number)] }

    /// Returns the number of `element`, and adds it if it is new.
    mutating func number(of element: Element) -> UInt32 {
        let identity = element.identity(under: renamings[0])
        if let known = numbers[identity] { return known }
        let number = UInt32(elements.count)
        numbers[identity] = number
        elements.append(element)
        for renaming in renamings {
            fingerprints.append(Fingerprint(of: element.identity(under: renaming), domain: domain))
        }
        return number
    }

    /// Returns the fingerprint of part `number` for the renaming with the index `renaming`.
    func fingerprint(of number: UInt32, under renaming: Int) -> Fingerprint {
        fingerprints[Int(number) * renamings.count + renaming]
    }
}

extension Message: Part {
    func identity(under renaming: NodePermutation) -> Message { renamed(by: renaming) }
}
