import Canvas
import DashboardState
import Drawing
import RaftCore
import RaftEvents

/// The choice of one of the selected node's links, by the node at its other end. It ends at any other key, or after a
/// few seconds, so that a later digit selects a node again.
final class LinkChoice: Overlay {
    let traits: OverlayTraits
    /// The number of the node at the other end; `nil` until the user has chosen one.
    private var chosen: Int? { traits.linkChoice?.node }

    init(chosen: Int? = nil, closesAt: Int64? = nil) {
        traits = OverlayTraits(passes: .allKeys, choosesNodes: true, linkChoice: (chosen, closesAt))
    }

    private func others(at moment: Moment) -> [Int] {
        moment.clusterState.nodes.filter { $0.id != moment.selected }.map { Int($0.id.rawValue) }
    }

    func question(at moment: Moment) -> String? {
        if let chosen { return "\(chosen) again: one way only, then the other way, then healed" }
        let numbers = others(at: moment).map { String($0) }.joined(separator: " ")
        return "cut the link from \(moment.run.name(of: moment.selected)) to which node? \(numbers)"
    }

    func actions(at moment: Moment) -> [Action] {
        let links = (chosen.map { [$0] } ?? others(at: moment)).map { number in
            Action(.link, "\(number)", shownAs: "\(number)") { self.change(to: number, in: &$0) }
                .label(.browser, text: "to n\(number)")
        }
        let close = Action(.close, also: ["Enter"]) { $0.overlays.pop() }.closing(as: "done")
        return [close, .legend(chosen.map { "\($0)" } ?? moment.digitRange, chosen == nil ? "cut" : "change the cut")]
            + links
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        guard let number = key.digit, number == chosen ?? number else { return false }
        change(to: number, in: &model)
        return true
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .node(let node, _) = target, chosen == nil || chosen == Int(node.rawValue) else {
            return model.overlays.pop()
        }
        change(to: Int(node.rawValue), in: &model)
    }

    /// Changes a link: from intact to cut, to cut in one direction, to cut in the other, and back to intact.
    private func change(to number: Int, in model: inout Model) {
        let node = model.run.viewport.selected
        guard others(at: model.moment).contains(number) else {
            return model.reject("\(model.run.name(of: node)) has no link to n\(number)")
        }
        guard model.moment.pastRefusal == nil else { return model.rejectPast() }
        model.say("")
        model.overlays.replaceTop(by: LinkChoice(chosen: number))
        let other = NodeID(number)
        let back = LinkReference(from: .node(other), to: .node(node), isBothWays: false)
        let state = model.run.clusterState
        switch (state.link(from: node, to: other).isCut, state.link(from: other, to: node).isCut) {
        case (false, false): model.perform(.links(.cut, [LinkReference(from: .node(node), to: .node(other))]))
        case (true, false):
            let forth = LinkReference(from: .node(node), to: .node(other), isBothWays: false)
            model.perform(all: [.links(.heal, [forth]), .links(.cut, [back])])
        case (_, true): model.perform(.links(.heal, [back]))
        }
    }
}
