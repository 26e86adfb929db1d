import ScriptPlayer

// The user's commands.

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
        if command == .undo, moment.canUndoReplacement { return effects.append(.bringBack(.replaced)) }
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
        guard setup.canBranch else {
            return reject(Run.pastNotice)
        }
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
}

extension Command {
    /// Whether the command changes the clock's rate. Such a command acts on the present, whatever moment is on the
    /// screen.
    package var isOfClock: Bool { capability == .clock }

    /// False for commands after which a new cluster is still as good as new.
    var leavesMark: Bool {
        if case .client(let client) = self { return !client.request.isRead }
        return !isOfClock && !isDoneByRestoring && self != .undo
    }
}
