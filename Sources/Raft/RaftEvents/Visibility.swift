/// The facts that can be seen of a cluster. The screen asks for them with ``ClusterState/shows(_:)``.
package struct Visibility: OptionSet, Sendable {
    package let rawValue: UInt16

    package init(rawValue: UInt16) { self.rawValue = rawValue }

    /// The start of the nodes, so that their history is complete.
    package static let start: Visibility = Visibility(rawValue: 1 << 0)
    /// The links and the processes, so that a node that is down differs from one that can't be reached.
    package static let network: Visibility = Visibility(rawValue: 1 << 1)
    /// The messages between the nodes, and so the entries of their logs.
    package static let messages: Visibility = Visibility(rawValue: 1 << 2)
    /// How far each node has stored, committed and applied its log. Without this, logs are only derived from messages.
    package static let disks: Visibility = Visibility(rawValue: 1 << 3)
    /// The keys and values on each node.
    package static let stores: Visibility = Visibility(rawValue: 1 << 4)
    /// The election timers.
    package static let timers: Visibility = Visibility(rawValue: 1 << 5)
    /// Each decision of a node at the moment when it is made, with its reasons, such as a leader's nextIndex.
    package static let decisions: Visibility = Visibility(rawValue: 1 << 6)
    /// The timeouts and options of the nodes, and the rules of Raft that they keep.
    package static let settings: Visibility = Visibility(rawValue: 1 << 7)
    /// The whole algorithm, so that the nodes' next steps can be predicted, and their run can be simulated.
    package static let algorithm: Visibility = Visibility(rawValue: 1 << 8)
    /// Which entries are commands of clients. etcd also writes entries of its own.
    package static let commands: Visibility = Visibility(rawValue: 1 << 9)
    /// Each attempt of a client, with the node that it asks.
    package static let attempts: Visibility = Visibility(rawValue: 1 << 10)

    static let all: Visibility = Visibility(rawValue: .max)
}
