import ClusterControl
import DashboardState
import Lessons
import RaftEvents

// Asking for another cluster, and choosing the slot of the present one. Nothing changes before the reply, because a
// replacement can fail.

extension Model {
    /// Real nodes keep their threads and files while they are set aside.
    private static let replacedMax = 4

    /// True if the current ``update(_:)`` has asked for another cluster.
    var isReplacing: Bool { effects.contains { $0.successor != nil } }

    /// True outside lessons and tasks, on nodes that run raft-tui's Raft.
    var isFreeUseOfOwnNodes: Bool { run.activity.isFreeUse && present.shows(.algorithm) }

    /// Asks for another cluster. If that deletes data for good, the user is asked first.
    mutating func replaceCluster(by successor: Successor) {
        if deletesData(successor), !isLossAccepted { unconfirmedLoss = successor } else { request(successor) }
    }

    mutating func request(_ successor: Successor) {
        guard !isReplacing else { return }
        do { effects.append(try effect(for: successor)) } catch { reject(error) }
    }

    mutating func bringBack(_ slot: SuspensionSlot) {
        if let suspended = classroom.suspendedRuns[slot] { request(.bringBack(suspended.number)) }
    }

    /// Closes the clusters in a slot.
    mutating func discard(_ slot: SuspensionSlot) {
        for discarded in classroom.suspendedRuns.runs(in: slot).reversed() {
            classroom.suspendedRuns.remove(numbered: discarded.number)
            effects.append(.close(discarded.number))
        }
    }

    // MARK: - Decisions

    /// Returns the effect that leads to this cluster.
    package func effect(for successor: Successor) throws(CommandError) -> Effect {
        if case .start(let start) = successor { try start.check(at: moment) }
        if successor == .phones, setup.display.hasButtons { throw .phonesInBrowser }
        if let interrupted = firstRun(in: detours(endedBy: successor)) {
            var replacement = replacement(by: .bringBack(interrupted.number))
            replacement.sequel = successor
            return .replace(replacement)
        }
        let replacement = replacement(by: successor)
        // If undo couldn't bring the cluster back anyway, it resets itself.
        if case .reset = successor, replacement.suspension == nil { return .perform(.reset) }
        return .replace(replacement)
    }

    /// The effect that ends the latest demonstration or what-if; `nil` without one.
    package var endOfDetour: Effect? {
        firstRun(in: [.questioned, .real]).map { .replace(replacement(by: .bringBack($0.number))) }
    }

    private func firstRun(in slots: [SuspensionSlot]) -> Run? { slots.compactMap { classroom.suspendedRuns[$0] }.first }

    /// Returns the slots whose clusters must return before the successor comes, in that order.
    private func detours(endedBy successor: Successor) -> [SuspensionSlot] {
        switch successor {
        case .start(let start): return start.subject.isDemonstration ? [] : [.questioned, .real]
        // A new size is for the user's own cluster, so that undo brings that one back.
        case .newCluster: return [.questioned, .real, .own]
        case .reset: return run.isWhatIf ? [.real] : []
        case .phones: return [.questioned, .real]
        case .branch: return []
        case .bringBack(let number):
            let slot = classroom.suspendedRuns.item(numbered: number)?.slot
            return slot == .own || slot == .replaced ? [.questioned, .real] : []
        }
    }

    private func replacement(by successor: Successor) -> Replacement {
        var replacement = Replacement(by: successor)
        var slots = classroom.suspendedRuns.items.filter { successor != .bringBack($0.run.number) }.map { $0.slot }
        if let slot = slot(before: successor) {
            let vacates = slot == .replaced && run.traits.hasFixedPlace
            replacement.suspension = Replacement.Suspension(number: run.number, slot: slot, vacates: vacates)
            slots.append(slot)
        }
        replacement.isBesideOwn = slots.contains { $0.isInterrupted }
        replacement.keepsOptions = isFreeUseOfOwnNodes && successor != .phones
        replacement.isForStudent = moment.isForStudent
        // The lesson about phones begins again on them, and any other one ends.
        let onPhones = ActivitySubject.lesson(Lesson.onPhones.name)
        if successor == .phones, run.activeLesson?.subject == onPhones { replacement.start = ActivityStart(onPhones) }
        return replacement
    }

    /// Returns the slot for the present cluster; `nil` if it isn't worth keeping, or can't be kept.
    func slot(before successor: Successor) -> SuspensionSlot? {
        switch successor {
        case .start(let start):
            return start.subject.isDemonstration && !classroom.suspendedRuns.has(.questioned)
                ? .questioned : slotDuringLesson
        case .newCluster: return slotForUndo
        case .reset: return run.activity.isScript ? nil : slotForUndo
        case .branch: return moment.canBranch ? slotDuringTyping : .real
        case .phones, .bringBack: return nil
        }
    }

    private var slotDuringLesson: SuspensionSlot? {
        guard moment.canSetAside else { return nil }
        let isUsed = run.isUsed || setup.isServed || classroom.suspendedRuns.has(.replaced)
        let hasOwnPlace = run.traits.hasFixedPlace && run.ended == nil
        if run.activity.isFreeUse, isUsed || hasOwnPlace { return .own }
        return run.traits.hasFixedPlace ? nil : slotDuringTyping
    }

    /// The last letter may turn out to begin a command.
    private var slotDuringTyping: SuspensionSlot? { keyboard.letters.isEmpty ? nil : .typing }

    /// Undo skips a cluster that was never used.
    private var slotForUndo: SuspensionSlot? {
        guard moment.canSetAside, !run.activity.isTask else { return nil }
        let count = classroom.suspendedRuns.runs(in: .replaced).count
        if count == 0 { return .replaced }
        return run.isUsed && count < Model.replacedMax ? .replaced : nil
    }
}

extension CommandError {
    package static let phonesInBrowser: CommandError = CommandError("phones as nodes need raft-tui in a terminal")
}
