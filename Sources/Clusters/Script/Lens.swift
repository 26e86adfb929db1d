import RaftCore

/// A view that takes the picture's place, to show why something has happened.
package enum Lens: Hashable, Sendable {
    /// The time diagram.
    case time
    /// The cluster as this node knows it.
    case view(NodeID)
    /// The checks of this node's latest decision; with `nil`, of any node's.
    case checks(NodeID?)
    /// The nodes that can win, and the fates of the entries.
    case futures

    /// The node that the view is about; `nil` if it is about all.
    package var node: NodeID? {
        switch self {
        case .time, .futures: nil
        case .view(let node): node
        case .checks(let node): node
        }
    }

    /// The word after `display`.
    enum Name: String, CaseIterable {
        case time, diagram, view, checks, futures, picture
    }
}

extension LineParser {
    /// Parses the words after `display`. Returns `nil` for the picture.
    mutating func lens() throws(ScriptError) -> Lens? {
        switch try choice("view") as Lens.Name {
        case .time, .diagram: .time
        case .view: .view(try node())
        case .checks: .checks(next == nil ? nil : try node())
        case .futures: .futures
        case .picture: nil
        }
    }
}

extension Lens: CustomStringConvertible {
    /// The words after `display`.
    package var description: String {
        switch self {
        case .time: "time"
        case .futures: "futures"
        case .view(let node): "view \(node.rawValue)"
        case .checks(let node): "checks" + (node.map { " \($0.rawValue)" } ?? "")
        }
    }
}

extension Script {
    /// The views that steps call up, by the number of the step. A line `display` applies to the next step only.
    package var lenses: [Int: Lens] {
        var lenses: [Int: Lens] = [:]
        var step = 1
        for statement in statements {
            switch statement.kind {
            case .display(let lens): lenses[step] = lens
            case .say, .ask: step += 1
            default: break
            }
        }
        return lenses
    }
}
