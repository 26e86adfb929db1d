import Basics
import Canvas
import DashboardState

/// The offer of a new cluster.
final class SizeChoice: Overlay {
    let traits: OverlayTraits = OverlayTraits()
    /// The number of nodes to confirm; `nil` to ask for one.
    private let offered: Int?

    init(offering count: Int?) { offered = count }

    func question(at moment: Moment) -> String? {
        var loss = moment.activity.isScript ? "ends the lesson" : moment.run.hasData ? "deletes all data" : nil
        if moment.run.isWhatIf { loss = "replaces the real nodes, too" }
        guard let offered else { return "How many nodes? A new cluster \(loss ?? "starts")." }
        return "Start \(offered.of("new node", "new nodes"))?" + (loss.map { " That \($0)." } ?? "")
    }

    func actions(at moment: Moment) -> [Action] {
        let choices = offered.map { [("y", "yes", $0)] } ?? [("3", "three nodes", 3), ("5", "five nodes", 5)]
        return [Action(.close) { self.choose(nil, in: &$0) }.closing(as: "cancel")]
            + choices.map { key, text, count in
                Action(.size, "\(count)", keys: [key]) { self.choose(count, in: &$0) }.label(.bar, .browser, text: text)
            }
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        if case .paste = key { return false }
        // The key that has led here may be held.
        if key != .enter, key != .character("#") { choose(offered == nil ? key.digit : nil, in: &model) }
        return true
    }

    private func choose(_ count: Int?, in model: inout Model) {
        model.overlays.pop()
        guard let count, count > 0 else { return model.say("the cluster stays as it is") }
        model.replaceCluster(by: .newCluster(count))
    }
}

extension Model {
    /// Starts a new cluster of this size, after asking if that deletes data. Without a size, asks for one.
    mutating func resize(to count: Int?) {
        if let resizeRefusal = moment.resizeRefusal { return reject(resizeRefusal) }
        guard let count, !run.hasData, !run.activity.isScript, !run.isWhatIf else {
            return overlays.show(SizeChoice(offering: count))
        }
        replaceCluster(by: .newCluster(count))
    }
}
