import Canvas
import ClusterControl
import Conductor
import Dashboard
import Essentials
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
        if slowsTo != nil { (slowsTo, hasAutomaticPace) = (run.speed, run.hasAutomaticPace) }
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
            nodes: cluster.nodes, isForScript: isForScript, contents: cluster.contents, committed: cluster.committed)
    }
}

extension Session {
    /// Starts the nodes with their faults, and then the lesson at its step.
    func resume(_ run: LastRun) throws {
        if let saved = run.cluster {
            if case .script(let text) = saved.contents {
                present(try Script(parsing: text, nodes: saved.nodes), named: Lecture.resumedName, from: 1)
            } else {
                // No timer may expire before the faults are in place.
                conduct(.perform(.freeze))
                stage.cluster.start()
                revert(to: saved.faults)
                settle()
                if let failure = present.nodes.compactMap(\.failure).first { throw Failure(failure) }
            }
            update(.resumed(ConsoleLog(saved.console), ended: saved.ended))
        }
        if let step = run.step { try begin(step.lesson, from: step.number) }
    }

    /// Saves the run if it has done something, and prints how to resume it. The nodes can't be used afterwards.
    func keepRun(_ launch: Launch) {
        endDemonstration()
        guard let model = dashboard else { return }
        let setup = model.setup
        var run = LastRun(
            arguments: launch.arguments, workingDirectory: FileManager.default.currentDirectoryPath,
            step: step(at: model.moment), speed: setup.speedWithoutPhones ?? setup.slowsTo ?? setup.speed,
            hasAutomaticPace: setup.hasAutomaticPace, theme: setup.display.chosenTheme?.rawValue,
            allowsTextbookTiming: launch.allowsTextbookTiming ? true : nil)
        do {
            run.cluster = try ownCluster(at: model.moment)
            if run.cluster != nil, model.run.lecture == nil { run.step = nil }
            if case .script? = run.cluster?.contents, run.step != nil {
                run.cluster?.ended = model.run.lecture.map(EndedLesson.init)
                run.step = nil
            }
            guard run.cluster != nil || run.step != nil else { return }
            try run.write()
            Console.writeError("To continue where you were:\n\(launch.command)\n")
        } catch {
            Console.report("this run can't be resumed: \(error)")
        }
    }

    /// Returns the step to continue at; `nil` if the class hasn't got beyond the first one.
    private func step(at moment: Moment) -> LastRun.Step? {
        if let lecture = moment.lecture, lecture.typed != nil, moment.plan.origin == nil {
            return moment.run.isUsed || moment.hasOwnCluster ? LastRun.Step(lesson: lecture.name, number: 1) : nil
        }
        let shown = moment.lecture.flatMap { $0.isSilent ? nil : ($0.name, $0.namedStep) }
        guard let (name, number) = moment.plan.origin ?? shown ?? moment.wayBack.map({ ($0.name, $0.step) }),
            !FrequentQuestion.isAnswer(name), number > 1 || moment.plan.part(before: name) != nil
        else { return nil }
        return LastRun.Step(lesson: name, number: number)
    }

    /// Returns the cluster that the user has worked with; `nil` if there is none, or if its nodes are other programs.
    private func ownCluster(at moment: Moment) throws -> LastRun.Cluster? {
        func shelved(_ shelf: Shelf) -> (run: Run, cluster: any RunningCluster, faults: Faults)? {
            stage.shelves[shelf].flatMap { kept in
                moment.classroom.shelves[shelf].map { ($0.run, kept.cluster, kept.faults) }
            }
        }
        var own = shelved(.own) ?? (moment.run, stage.cluster, Faults(present))
        // No write has followed the reset, so it may have been a slip, too.
        if let replaced = shelved(.replaced), replaced.run.hasData || !own.run.isUsed && replaced.run.isUsed {
            if let directory = (replaced.cluster as? LiveCluster)?.directory, !directory.isTemporary {
                Console.report("the disks from before the reset are in \(directory.path), as n1.wiped-N and so on")
                (own.run.isUsed, own.run.console) = (true, ConsoleLog())
            } else {
                own = replaced
            }
        }
        let (run, state) = (own.run, own.run.present)
        guard run.isUsed, run.lecture?.typed == nil, !state.isForeign else { return nil }
        own.faults.isFrozen = false
        let contents =
            try (own.cluster as? LiveCluster).map { try Session.contents(of: $0, wiped: own.faults.wipedNodes) }
            ?? .script(Session.script(of: run))
        return LastRun.Cluster(
            nodes: state.began?.nodes ?? state.nodes.count, contents: contents, faults: own.faults,
            console: run.console.entries, ended: run.ended, committed: run.lastCommitted)
    }

    /// Returns the run's commands. A long pause is shortened to what an election needs, because the user waits for it.
    private static func script(of run: Run) -> String {
        let pauseMax = (run.present.settings?.electionTimeout.last ?? .seconds(1)) * 5
        let text = run.chronicle.transcript.text(for: Lecture.resumedName, savedAt: "at its end", after: run.audit)
        return text.split(separator: "\n").map { line in
            guard case .sleep(let pause)? = try? Statement.Kind(parsing: String(line), nodes: nil) else {
                return "\(line)\n"
            }
            return "\(Statement.Kind.sleep(min(pause, pauseMax)))\n"
        }.joined()
    }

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
