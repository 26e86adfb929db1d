import Canvas
import ClusterControl
import DashboardState
import Drawing
import RaftCore
import RaftEvents
import ScreenContent

/// The message that the user has pointed at.
struct MessagePick: Sendable {
    /// `nil` for the one that arrives next.
    var number: UInt64?
    /// The click that has chosen it. Its longer label may be at another place.
    var click: Mouse?

    /// Returns the number of the message that is chosen at the moment on the screen; `nil` if none is on its way.
    func resolved(in run: Run) -> UInt64? {
        let all = run.clusterState.choosableMessages(at: run.now).map { $0.sent.number }
        return all.first { $0 == number } ?? all.first
    }
}

/// The choice of a message in a picture that stands still. It stays open without one, so that `x` can't kill a node
/// instead.
final class MessageChoice: Overlay {
    let traits: OverlayTraits

    init(_ pick: MessagePick = MessagePick()) { traits = OverlayTraits(passes: .allKeys, pick: pick) }

    /// Points at the most important message. A running clock is frozen first.
    static func open(in model: inout Model) {
        model.run.stopPlaying()
        if !model.run.isStill {
            if let refusal = model.run.limits[.clock] { return model.reject(refusal) }
            model.perform(.freeze)
        }
        model.run.show(nil)
        model.overlays.show(MessageChoice())
    }

    /// Opens the page of the chosen message.
    static func inspect(in model: inout Model) {
        guard let number = model.moment.chosenMessage else { return model.say("no message is chosen") }
        let index = model.run.derived.timeline.lastIndex { $0.isSending(of: number) }
        model.overlays.open(.message(number, sentAt: index))
    }

    func question(at moment: Moment) -> String? {
        guard moment.run.isStill else {
            return moment.isPast ? "The past is playing. * stops it." : "The clock runs. * freezes it."
        }
        let all = moment.choosableMessages
        guard let index = all.firstIndex(where: { $0.sent.number == moment.chosenMessage }) else {
            return "No message is on its way." + (moment.activity.isTask ? "" : " Left and Right move in time.")
        }
        let sent = all[index].sent
        let name = moment.run.spokenNames.put(into: moment.clusterState.name(of: sent.message))
        return "#\(sent.number): \(name), term \(sent.message.term) (message \(index + 1) of \(all.count))"
    }

    func actions(at moment: Moment) -> [Action] {
        let isChosen = moment.chosenMessage != nil
        let choosing = [
            Action(.close) { $0.overlays.pop() }.closing(),
            Action(.nextMessage) { MessageChoice.move(by: 1, in: &$0) }
                .label(.bar, .browser, text: isChosen ? "next" : nil),
            Action(.previousMessage) { MessageChoice.move(by: -1, in: &$0) },
            MessageChoice.keepingOpen(.earlier).label(.bar, .browser, text: isChosen ? nil : "back"),
            MessageChoice.keepingOpen(.later).label(.bar, .browser, text: isChosen ? nil : "forward"),
        ]
        let fields = Action(.accept, body: MessageChoice.inspect).label(.bar, .browser, text: isChosen ? "fields" : nil)
        return choosing + [fields] + changes(at: moment)
    }

    func click(_ target: MouseTarget?, in model: inout Model) { model.overlays.pop() }

    private func changes(at moment: Moment) -> [Action] {
        let sent = moment.chosenMessage.flatMap { moment.clusterState.inFlight[$0]?.sent }
        let isPossible = sent != nil && moment.pastRefusal == nil
        let message = MessageReference.numbered(sent?.number ?? 0)
        let links = (sent?.message).map { [LinkReference(from: .node($0.from), to: .node($0.to))] } ?? []
        let changes: [(id: ActionID, text: String, command: Command)] = [
            (.drop, "drop", .messages(.drop, message)), (.deliver, "deliver", .messages(.deliver, message)),
            (.duplicate, "duplicate", .messages(.duplicate, message)), (.cutLink, "cut link", .links(.cut, links)),
        ]
        return changes.map { id, text, command in
            Action(id, needs: command.capability) { model in
                guard sent != nil else { return model.reject("no message is chosen") }
                guard isPossible else { return model.rejectPast() }
                model.overlays.pop()
                model.order(command, about: sent?.number)
            }
            .giving { _ in command }
            .label(.bar, .browser, text: isPossible ? text : nil)
        }
    }

    /// Returns an action of the table, whose notice doesn't cover the name of the chosen message.
    private static func keepingOpen(_ id: ActionID) -> Action {
        Action(id) { model in
            let index = model.run.shownIndex
            model.say("")
            KeyScope.cluster.action(id, at: model.moment)?.attempt(in: &model)
            if model.run.shownIndex != index { model.say("") }
        }
    }

    private static func move(by step: Int, in model: inout Model) {
        model.say("")
        let moment = model.moment
        guard moment.run.isStill else { return open(in: &model) }
        let all = moment.choosableMessages.map { $0.sent.number }
        guard all.count > 1, let index = all.firstIndex(where: { $0 == moment.chosenMessage }) else {
            return model.say(all.isEmpty ? "no message is on its way" : "no other message is on its way")
        }
        model.overlays.replaceTop(by: MessageChoice(MessagePick(number: all[(index + step + all.count) % all.count])))
    }
}

extension Moment {
    fileprivate var choosableMessages: [ClusterState.InFlight] { clusterState.choosableMessages(at: run.now) }
}
