import ClusterTime
import NIOCore
import RaftCore
import RaftEvents
import RaftReplica
import RaftStorage

// Writes to the log. They run on the disk's thread, because even a fast disk can hang at any moment, and the node must
// still answer then. Only a log in memory is written on the event loop.

extension NodeHost {
    /// Passes the turn's writes to the disk's thread, unless the event loop should write them.
    ///
    /// - Returns: False if the event loop should write instead. Then call ``writeHere()`` after sending the turn's
    ///   replies.
    func beginWriting() -> Bool {
        guard actions.hasWrites else { return true }
        counters.syncs += 1
        for write in actions.writes { counters.entriesWritten += write.entries.count }
        if disk.isInMemory { return false }
        writeOnThread()
        return true
    }

    private func writeOnThread() {
        let box = NIOLoopBound(self, eventLoop: loop)
        let (clusterID, identity) = (actions.clusterID, actions.identity)
        disk.execute { [loop, run = replica.runCount, writes = actions.writes, condition = replica.disk] disk in
            var failure: String?
            do { try disk.write(writes, clusterID: clusterID, identity: identity, condition) } catch {
                failure = "\(error)"
            }
            loop.execute { [failure] in
                let host = box.value
                guard host.replica.isAlive(in: run) else { return }
                host.handle(failure.map { .diskFailed($0) } ?? .written)
            }
        }
    }

    /// Writes the turn's writes on this event loop, and passes the result to the node at once.
    func writeHere() {
        guard let idle = disk.idleDisk else { return writeOnThread() }
        var result = Replica.Input.written
        do { try idle.write(actions.writes, clusterID: actions.clusterID, replica.disk) } catch {
            result = .diskFailed("\(error)")
        }
        step(result)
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
