import ClusterControl
import DashboardState
import Explanations
import RaftCore
import RaftEvents
import Script

/// The last letters that were typed, with what is needed to revert them if they turn out to begin a command.
struct RecentLetters: Sendable {
    /// The dashboard's state before a letter.
    struct Snapshot: Sendable {
        let clusterNumber: Int
        let faults: Faults
        let leader: NodeID?
        let isUsed: Bool
        let overlays: OverlayStack
        let display: DisplaySettings
        let plan: LecturePlan
        let viewport: Viewport
        @Indirect var past: PastMoment?
        @Indirect var activity: Activity
    }

    private struct Letter: Sendable {
        let letter: Character
        /// `nil` if the letter was typed into a line, or into the help.
        let before: Snapshot?
        var effects: [Effect] = []
    }

    private var letters: [Letter] = []

    var isEmpty: Bool { letters.isEmpty }
    var text: String { String(letters.map { $0.letter }) }

    mutating func add(_ letter: Character, in model: Model) {
        let run = model.run
        let before = Snapshot(
            clusterNumber: model.run.number, faults: run.present.userFaults,
            leader: run.present.leader?.id, isUsed: run.isUsed, overlays: model.overlays, display: model.setup.display,
            plan: model.classroom.plan, viewport: run.viewport, past: run.past, activity: run.activity)
        let isText = model.isAtPrompt || model.overlays.hasHelp
        letters = letters.suffix(1) + [Letter(letter: letter, before: isText ? nil : before)]
    }

    mutating func note(_ effects: [Effect]) { if !isEmpty { letters[letters.count - 1].effects += effects } }

    /// Forgets the last effect, because it has failed.
    mutating func noteRefusal() { if !isEmpty { _ = letters[letters.count - 1].effects.popLast() } }

    /// Returns the last two letters and this one if they begin a command, and the first has acted as a key.
    func command(endingWith letter: Character) -> String? {
        guard letters.count == 2, letters[0].before != nil else { return nil }
        // `F` and `re` search the questions for reads, and don't mean `freeze`.
        if letters[1].before == nil, letters[0].letter == "F", letters[1].letter.isLowercase { return nil }
        let word = text + String(letter)
        return beginsText(word) ? word : nil
    }

    /// Returns true if the last letters and one more begin a command, or in the course's list a word of that list.
    func beginsText(_ word: String) -> Bool {
        // Letters such as `nOD` are keys. A word is in one case, apart from its first letter.
        guard word.dropFirst().allSatisfy({ !$0.isUppercase }) || word == word.uppercased() else { return false }
        if Vocabulary.beginsCommand(word.lowercased()) { return true }
        guard let before = letters.suffix(word.count - 1).first?.before, before.overlays.hasCourse else { return false }
        return before.plan.hasWord(beginningWith: word)
    }

    /// Reverts what the last letters have done as keys.
    ///
    /// - Returns: The faults before the letters, if these have repaired one. The user may have meant the keys, so such a fault
    ///   returns only when the command is entered.
    func revert(last count: Int, in model: inout Model) -> Faults? {
        guard let before = letters.suffix(count).first?.before else { return nil }
        let done = letters.suffix(count).flatMap { $0.effects }
        model.overlays = before.overlays
        model.setup.display = before.display
        model.classroom.plan = before.plan
        model.run.activeLesson?.start.sequel = nil
        if done.contains(.screen(.audience(.open))) { model.effects.append(.screen(.audience(.close))) }
        let isReplaced = model.run.number != before.clusterNumber
        let isSetAside = model.classroom.suspendedRuns.item(numbered: before.clusterNumber) != nil
        guard isReplaced ? isSetAside : !before.isLeft(by: model.run.activeLesson, after: done) else {
            if let activeLesson = before.activity.activeLesson {
                model.request(.start(ActivityStart(activeLesson.subject, step: activeLesson.namedStep)))
            }
            return nil
        }
        if isSetAside {
            model.viewBeforeLetters = before
            model.request(.bringBack(before.clusterNumber))
        } else {
            before.restoreView(of: &model.run)
        }
        // Later commands went to the cluster that is closed now.
        return revertCommands(among: done.prefix { !isReplaced || $0.command != nil }, to: before, in: &model)
    }

    private func revertCommands(among done: [Effect], to before: Snapshot, in model: inout Model) -> Faults? {
        if let task = before.activity.task {
            model.effects.append(.task(.revert(to: task.revision)))
            return nil
        }
        guard done.contains(where: { $0.command != nil }) else { return nil }
        let hasRepair = done.contains { before.lastingEffects(of: $0) == [.repair] }
        model.effects.append(.revert(before.faults, onlyRepairs: hasRepair))
        var lasting = done.flatMap { before.lastingEffects(of: $0) }
        if model.present.leader?.id != before.leader { lasting.append(.election) }
        let names = IrreversibleEffect.allCases.filter { lasting.contains($0) }.map { $0.rawValue }
        let sentence =
            "letters acted as keys: undone" + (names.isEmpty ? "" : ", except " + names.joined(separator: ", "))
        model.reject(sentence)
        model.run.derived.log.add(sentence, at: model.run.presentNow, weight: .normal)
        return hasRepair ? before.faults : nil
    }
}

/// An effect that no command reverts.
private enum IrreversibleEffect: String, CaseIterable {
    case election = "an election"
    case restart = "a restart"
    case messages = "sent messages"
    case repair = "a repair (until you press Enter)"
}

extension RecentLetters.Snapshot {
    /// Returns true if the letters have made the lesson's script run on.
    fileprivate func isLeft(by present: ActiveLesson?, after done: [Effect]) -> Bool {
        guard let activeLesson = activity.activeLesson, let present, activeLesson.phase.awaited == nil,
            done.contains(.turnPage)
        else { return false }
        return present.slide == activeLesson.slide || present.slides.count > activeLesson.slides.count
    }

    func restoreView(of run: inout Run) {
        run.viewport = viewport
        run.past = past
        run.isUsed = isUsed || run.isUsed && run.hasData && !activity.isScript
        guard let activeLesson = activity.activeLesson else { return }
        if !run.activity.isScript || activeLesson.phase.hasEnded {
            run.activeLesson = activeLesson
        } else if let present = run.activeLesson, present.slides.count == activeLesson.slides.count {
            _ = run.activeLesson?.turn(by: activeLesson.shown - present.shown)
        } else {
            run.returnToPresent()
        }
    }

    fileprivate func lastingEffects(of effect: Effect) -> [IrreversibleEffect] {
        switch effect.command {
        case .nodes(.timeout, _): return [.election]
        case .nodes(let action, let nodes) where [.kill, .power, .wipe].contains(action):
            guard case .node(let node)? = nodes.first, node != leader else { return [.restart, .election] }
            return faults.downNodes.contains(node) ? [] : [.restart]
        case .undo, .links(.heal, _), .nodes(.revive, _), .nodes(.resume, _): return [.repair]
        case .messages: return [.messages]
        default: return []
        }
    }
}
