import ClusterTime
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// Writes to the log. They run on the disk's thread, so that a slow disk blocks nothing else. A node that isn't the
// leader and has a fast disk writes on its event loop, because that saves waking two threads.

extension NodeHost {
    /// Passes the turn's writes to the disk's thread, unless the event loop should write them.
    ///
    /// - Returns: False if the event loop should write instead. Then call ``writeHere()`` after sending the turn's
    ///   replies.
    func beginWriting() -> Bool {
        guard actions.hasWrites else { return true }
        counters.syncs += 1
        for write in actions.writes { counters.entriesWritten += write.entries.count }
        if mayWriteHere { return false }
        writeOnThread()
        return true
    }

    private func writeOnThread() {
        let box = NIOLoopBound(self, eventLoop: loop)
        let founding = actions.founding
        disk.execute { [loop, run = replica.runCount, writes = actions.writes, condition = replica.disk] disk in
            let start = NIODeadline.now()
            var failure: String?
            do { try disk.write(writes, founding: founding, condition) } catch { failure = "\(error)" }
            let time = NIODeadline.now() - start
            loop.execute { [failure] in
                let host = box.value
                host.syncPace.note(time)
                guard host.replica.isAlive(in: run) else { return }
                host.handle(failure.map { .diskFailed($0) } ?? .written)
            }
        }
    }

    /// Whether the event loop may wait for the disk. A follower's replies have to wait for it anyway, and a short sync
    /// doesn't delay heartbeats. A leader doesn't wait, because its entries travel to the followers while its own disk
    /// works.
    private var mayWriteHere: Bool {
        if disk.idleDisk == nil { return false }
        return disk.isInMemory || actions.waitsForDisk && syncPace.isFast && SyncPace.isLittle(actions.writes)
    }

    /// Writes the turn's writes on this event loop, and passes the result to the node at once.
    func writeHere() {
        guard let idle = disk.idleDisk else { return writeOnThread() }
        let start = NIODeadline.now()
        var result = Replica.Input.written
        do { try idle.write(actions.writes, founding: actions.founding, replica.disk) } catch {
            result = .diskFailed("\(error)")
        }
        syncPace.note(NIODeadline.now() - start)
        replica.step(result, at: clock.now)
    }

    /// Checks every second whether the node's files still exist, and stops the node if they were deleted. Without this,
    /// a node that writes nothing would not notice it.
    func watchFiles() {
        let (run, box) = (replica.runCount, NIOLoopBound(Weak(self), eventLoop: loop))
        loop.scheduleTask(in: .seconds(1)) {
            guard let host = box.value.object, host.replica.isAlive(in: run) else { return }
            host.disk.submit(on: host.loop) { try $0.checkIsThere() }.whenComplete { result in
                guard let host = box.value.object, host.replica.isAlive(in: run) else { return }
                if case .failure(let error) = result { host.handle(.diskFailed("\(error)")) } else { host.watchFiles() }
            }
        }
    }
}

/// Whether a disk was fast lately, so the event loop may wait for it. After a single slow sync, writes go to the
/// disk's thread until many syncs in a row were fast.
struct SyncPace {
    /// The number of fast syncs in a row, at most ``trustMin``.
    private var fastSyncs = 0

    /// The longest fast sync: far shorter than the time between two heartbeats, and about as long as waking a thread.
    static let fastMax = TimeAmount.microseconds(500)
    /// The number of fast syncs in a row that make a disk fast.
    static let trustMin = 16
    /// The maximum number of bytes to write on the event loop at once.
    private static let bytesMax = 256 << 10

    /// Whether the next sync is expected to be fast.
    var isFast: Bool { fastSyncs >= SyncPace.trustMin }

    /// Records how long a sync took.
    mutating func note(_ time: TimeAmount) {
        fastSyncs = time <= SyncPace.fastMax ? min(fastSyncs + 1, SyncPace.trustMin) : 0
    }

    /// Whether the writes are small enough for the event loop.
    static func isLittle(_ writes: [Write]) -> Bool {
        var bytes = 0
        for write in writes {
            if write.snapshot != nil { return false }
            for entry in write.entries { bytes += entry.payload.weight }
        }
        return bytes <= bytesMax
    }
}
