import Basics
import RaftCore
import RaftEvents

/// Links in a sentence: `the link from n1 to n2`, `the links n1–n2 and n3→n2`, or `4 links`.
package struct LinkWords: Hashable, Sendable, CustomStringConvertible {
    package let description: String
    private let count: Int
    /// The number of links in words.
    private let number: String
    /// The words for a chart: `n1–n2`, `n2's links`, `4 links`.
    let label: String

    /// - Parameter areFurther: True if other links were named before, so that a number means "more".
    init(_ links: Set<ClusterState.LinkID>, in state: ClusterState, areFurther: Bool = false) {
        let senders = NodeSet(links.map { $0.from })
        let receivers = NodeSet(links.map { $0.to })
        let names = links.filter { $0.from < $0.to || !links.contains($0.back) }
            .map { "\($0.from)\(links.contains($0.back) ? "–" : "→")\($0.to)" }.sorted()
        count = names.count
        number = areFurther ? count.of("more link", "more links") : count.of("link", "links")
        let common = senders.first { node in links.allSatisfy { $0.from == node || $0.to == node } }
        let hub = links.count == 2 * (state.nodes.count - 1) ? common : nil
        let many = links.count == state.nodes.count * (state.nodes.count - 1) ? "all links" : number
        label = count == 1 ? names[0] : common.map { "\($0)'s links" } ?? many
        if senders.count == 1 || receivers.count == 1 {
            description = "the \(count.word("link", "links")) from \(senders.inWords) to \(receivers.inWords)"
        } else if count == 1 {
            description = "the link between \(senders.inWords)"
        } else if let hub {
            description = "the links of \(hub)"
        } else {
            description = count == 2 ? "the links \(names[0]) and \(names[1])" : many
        }
    }

    private init(count: Int, number: String) {
        self.count = count
        self.number = number
        label = number
        description = number
    }

    /// The shorter of this and the mere number of links.
    var brief: LinkWords { description == "all links" ? self : LinkWords(count: count, number: number) }

    /// The beginning of a sentence, up to its verb.
    var were: String { "\(subject) \(count.word("was", "were"))" }
    var are: String { "\(subject) \(count.word("is", "are"))" }

    private var subject: String { description.prefix(1).uppercased() + description.dropFirst() }
}

extension ClusterState.LinkID {
    var back: ClusterState.LinkID { ClusterState.LinkID(from: to, to: from) }
}
