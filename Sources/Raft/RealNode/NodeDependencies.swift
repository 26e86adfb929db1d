import ClusterTime
import NIOCore
import Platform
import RaftCore
import RaftReplica
import RaftStorage
import RaftTransport

/// Dependencies shared by all nodes in this process.
package struct NodeDependencies {
    let directory: DataDirectory
    let snapshots: any EventLoop
    let transfers: any EventLoop
    let events: EventQueue
    package let seed: UInt64
    /// Whether the nodes keep their logs only in memory.
    package var isInMemory = false
    /// The secret that both ends of a connection must know; `nil` if connections need no proof.
    package var secret: Secret?

    package init(
        directory: DataDirectory, snapshots: any EventLoop, transfers: any EventLoop, events: EventQueue, seed: UInt64
    ) {
        (self.directory, self.snapshots, self.transfers) = (directory, snapshots, transfers)
        (self.events, self.seed) = (events, seed)
    }

    /// Creates a node with its disk, without starting it.
    package func host(
        _ identity: Identity, on loop: any EventLoop, diskLoop: any EventLoop, at address: Address,
        _ settings: Settings, _ clock: ClusterClock
    ) throws -> HostReference {
        let (events, secret) = (events, secret)
        var replica = Replica(identity: identity, settings: settings, seed: seed)
        replica.isInMemory = isInMemory
        let disk = DiskReference(
            directory.directory(of: identity.node), loop: diskLoop, snapshots: snapshots,
            transfers: transfers, isInMemory: isInMemory)
        return try loop.submit { [replica] in
            let host = NodeHost(
                replica, loop: loop, disk: disk, events: events, clock: clock, address: address, secret: secret)
            return HostReference(NIOLoopBound(host, eventLoop: loop))
        }.wait()
    }
}

extension Incarnation {
    /// An incarnation that is higher than all earlier ones, if the machine's clock is right: the seconds since 1970.
    package static var fromClock: Incarnation { Incarnation(UInt32(truncatingIfNeeded: time(nil))) }
}
