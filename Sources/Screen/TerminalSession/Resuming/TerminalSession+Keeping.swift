import AudienceServer
import Canvas
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import EffectRunner
import Essentials
import Futures
import Lessons
import LiveCluster
import RaftAudit
import RaftCore
import RaftEvents
import RealNode
import Script
import ScriptPlayer

// Saving the run when the session ends.

extension TerminalSession {
    private struct OwnCluster {
        var saved: SavedRun.Cluster
        /// `nil` for simulated nodes.
        let live: LiveCluster?
        /// True if it has the disks of an earlier run, and no reset has followed.
        let isContinued: Bool
    }

    /// Saves the run if it has done something, and prints how to resume it. The nodes can't be used afterwards.
    ///
    /// - Returns: False if the user's values weren't saved.
    func keepRun(_ launch: Launch) -> Bool {
        while let effect = dashboard?.endOfDetour { execute(effect) }
        settle()
        var quitMessages = QuitMessages(program: launch.program, networkOptions: networkOptions)
        let plain = interface.attendedPlain
        guard dashboard != nil || plain != nil else { return true }
        // The file still has the whole session that was being restored.
        if let lessonDriver = clusterManager.lessonDriver, lessonDriver.subject.isRestoring, !lessonDriver.isOver {
            quitMessages.printWayBack(to: launch.place)
            return true
        }
        var own = dashboard.map { ownCluster(at: $0.moment) } ?? plain.flatMap(ownCluster)
        // Stores are empty until the restarted nodes have a leader.
        if own?.isContinued == true, own?.saved.keys?.isEmpty != false {
            own?.saved.keys = launch.resumed?.cluster?.keys
        }
        guard let run = describeRun(launch, with: own?.saved) else {
            QuitMessages.printRuns((try? RunStore.standard().entries) ?? [])
            return true
        }
        // Saving may take a while, and nothing must remove the only copy of the disks meanwhile.
        let directory = own?.live?.directory
        directory?.setKept(run.hasValues)
        do {
            let store = try RunStore.standard()
            own?.live?.stop()
            if directory?.isTemporary == true { try directory?.unwipe(own?.saved.faults.wipedNodes ?? []) }
            let outcome = try store.save(run, continuing: launch.resumed, wasReset: own?.isContinued == false)
            directory?.setKept(false)
            quitMessages.hasLostTypedLogs = dashboard.map(hasUnsavedTypedLogs) ?? false
            quitMessages.print(outcome, of: run, among: store.entries)
            return true
        } catch {
            quitMessages.printFailure(error, of: run)
            return !run.hasValues
        }
    }

    /// The options that `--resume` doesn't repeat by itself, because they open this machine to the network.
    private var networkOptions: [String] {
        let audience = options.wantsPhones ? "--phones" : "--audience"
        return (options.http?.isShared == true ? ["--share"] : []) + (hasAudience ? [audience] : [])
    }

    private var hasAudience: Bool { interface.audiencePort != nil }

    /// Returns `nil` if the run has done nothing.
    private func describeRun(_ launch: Launch, with cluster: SavedRun.Cluster?) -> SavedRun? {
        var run = SavedRun(
            arguments: launch.arguments, workingDirectory: FileManager.default.currentDirectoryPath,
            speed: dashboard?.setup.speed ?? options.speed)
        run.cluster = cluster
        run.theme = dashboard?.setup.display.chosenTheme?.rawValue
        run.audienceCode = hasAudience ? options.audienceCode.text : launch.resumed?.audienceCode
        run.audiencePort = interface.audiencePort ?? launch.resumed?.audiencePort
        if let moment = dashboard?.moment {
            let isClusterOnScreen = run.hasValues && moment.activity.savesCluster && !moment.hasOwnCluster
            run.step = isClusterOnScreen ? nil : step(at: moment)
        }
        // A run that is resumed on other programs has carried the cluster along without opening it.
        let carriesCluster = launch.resumed?.cluster?.arguments != nil && dashboard != nil
        return run.cluster != nil || run.step != nil || carriesCluster ? run : nil
    }

    private func hasUnsavedTypedLogs(_ model: Model) -> Bool {
        model.run.activeLesson?.typed != nil && model.run.isUsed && model.moment.hasOwnCluster
    }

    /// Returns the step to continue at; `nil` if the class hasn't got beyond the first one.
    private func step(at moment: Moment) -> Bookmark? {
        if let item = moment.activity.task?.item { return Bookmark(lesson: item.name, number: 1) }
        if let board = moment.activeLesson?.typed?.given, moment.plan.origin == nil {
            return moment.run.isUsed || moment.hasOwnCluster ? Bookmark(lesson: board.lineWithNames, number: 1) : nil
        }
        let shown = moment.activeLesson.flatMap { $0.isSilent ? nil : Bookmark(lesson: $0.name, number: $0.namedStep) }
        guard let step = moment.plan.origin ?? shown ?? moment.wayBack?.place else { return nil }
        // A room that has joined needs the same address again.
        let hasBegun = step.number > 1 || moment.plan.part(before: step.lesson) != nil || hasAudience
        return hasBegun && !FrequentQuestion.isAnswer(step.lesson) ? step : nil
    }

    private func ownCluster(at moment: Moment) -> OwnCluster? {
        var own = moment.ownRun
        if own == nil, hasAudience, moment.activity.isFreeUse, present.shows(.algorithm) { own = moment.run }
        // After a reset, a data directory has the disks of the new cluster.
        if let directory = moment.suspendedRuns.runs(in: .replaced).first.flatMap(realNodes)?.directory,
            !directory.isTemporary
        {
            Console.report("the disks from before the reset are in \(directory.path), as n1.wiped-N and so on")
            own = moment.suspendedRuns[.own] ?? moment.mainRun
            own?.console = ConsoleLog()
        }
        guard let run = own else { return nil }
        let live = realNodes(of: run)
        var saved = SavedRun.Cluster(of: run, at: moment, contents: live.map(TerminalSession.contents))
        saved.undoStack = live?.undoStack
        return OwnCluster(saved: saved, live: live, isContinued: run.derived.earlierVerdict != nil)
    }

    /// Returns the cluster of `--plain`; `nil` unless it has the user's values.
    private func ownCluster(of plain: Plain) -> OwnCluster? {
        guard options.outsideRaft == nil, plain.hasOwnWrite else { return nil }
        let contents =
            realNodes.map(TerminalSession.contents)
            ?? .script(
                plain.transcript.textToResume(for: "Your cluster", savedAt: "at its end", endingIn: auditedState))
        let verdict = EarlierVerdict(of: auditedState.audit.including(plain.earlierVerdict))
        var saved = SavedRun.Cluster(present, faults: present.userFaults, contents: contents, verdict: verdict)
        saved.undoStack = realNodes?.undoStack
        return OwnCluster(saved: saved, live: realNodes, isContinued: plain.earlierVerdict != nil)
    }

    private func realNodes(of run: Run) -> LiveCluster? {
        clusterManager.occupant(of: run).cluster.flatMap(options.realNodes)
    }

    private static func contents(of cluster: LiveCluster) -> SavedRun.Contents {
        let path = (try? Files.realPath(cluster.directory.path)) ?? cluster.directory.path
        return cluster.directory.isTemporary ? .folder(path) : .directory(path)
    }
}
