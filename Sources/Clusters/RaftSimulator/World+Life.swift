import KeyValue
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// Starting and stopping simulated nodes.

extension World {
    /// Starts to open or close a node's disk. A crash changes the disk at once, but the node is notified later.
    mutating func handle(_ diskOperation: Replica.DiskOperation, of index: Int) {
        begin(diskOperation, of: index)
        scheduleEnd(of: diskOperation, on: index)
    }

    mutating func begin(_ diskOperation: Replica.DiskOperation, of index: Int) {
        switch diskOperation {
        case .open: break
        case .close(let how): close(index, how)
        case .restore: servers[index].disk = servers[index].wipedDisk.take() ?? servers[index].disk
        case .salvage: break
        }
    }

    mutating func scheduleEnd(of diskOperation: Replica.DiskOperation, on index: Int) {
        disksInHand += 1
        schedule(.handled(server: index, diskOperation), after: fileRandom.interval(in: profile.sync))
    }

    /// Notifies a node that its disk is open or closed.
    mutating func finish(_ diskOperation: Replica.DiskOperation, of index: Int) {
        disksInHand -= 1
        var failure: String?
        do throws(StorageError) {
            switch diskOperation {
            case .open(let identity): try open(index, as: identity)
            case .salvage(let random): try salvage(index, random: random)
            case .close, .restore: break
            }
        } catch {
            failure = "\(servers[index].id) can't start: \(error)"
            startFailure = failure
        }
        // The node now carries out the commands that have waited for its disk.
        let condition = servers[index].replica.disk
        handle(.diskOperationEnded(failure: failure), on: index)
        if servers[index].replica.disk != condition { setDiskCondition(of: index) }
    }

    private mutating func open(_ index: Int, as identity: Identity) throws(StorageError) {
        // Faults affect only writes after the disk is open.
        servers[index].disk.condition = .ok
        var machine = StateMachine()
        let format: SegmentFormat = sabotage.contains(.unmarkedSectors) ? .plain : .marked
        var (found, log, recovered) = try identity.open(
            servers[index].disk, segmentBytesMax: profile.segmentBytes, format: format, loading: &machine)
        if let mark = stolenMark, recovered.hasNoEntries, !recovered.clusterID.isBound {
            recovered.clusterID = mark
            try log.append([], clusterID: mark)
        }
        servers[index].files = .init(log: log)
        setDiskCondition(of: index)
        handle(.opened(OpenedDisk(identity: found, recovered: recovered, machine: machine), port: nil), on: index)
    }

    mutating func salvage(_ index: Int, random: UInt64) throws(StorageError) {
        servers[index].disk.condition = .ok
        guard let salvage = try Salvage(reading: servers[index].disk) else { return }
        if sabotage.contains(.keptClusterID), salvage.members == salvage.newMembers { return }
        servers[index].disk = try salvage.carryOut(on: servers[index].disk, random: random)
    }

    private mutating func close(_ index: Int, _ how: CrashKind) {
        servers[index].close()
        if how == .power || servers[index].hasFailed { servers[index].disk.losePower(&random) }
        if how == .wipe {
            servers[index].wipedDisk = servers[index].disk
            servers[index].disk = newDisk(of: servers[index].id)
        }
        servers[index].hasFailed = false
    }

    /// Stops a node after its disk failed. Data that was not synced may be lost, except in a world that is controlled
    /// by commands.
    mutating func failDisk(of index: Int, _ error: StorageError) {
        step(.diskFailed("\(error)"), on: index)
        guard !isControlled else { return }
        servers[index].hasFailed = true
        restartLater(index)
    }

    /// Carries out an intervention on a node.
    mutating func carryOut(_ intervention: Intervention, on index: Int) {
        handle(.intervention(intervention), on: index)
        if case .disk = intervention { setDiskCondition(of: index) }
    }

    /// Makes the simulated disk fail, or work again, as the last `disk` command says.
    mutating func setDiskCondition(of index: Int) {
        let condition = servers[index].replica.disk
        servers[index].files?.log.disk.condition = condition
    }
}
