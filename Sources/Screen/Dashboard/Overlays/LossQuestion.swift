import Canvas
import Moment
import RaftEvents
import ScriptPlayer

/// The question before a lesson or a reset deletes data that no undo brings back.
final class LossQuestion: Overlay {
    let traits: OverlayTraits = OverlayTraits()
    /// The effects that wait for a yes.
    private let effects: [Effect]

    init(before effects: [Effect]) { self.effects = effects }

    func question(at moment: Moment) -> String? {
        "That deletes your cluster's data for good\(moment.setup.isTraced ? ", because of --trace" : ""). Go on?"
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action("close", keys: "Esc", "n", body: cancel).closing(as: "cancel"),
            Action("accept", keys: "y") { model in
                model.overlays.pop()
                model.effects += self.effects
                model.isLossAccepted = true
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
    /// Holds back the effects from this index on, and asks first, if one of them deletes data for good.
    mutating func askBeforeLoss(from index: Int) {
        defer { isLossAccepted = false }
        guard !isLossAccepted, let first = effects[index...].firstIndex(where: deletesData) else { return }
        overlays.push(LossQuestion(before: Array(effects[first...])))
        effects.removeSubrange(first...)
    }

    func deletesData(_ effect: Effect) -> Bool {
        guard run.hasData else { return false }
        switch (effect, run.activity) {
        case (.perform(.reset), .freeUse): return (run.hasOwnWrite || hasEarlierData) && slotAfterReplacement == nil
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
        run.chronicle.transcript.hadDisks && run.chronicle.transcript.origin.boots.isEmpty
    }
}
