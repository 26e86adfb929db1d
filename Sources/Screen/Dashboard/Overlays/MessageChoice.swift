import Canvas
import ClusterControl
import Moment
import Picture
import RaftCore
import RaftEvents
import Views

/// The choice of a message in a picture that stands still.
final class MessageChoice: Overlay {
    private let number: UInt64

    init(_ number: UInt64) { self.number = number }

    /// Points at the most important message. A running clock is frozen first.
    static func open(in model: inout Model) {
        let moment = model.moment
        if !moment.isStill {
            if let refusal = model.setup.limits[.clock] { return model.reject(refusal) }
            model.perform(.freeze)
        }
        guard let first = moment.choosableMessages.first else {
            let advice = moment.isPast ? "Left and Right move in time" : "Right makes the next step"
            return model.say("no message is on its way" + (moment.activity.isTask ? "" : ": \(advice)"))
        }
        model.setup.display.showsDetails = false
        model.run.show(nil)
        model.overlays.show(MessageChoice(first.sent.number))
    }

    var traits: OverlayTraits { OverlayTraits(passes: .allKeys, chosenMessage: number) }

    func question(at moment: Moment) -> String? {
        let all = moment.choosableMessages
        guard let index = all.firstIndex(where: { $0.sent.number == number }) else {
            return "#\(number) has arrived. * chooses another message."
        }
        let name = moment.run.spokenNames.put(into: moment.clusterState.name(of: all[index].sent.message))
        return "\(name), term \(all[index].sent.message.term) (message \(index + 1) of \(all.count))"
    }

    func actions(at moment: Moment) -> [Action] {
        let own = moment.choosableMessages.first { $0.sent.number == number }.map { actions(on: $0, at: moment) }
        return [
            Action("close", keys: "Esc") { $0.overlays.pop() }.closing(),
            Action("next-message", keys: "*", "Tab", "Down") { self.move(by: 1, in: &$0) }
                .label(.bar, .browser, text: "next"),
            Action("previous-message", keys: "Shift-Tab", "Up") { self.move(by: -1, in: &$0) },
        ] + (own ?? [])
    }

    func click(_ target: MouseTarget?, in model: inout Model) {
        guard case .message(let other) = target else { return model.overlays.pop() }
        other == number ? inspect(in: &model) : model.overlays.replaceTop(by: MessageChoice(other))
    }

    private func actions(on flight: ClusterState.InFlight, at moment: Moment) -> [Action] {
        let message = flight.sent.message
        let link = LinkReference(from: .node(message.from), to: .node(message.to))
        let changes: [(key: String, text: String, command: Command)] = [
            ("x", "drop", .messages(.drop, .numbered(number))),
            ("d", "deliver", .messages(.deliver, .numbered(number))),
            ("D", "duplicate", .messages(.duplicate, .numbered(number))), ("c", "cut its link", .links(.cut, [link])),
        ]
        let refusal = moment.pastRefusal
        let actions = changes.map { key, text, command in
            Action(text, keys: key, needs: command.capability) { model in
                if let refusal { model.reject(refusal) } else { self.order(command, in: &model) }
            }
            .giving { _ in command }
            .label(.bar, .browser, text: refusal == nil ? text : nil)
        }
        return actions + [Action("accept", keys: "Enter", body: inspect).label(.bar, .browser, text: "details")]
    }

    private func order(_ command: Command, in model: inout Model) {
        model.overlays.pop()
        model.order(command)
        model.extendBranch { $0.point.message = number }
        // A command during a lesson would start the clock.
        model.effects.removeAll { $0 == .perform(.thaw) }
    }

    private func move(by step: Int, in model: inout Model) {
        let all = model.moment.choosableMessages.map { $0.sent.number }
        let index = all.firstIndex(of: number)
        guard all.contains(where: { $0 != number }) else { return model.say("no other message is on its way") }
        model.say("")
        model.overlays.replaceTop(by: MessageChoice(all[index.map { ($0 + step + all.count) % all.count } ?? 0]))
    }

    private func inspect(in model: inout Model) {
        let index = model.run.chronicle.timeline.lastIndex { $0.isSending(of: number) }
        model.overlays.open(.message(number, sentAt: index))
    }
}

extension Moment {
    fileprivate var choosableMessages: [ClusterState.InFlight] { clusterState.choosableMessages(at: run.now) }
}
