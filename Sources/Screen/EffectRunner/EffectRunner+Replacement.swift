import ClusterControl
import Dashboard
import DashboardState
import Futures
import Homework
import KeyValue
import Lessons
import RaftEvents
import Script

// Carrying out a replacement. If it fails, the present cluster continues, and the dashboard gets no reply but the error.

extension EffectRunner {
    func replace(_ replacement: Replacement) throws(CommandError) {
        switch replacement.successor {
        case .bringBack(let number): try bringBack(number, in: replacement)
        case .branch(let branch): try begin(branch, in: replacement)
        case .newCluster(let nodes): try beginFreeUse(nodes: nodes, in: replacement)
        case .reset: try beginFreeUse(nodes: present.began?.nodes, in: replacement)
        case .start, .phones:
            guard let start = replacement.start else { return try beginFreeUse(nodes: nil, in: replacement) }
            try begin(start, in: replacement)
        }
    }

    // MARK: - The kinds of successors

    private func bringBack(_ number: Int, in replacement: Replacement) throws(CommandError) {
        // A write among these events closes the cluster.
        readEvents()
        guard let entry = clusterManager.take(numbered: number) else {
            throw CommandError("the old cluster is gone after a write")
        }
        try install(entry, in: replacement, after: present.userFaults)
    }

    private func begin(_ branch: Branch, in replacement: Replacement) throws(CommandError) {
        if clusterManager.cluster?.isSettled == false { settle() }
        guard let source = clusterManager.cluster else { throw .foreignPast }
        let state = branch.state
        let nodes = try source.branch(at: branch.point, given: state)
        if branch.restores { nodes.restore(given: state) }
        if state.rate != branch.rate { _ = try? nodes.perform(.speed(branch.rate), given: state) }
        if branch.freezes { _ = try? nodes.perform(.freeze, given: state) }
        var calls: [DashboardMessage] = []
        for command in branch.commands where !branch.restores || !command.isDoneByRestoring {
            let call = try nodes.perform(command.withClient(timeout: Client.callTimeout), given: state)
            if let call { calls.append(.called(call, by: command)) }
        }
        let entry = ClusterManager.Entry(.cluster(nodes), chaos: Chaos(inheriting: nodes, given: state))
        // No event is read here, because it would end the console's answer to the command.
        if replacement.suspension != nil { attempt([.freeze]) }
        try install(entry, in: replacement, after: present.userFaults)
        for call in calls { update(call) }
        // The screen may have taken a while to go back, and that time must not count.
        nodes.slowDown(by: 1)
    }

    private func beginFreeUse(nodes: Int?, in replacement: Replacement) throws(CommandError) {
        let chosen = replacement.keepsOptions ? present.settings : nil
        let (cluster, faults) = try open(nodes: nodes, for: replacement)
        try install(ClusterManager.Entry(.cluster(cluster)), in: replacement, after: faults)
        if let chosen {
            readEvents()
            if let fresh = present.settings { attempt(chosen.commands(changing: fresh)) }
        }
        if case .reset = replacement.successor, faults.isFrozen { attempt([.freeze]) }
        cluster.start()
    }

    private func begin(_ start: ActivityStart, in replacement: Replacement) throws(CommandError) {
        let script = try script(of: start.subject, for: replacement)
        if case .task(_, let name) = start.subject {
            let taskDriver = TaskDriver(Assignment(script, named: name))
            try install(ClusterManager.Entry(.task(taskDriver)), in: replacement, after: freeze(for: replacement))
            return open(taskDriver)
        }
        let (cluster, faults) = try open(nodes: script.nodes, for: replacement)
        // The next lesson's driver takes over from this one.
        try install(
            ClusterManager.Entry(.cluster(cluster), lessonDriver: clusterManager.lessonDriver), in: replacement,
            after: faults)
        var start = start
        start.step = min(start.step, max(1, script.slideCount))
        update(.presenting(script, start))
    }

    private func script(of subject: ActivitySubject, for replacement: Replacement) throws(CommandError) -> Script {
        let text: String
        switch subject {
        case .lesson(let name), .answer(let name): return try script(ofLesson: name, for: replacement)
        case .task(let script, _), .savedSession(let script), .restoring(let script, _, _): return script
        case .givenLogs(let board): text = board.script(after: clusterManager.boardSetup.map { $0.description })
        case .story(let story, _): text = story.text
        case .demonstration(let script): text = script
        }
        do { return try Script(parsing: text, nodes: nil) } catch { throw CommandError(error.message) }
    }

    // MARK: - The change

    /// Returns a new cluster, and the user's faults on the present one.
    private func open(nodes: Int?, for replacement: Replacement) throws(CommandError) -> (any RunningCluster, Faults) {
        let faults = freeze(for: replacement)
        do throws(CommandError) {
            if replacement.suspension?.vacates == true { try vacate() }
            readEvents()
            return (try openCluster(nodes: nodes, for: replacement), faults)
        } catch {
            guard replacement.suspension != nil else { throw error }
            try clusterManager.cluster?.reoccupy()
            revert(to: faults)
            throw error
        }
    }

    /// Puts the successor on the screen, and reports that.
    private func install(_ entry: ClusterManager.Entry, in replacement: Replacement, after faults: Faults)
        throws(CommandError)
    {
        clusterManager.replace(by: entry, keepingAs: replacement.suspension?.number)
        let effects = show(.replaced(replacement, clusterManager.cluster.map { ClusterTraits(of: $0) }, faults: faults))
        adoptCluster(isBesideOwn: replacement.isBesideOwn)
        // Nodes that have vacated their place must not start again without their own disks.
        try clusterManager.cluster?.reoccupy()
        for effect in effects { execute(effect) }
    }

    /// Stops the clock of a cluster that is to be set aside. Returns the user's faults before that.
    private func freeze(for replacement: Replacement) -> Faults {
        guard replacement.suspension != nil else { return present.userFaults }
        settle()
        let faults = present.userFaults
        attempt([.freeze])
        settle()
        return faults
    }

    /// Stops the nodes, so that the next cluster can have their ports and their directory.
    private func vacate() throws(CommandError) {
        let running = present.nodes.filter { $0.isRunning }.map { NodeReference.node($0.id) }
        if !running.isEmpty { attempt([.nodes(.kill, running)]) }
        try clusterManager.cluster?.vacate()
    }
}
