import KeyValue
import RaftCore
import RaftReplica
import RaftStorage

// Writing and reading of snapshots by simulated nodes. It takes time, and a crash may interrupt it.

extension World {
    /// Starts to write a snapshot. Nothing is synced yet.
    mutating func write(_ draft: SnapshotDraft, of index: Int) {
        let delay = random.interval(in: profile.sync) + servers[index].extraSyncTime
        do throws(StorageError) {
            servers[index].snapshot = try servers[index].files?.write(draft, turnedBy: index)
            schedule(.snapshotWritten(server: index, run: servers[index].replica.runCount), after: delay)
        } catch {
            failDisk(of: index, error)
        }
    }

    /// Syncs the finished snapshot, and replaces the old one unless that includes more entries by now.
    mutating func snapshotWritten(_ index: Int, run: UInt64) {
        guard servers[index].replica.isAlive(in: run), let (image, digest) = servers[index].snapshot else { return }
        servers[index].snapshot = nil
        do throws(StorageError) {
            try servers[index].files?.log.disk.sync(SnapshotFile.draft)
            let isAdopted = try servers[index].files?.log.adoptDraft(upTo: image.metadata.last) ?? false
            try servers[index].files?.log.disk.syncNames()
            step(.snapshotWritten(isAdopted ? .taken(size: image.size, digest: digest) : .overtaken), on: index)
        } catch {
            failDisk(of: index, error)
        }
        endTurn(of: index)
    }

    /// Starts a task with snapshot files.
    mutating func begin(_ task: SnapshotTask, of index: Int) {
        servers[index].task = task
        let delay = fileRandom.interval(in: profile.sync) + servers[index].extraSyncTime
        schedule(.snapshotTask(server: index, run: servers[index].replica.runCount), after: delay)
    }

    mutating func performSnapshotTask(_ index: Int, run: UInt64) {
        guard servers[index].replica.isAlive(in: run), let task = servers[index].task else { return }
        do throws(StorageError) {
            step(.taskDone(try servers[index].files?.perform(task)), on: index)
        } catch {
            failDisk(of: index, error)
        }
        endTurn(of: index)
    }
}

extension SimulatedServer.Files {
    /// Writes a snapshot next to the existing one. The blocks are rotated, so that the files of two nodes differ, as
    /// those of real processes do.
    fileprivate mutating func write(
        _ draft: SnapshotDraft, turnedBy count: Int
    ) throws(StorageError) -> (image: SnapshotImage, digest: UInt64) {
        var blocks: [Bytes] = []
        // Use one block for each key. The number of blocks then doesn't depend on the keys' order, which differs
        // between processes.
        let digest = draft.machine.write(blockBytes: 1) { blocks.append($0) }
        let first = 1 + count % max(1, blocks.count - 1)
        var writer = try SnapshotWriter(draft.metadata, to: &log.disk)
        for block in blocks[..<1] + blocks[first...] + blocks[1..<first] { try writer.write(block, to: &log.disk) }
        return (try writer.finish(on: &log.disk), digest)
    }

    /// Carries out `task`. Returns its result as an input for the node, if there is one.
    mutating func perform(_ task: SnapshotTask) throws(StorageError) -> NodeInput? {
        switch try snapshots.perform(task, on: &log.disk) {
        case .result(let result): .raft(.snapshot(result))
        case .arrived(let image, let machine):
            .snapshotArrived(ArrivedSnapshot(image: image, machine: machine, digest: machine.digest))
        case .none: nil
        }
    }
}
