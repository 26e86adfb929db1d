import ScriptPlayer

// The user's commands, and the replacement of the cluster by another one.

extension Model {
    /// Carries out a line whose command depends on the cluster's state.
    mutating func order(_ shorthand: Shorthand) {
        if shorthand == .automaticPace { return resumeAutomaticPace() }
        do { order(try shorthand.command(in: run.clusterState, speed: setup.speed)) } catch {
            reject(error.description)
        }
    }

    /// Shows a command with its effect, and carries it out.
    mutating func order(_ command: Command) {
        if case .speed(let rate) = command {
            setup.speed = rate
            setup.slowsTo = nil
        }
        let effect = command.effect(in: run.clusterState)
        let echo = command.description + (effect.map { " \(moment.symbols.arrow) \($0)" } ?? "")
        say(overlays.hasConsole ? effect ?? "accepted" : echo)
        perform(command)
    }

    /// Carries out a command. If the screen shows an earlier moment, a simulated cluster returns to that moment first,
    /// and its later events are discarded. Other clusters reject the command then. A lesson repeats its step. Commands for
    /// the clock's rate act on the present.
    mutating func perform(_ command: Command) {
        guard let past = run.past, !command.isOfClock else { return effects.append(.perform(command)) }
        guard run.lecture == nil else { return tryAtShownStep(command) }
        guard setup.canBranch else { return reject(Run.pastNotice) }
        guard run.chronicle.timeline.startIndex == 0 else {
            return reject("can't branch here: the first events are no longer kept")
        }
        effects.append(
            .branch(after: past.clusterState.sequence, restoring: past.index < run.lectureEnd, then: command))
    }

    /// Carries out `speed auto`.
    private mutating func resumeAutomaticPace() {
        if let paceRefusal = moment.paceRefusal { return reject(paceRefusal) }
        order(.speed(Performance.defaultPace))
        setup.hasAutomaticPace = true
        say("speed auto \(moment.symbols.arrow) the clock slows down while something happens")
    }

    /// Starts a new cluster of this size, after asking if that deletes data. Without a size, asks for one.
    mutating func resize(to count: Int?) {
        if let resizeRefusal = setup.resizeRefusal { return reject(resizeRefusal) }
        guard let count, !moment.hasData, run.lecture == nil else { return overlays.show(SizeChoice(offering: count)) }
        effects.append(.newCluster(count))
    }

    /// Continues on a new cluster of ordinary nodes. Like the first one, it slows down when it has a leader.
    mutating func adoptNewCluster(limits: [Capability: String]) {
        replaceNodes(byPhones: false, limits: limits)
        run.ended?.isClusterUsed = false
        setup.slowsTo = limits[.clock] == nil ? setup.speed : nil
        say("")
    }

    /// Continues on a new cluster. Phones run in real time, because their timeouts are long enough to watch.
    mutating func replaceNodes(byPhones: Bool, limits: [Capability: String]) {
        closeLecture(at: 0)
        let usual = setup.speedWithoutPhones ?? setup.slowsTo ?? setup.speed
        setup.limits = limits
        setup.speedWithoutPhones = byPhones ? usual : nil
        (setup.speed, setup.slowsTo) = (byPhones ? 1 : usual, nil)
        run.restart()
        if byPhones {
            say("five seats are open on the audience's page (A): a node without a phone is paused")
        }
    }
}

extension Command {
    /// Whether the command changes the clock's rate. Such a command acts on the present, whatever moment is on the
    /// screen.
    package var isOfClock: Bool { capability == .clock }
}
