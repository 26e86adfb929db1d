import Picture

// Replacing the cluster by another one, setting it aside, and bringing it back.

extension Model {
    /// Starts a new cluster of this size, after asking if that deletes data. Without a size, asks for one.
    mutating func resize(to count: Int?) {
        if let resizeRefusal = setup.resizeRefusal { return reject(resizeRefusal) }
        guard let count, !run.hasData, run.lecture == nil else { return overlays.show(SizeChoice(offering: count)) }
        startCluster(of: count)
    }

    /// Replaces the user's own cluster, even if it is set aside, so that undo brings that one back.
    mutating func startCluster(of count: Int) {
        if moment.hasOwnCluster { effects.append(.bringBack(.own)) }
        effects.append(.newCluster(count))
    }

    /// Continues on a new cluster of ordinary nodes. Like the first one, it slows down when it has a leader.
    mutating func adoptNewCluster(limits: [Capability: String]) {
        replaceNodes(byPhones: false, limits: limits)
        run.isUsed = false
        setup.slowsTo = limits[.clock] == nil ? setup.speed : nil
        let undo = overlays.hasConsole || setup.display.hasButtons ? "undo" : "u u"
        let isWorthIt = classroom.shelves[.replaced].map { $0.run.isUsed || $0.run.hasData } ?? false
        say(isWorthIt ? "a new cluster: until the next write, \(undo) brings the old one back" : "")
    }

    /// Continues on a new cluster. Phones run in real time, because their timeouts are long enough to watch.
    mutating func replaceNodes(byPhones: Bool, limits: [Capability: String]) {
        closeLecture(at: 0)
        let usual = setup.speedWithoutPhones ?? setup.slowsTo ?? setup.speed
        setup.limits = limits
        setup.speedWithoutPhones = byPhones ? usual : nil
        (setup.speed, setup.slowsTo) = (byPhones ? 1 : usual, nil)
        run.restart()
        guard byPhones else { return }
        discard(.replaced)
        say("five seats are open on the audience's page (A): a node without a phone is paused")
    }

    // MARK: - Shelves

    /// Returns the shelf for the cluster while a lesson plays; `nil` if it isn't worth keeping.
    package func shelfDuringLesson(hasFixedPlace: Bool) -> Shelf? {
        guard setup.canSetAside else { return nil }
        let isOwn = run.isUsed || classroom.shelves[.replaced] != nil || hasFixedPlace && run.ended == nil
        if run.lecture == nil, isOwn { return .own }
        return isAfterLetter && !hasFixedPlace ? .typing : nil
    }

    /// True if the last input was a letter, which may turn out to begin a command.
    package var isAfterLetter: Bool { !keyboard.trail.isEmpty }

    /// The shelf for the cluster after a reset or a change of size. An older cluster with data stays there instead.
    package var shelfAfterReplacement: Shelf? {
        setup.canSetAside && classroom.shelves[.replaced]?.run.hasData != true ? .replaced : nil
    }

    mutating func bringBack(from shelf: Shelf) {
        guard let shelved = classroom.shelves.removeValue(forKey: shelf) else { return }
        classroom.clusterNumber = shelved.number
        (classroom.whatIf, classroom.passage) = (nil, nil)
        run = shelved.run
        run.pace = Pace()
        run.console.endAnswer()
        setup.limits = shelved.setup.limits
        (setup.speed, setup.slowsTo) = (shelved.setup.speed, shelved.setup.slowsTo)
        setup.speedWithoutPhones = nil
        keyboard.forgetScreen()
        overlays.closeAllButPrompt()
        say(shelf == .typing || shelf == .questioned ? "" : "your cluster is back" + wayToLesson)
    }

    /// Continues with the cluster of an earlier run.
    mutating func resume(with console: ConsoleLog, after ended: EndedLesson?) {
        (run.console, run.ended) = (console, ended)
        guard run.lecture == nil else { return }
        run.isUsed = true
        let notice = run.notice
        defer { if notice.isTrouble { run.notice = notice } }
        // The clock would otherwise slow down only for a leader.
        if !present.hasMajority, let slower = setup.slowsTo { order(.speed(slower)) }
        say("your cluster is back; for Raft, its nodes have restarted" + wayToLesson)
    }

    private var wayToLesson: String {
        (setup.display.hasButtons ? nil : moment.continuation).map { "; n: \($0.title)" } ?? ""
    }

    mutating func discard(_ shelf: Shelf) {
        if classroom.shelves.removeValue(forKey: shelf) != nil { effects.append(.discard(shelf)) }
    }
}
