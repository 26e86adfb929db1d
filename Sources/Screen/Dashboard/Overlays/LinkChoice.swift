import Canvas
import Moment
import RaftCore
import RaftEvents
import Views

/// The choice of one of the selected node's links, by the node at its other end.
final class LinkChoice: Overlay {
    let traits: OverlayTraits = OverlayTraits(passes: .allKeys, choosesNodes: true)

    private func others(at moment: Moment) -> [Int] {
        moment.clusterState.nodes.filter { $0.id != moment.selected }.map { Int($0.id.rawValue) }
    }

    func question(at moment: Moment) -> String? {
        "cut the link from \(moment.selected) to which node? \(others(at: moment).map { String($0) }.joined(separator: " "))"
    }

    func actions(at moment: Moment) -> [Action] {
        let links = others(at: moment).map { number in
            Action("link \(number)", shownAs: "\(number)") { self.change(to: number, in: &$0) }
                .label(.browser, text: "to n\(number)")
        }
        return [
            Action("close", keys: "Esc", "Enter") { $0.overlays.pop() }.closing(as: "done"),
            .legend(moment.digitRange, "cut; press again for one way only, the other way, or to heal"),
        ] + links
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        if let number = key.digit { change(to: number, in: &model) }
        return key.digit != nil || key == .character("c")
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        if case .node(let node, _) = target { change(to: Int(node.rawValue), in: &model) }
    }

    /// Changes a link: from intact to cut, to cut in one direction, to cut in the other, and back to intact.
    private func change(to number: Int, in model: inout Model) {
        let node = model.run.viewport.selected
        guard others(at: model.moment).contains(number) else {
            return model.reject("\(node) has no link to n\(number)")
        }
        guard model.moment.pastRefusal == nil else { return model.rejectPast() }
        model.say("")
        let other = NodeID(number)
        let back = LinkReference(from: .node(other), to: .node(node), isBothWays: false)
        let state = model.run.clusterState
        switch (state.link(from: node, to: other).isCut, state.link(from: other, to: node).isCut) {
        case (false, false): model.perform(.links(.cut, [LinkReference(from: .node(node), to: .node(other))]))
        case (true, false):
            model.perform(.links(.heal, [LinkReference(from: .node(node), to: .node(other), isBothWays: false)]))
            model.perform(.links(.cut, [back]))
        case (_, true): model.perform(.links(.heal, [back]))
        }
    }
}
