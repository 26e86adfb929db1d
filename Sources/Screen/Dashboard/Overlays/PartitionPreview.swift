import Canvas
import ClusterControl
import DashboardState
import Drawing
import RaftCore
import RaftEvents
import ScreenContent
import Script

/// The preview of a partition, in which nodes can be moved across the wall.
final class PartitionPreview: Overlay {
    /// The nodes to cut off.
    private let side: NodeSet

    private init(_ side: NodeSet) { self.side = side }

    /// Opens a preview in which the leader is in the minority.
    static func open(in model: inout Model) {
        let state = model.run.clusterState
        if model.moment.pastRefusal != nil, !model.moment.repeatsStepInPast { return model.rejectPast() }
        guard state.nodes.count > 1 else {
            return model.reject(
                with: "a partition needs two nodes: \(model.moment.recipe(for: .threeNodes)) starts three")
        }
        model.overlays.show(PartitionPreview(model.moment.offeredSide))
        // A held key must not apply the partition.
        model.keyboard.unconfirmed = .character("|")
    }

    var traits: OverlayTraits { OverlayTraits(passes: .allKeys, choosesNodes: true, plannedSide: side) }

    func question(at moment: Moment) -> String? {
        if isInForce(at: moment) { return "This partition is in force already. A digit moves a node." }
        let others = NodeSet(moment.clusterState.nodes.map { $0.id }).subtracting(side)
        let sides = moment.run.spokenNames.put(into: "\(side) | \(others)")
        return "Partition \(sides)\(moment.hasCutLink ? " instead of the present cuts" : "")? Press | again."
    }

    private func isInForce(at moment: Moment) -> Bool {
        moment.clusterState.links.values.count { $0.isCut } == 2 * side.count
            * (moment.clusterState.nodes.count - side.count)
            && moment.clusterState.groups == moment.clusterState.groups(cuttingOff: side)
    }

    func actions(at moment: Moment) -> [Action] {
        let moves = moment.clusterState.nodes.map { Int($0.id.rawValue) }.map { number in
            // In a scene, the nodes themselves are buttons.
            Action(.move, "\(number)", shownAs: "\(number)") { self.move(number, in: &$0) }
                .label(.browser, text: moment.needsCells ? "move n\(number)" : nil)
        }
        return [
            Action(.close, body: close).closing(as: "cancel"),
            Action(.accept, keys: ["|", "Enter"], body: apply)
                .label(
                    .bar,
                    text: isInForce(at: moment) ? nil : "apply"
                )
                .button(.browser) { _ in Button("cut the network here", name: "Enter", isPrimary: true) },
            .legend(moment.digitRange, "move a node"),
        ] + moves
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        if let number = key.digit { move(number, in: &model) }
        return key.digit != nil
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        if target == .wall { apply(in: &model) }
        if case .node(let node, _) = target { move(Int(node.rawValue), in: &model) }
    }

    private func close(in model: inout Model) {
        model.dismissNotices()
        model.overlays.pop()
    }

    private func apply(in model: inout Model) {
        close(in: &model)
        model.order(model.run.clusterState.partition(cuttingOff: side))
    }

    private func move(_ number: Int, in model: inout Model) {
        model.dismissNotices()
        let nodes = model.run.clusterState.nodes.map { $0.id }
        guard let node = nodes.first(where: { $0.rawValue == number }) else {
            return model.reject("there is no n\(number)")
        }
        let moved = side.contains(node) ? side.subtracting([node]) : side.union([node])
        guard !moved.isEmpty, moved.count < nodes.count else {
            return model.reject("\(model.run.name(of: node)) is alone on its side: move another node there first")
        }
        model.overlays.replaceTop(by: PartitionPreview(moved))
    }
}
