import Canvas
import DashboardState
import RaftEvents
import ScriptPlayer

/// The question before a lesson or a reset deletes data that no undo brings back.
final class LossQuestion: Overlay {
    let traits: OverlayTraits = OverlayTraits()
    /// The cluster that waits for a yes.
    private let successor: Successor

    init(before successor: Successor) { self.successor = successor }

    func question(at moment: Moment) -> String? {
        "That deletes your cluster's data for good\(moment.setup.isTraced ? ", because of --trace" : ""). Go on?"
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.close, also: ["n"], body: cancel).closing(as: "cancel"),
            Action(.accept, keys: ["y"]) { model in
                model.overlays.pop()
                model.request(self.successor)
            }
            .label(.bar, .browser, text: "yes"),
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        if case .paste = key { return false }
        // The key that has led here may be held.
        if key != .enter { cancel(in: &model) }
        return true
    }

    private func cancel(in model: inout Model) {
        model.overlays.pop()
        model.say("the cluster stays as it is")
    }
}

extension Model {
    /// Asks about the cluster that an input has wanted. The question lies over all that the input has opened.
    mutating func askBeforeLoss() {
        isLossAccepted = false
        if let successor = unconfirmedLoss.take() { overlays.push(LossQuestion(before: successor)) }
    }

    func deletesData(_ successor: Successor) -> Bool {
        guard run.hasData else { return false }
        switch (successor, run.activity) {
        case (.reset, .freeUse): return (run.hasOwnWrite || hasEarlierData) && slot(before: successor) == nil
        case (.start, .freeUse): return run.hasOwnWrite && !moment.canSetAside
        // A typed board isn't set aside.
        case (.start(let start), .script(let shown)) where shown.typed != nil && classroom.plan.origin == nil:
            if case .givenLogs = start.subject { return false }
            return run.hasOwnWrite && !start.subject.isDemonstration
        default: return false
        }
    }

    /// True if the nodes have started with data from a directory.
    private var hasEarlierData: Bool {
        run.derived.transcript.hadDisks && run.derived.transcript.origin.boots.isEmpty
    }
}
