import Canvas
import ClusterControl
import Dashboard
import EffectRunner
import Essentials
import Futures
import Lessons
import LiveCluster
import Moment
import RaftCore
import RaftEvents
import RealNode
import Script
import ScriptPlayer
import Shell

// Keeping the last run, and continuing from it.

/// The way in which a dashboard was started.
package struct Launch: Decodable {
    /// The arguments to repeat, and the command that does so.
    let arguments: [String]
    let command: String
    package let resumed: LastRun?
    /// A lesson on the command line that the resumed run doesn't have.
    package var ignoredLesson: String?

    package var allowsTextbookTiming: Bool { resumed.map { $0.allowsTextbookTiming == true } ?? true }

    package init(arguments: [String], command: String, resumed: LastRun?) {
        self.arguments = arguments
        self.command = command
        self.resumed = resumed
    }
}

extension Session.Options {
    /// Takes over the speed and the colours of the last run.
    package mutating func adopt(_ run: LastRun) {
        display.chosenTheme = display.chosenTheme ?? run.theme.flatMap(Theme.init)
        if electsInRealTime { speed = ClockSpeed(rate: run.speed, isAutomatic: run.hasAutomaticPace) }
    }

    /// Prepares the session's first cluster. For a resumed lesson it never starts, and leaves the data directory alone.
    func firstRequest() throws -> ClusterRequest {
        guard let run = launch?.resumed else {
            return ClusterRequest(nodes: lecture.first?.script.nodes, isForScript: !lecture.isEmpty)
        }
        guard let cluster = run.cluster else { return ClusterRequest(isForScript: true, beginning: (1, .zero)) }
        // The resumed cluster wipes these disks again, so that `undo` works.
        if case .directory(let path) = cluster.contents {
            try DataDirectory(path: path).unwipe(cluster.faults.wipedNodes)
        }
        let isForScript = if case .script = cluster.contents { true } else { false }
        return ClusterRequest(
            nodes: cluster.nodes, isForScript: isForScript, contents: cluster.contents, committed: cluster.committed,
            lastBareTerm: cluster.lastBareTerm)
    }
}

extension Session {
    /// Starts the nodes with their faults, and then the lesson at its step.
    func resume(_ run: LastRun, ignoring lesson: String?) throws {
        let remark = lesson.map { "--resume continues the last run: leave it out to start \($0)" }
        defer { if let remark, dashboard?.run.activity.acceptsInput != false { update(.done(remark)) } }
        guard let saved = run.cluster, options.guest == nil else {
            if let step = run.step { try open(.lesson(step)) }
            return
        }
        let message = DashboardMessage.resumed(
            ConsoleLog(saved.console), ended: saved.ended, hasOwnWrite: saved.hasOwnWrite != false, look: saved.look)
        if case .script(let text) = saved.contents {
            let script = try Script(parsing: text, nodes: saved.nodes)
            update(.presenting(script, Start(.restoring(script, then: run.step, remark: remark))))
            return update(message)
        }
        // No timer may expire before the faults are in place.
        execute(.perform(.freeze))
        stage.cluster?.start()
        revert(to: saved.faults)
        settle()
        if let failure = present.nodes.compactMap(\.failure).first { throw Failure(failure) }
        if let undoStack = saved.undoStack { realNodes?.undoStack = undoStack }
        update(message)
        if let step = run.step { tryOpening(.lesson(step)) }
    }

    /// Saves the run if it has done something, and prints how to resume it. The nodes can't be used afterwards.
    func keepRun(_ launch: Launch) {
        while let effect = dashboard?.endOfDetour { execute(effect) }
        settle()
        guard let model = dashboard else { return }
        let advice = "To continue where you were:\n\(launch.command)\n"
        // The file still has the whole session that was being restored.
        guard model.run.activity.acceptsInput else { return Console.writeError(advice) }
        let setup = model.setup
        var run = LastRun(
            arguments: launch.arguments, workingDirectory: FileManager.default.currentDirectoryPath,
            step: step(at: model.moment), speed: setup.speed.rate,
            hasAutomaticPace: setup.speed.isAutomatic, theme: setup.display.chosenTheme?.rawValue,
            allowsTextbookTiming: launch.allowsTextbookTiming ? true : nil)
        do {
            run.cluster = try savedCluster(at: model.moment)
            // A run that is resumed on other programs has carried the cluster along without opening it.
            guard run.cluster != nil || run.step != nil || launch.resumed?.cluster?.arguments != nil else { return }
            let isEarlierKept = (try? LastRun.read()).map { run.keepData(of: $0) } ?? false
            if !isEarlierKept, run.cluster != nil, model.run.activity.savesCluster, !model.moment.hasOwnCluster {
                run.step = nil
            }
            try run.write()
            if model.run.presentation?.typed != nil, model.run.isUsed, model.moment.hasOwnCluster {
                Console.report(
                    "only your own cluster is saved, so the typed logs will start again without your changes")
            }
            if isEarlierKept {
                Console.report("this run wrote nothing of your own, so the earlier run's cluster is kept")
            }
            Console.writeError(advice)
        } catch {
            Console.report("this run can't be resumed: \(error)")
        }
    }

    /// Returns the step to continue at; `nil` if the class hasn't got beyond the first one.
    private func step(at moment: Moment) -> Bookmark? {
        if let item = moment.activity.task?.item { return Bookmark(lesson: item.name, number: 1) }
        if let board = moment.presentation?.typed?.given, moment.plan.origin == nil {
            return moment.run.isUsed || moment.hasOwnCluster ? Bookmark(lesson: board.lineWithNames, number: 1) : nil
        }
        let shown = moment.presentation.flatMap { $0.isSilent ? nil : Bookmark(lesson: $0.name, number: $0.namedStep) }
        guard let step = moment.plan.origin ?? shown ?? moment.wayBack?.place else { return nil }
        let hasBegun = step.number > 1 || moment.plan.part(before: step.lesson) != nil
        return hasBegun && !FrequentQuestion.isAnswer(step.lesson) ? step : nil
    }

    private func savedCluster(at moment: Moment) throws -> LastRun.Cluster? {
        var own = moment.ownRun
        // After a reset, a data directory has the disks of the new cluster.
        if let directory = moment.shelf.runs(in: .replaced).first.flatMap(realNodes)?.directory, !directory.isTemporary
        {
            Console.report("the disks from before the reset are in \(directory.path), as n1.wiped-N and so on")
            own = moment.shelf[.own] ?? moment.mainRun
            own?.console = ConsoleLog()
        }
        guard let run = own else { return nil }
        let live = realNodes(of: run)
        var faults = moment.userFaults(in: run)
        faults.isFrozen = false
        let contents =
            try live.map { try Session.contents(of: $0, wiped: faults.wipedNodes) }
            ?? .script(run.scriptToResume(savedAt: "at its end"))
        return LastRun.Cluster(
            nodes: run.present.began?.nodes ?? run.present.nodes.count, contents: contents, faults: faults,
            console: run.console.entries, ended: run.ended, committed: run.lastCommitted, undoStack: live?.undoStack,
            hasOwnWrite: run.hasOwnWrite, look: run.look, lastBareTerm: run.present.lastBareTerm)
    }

    private func realNodes(of run: Run) -> LiveCluster? { stage.occupant(of: run).cluster.flatMap(options.realNodes) }

    private static func contents(of cluster: LiveCluster, wiped: [NodeID]) throws -> LastRun.Contents {
        cluster.stop()
        guard cluster.directory.isTemporary else { return .directory(try Files.realPath(cluster.directory.path)) }
        try cluster.directory.unwipe(wiped)
        guard let disks = try cluster.directory.copy(bytesMax: LastRun.bytesMax) else {
            throw Failure("its disks are larger than \(LastRun.bytesMax >> 20) MiB; --data-dir keeps any size")
        }
        return .disks(disks)
    }
}
