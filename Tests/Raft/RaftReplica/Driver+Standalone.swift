import KeyValue
import RaftCore
import RaftEvents
import RaftStorage

@testable import RaftReplica

extension Driver {
    /// Starts a standalone n1, whose log has entries of these terms.
    static func standalone(
        of count: Int = 3, terms: [UInt64] = [], clusterID: ClusterID = ClusterID(), loss: Identity.Loss? = nil
    ) -> Driver {
        var driver = Driver(of: count)
        driver.replica.isStandalone = true
        driver.replica.probesNewVoters = true
        driver.happen(.intervention(.start))
        var recovered = Recovered()
        recovered.hardState = HardState(term: Term(terms.last ?? 0))
        recovered.entries = terms.map { Entry(term: Term($0), payload: .noop) }
        recovered.clusterID = clusterID
        var disk = OpenedDisk(identity: driver.replica.identity, recovered: recovered, machine: StateMachine())
        disk.identity.loss = loss
        driver.happen(.opened(disk, port: nil), .diskOperationEnded(failure: nil))
        return driver
    }

    /// Starts an empty n1 that has met a leader, and has stored its new incarnation.
    static func joining() -> Driver {
        var driver = standalone()
        driver.receive(.entries([]))
        driver.writeAll()
        return driver
    }

    /// Delivers a message of term 2, whose sender knows of these logs.
    @discardableResult
    mutating func receive(
        _ body: Message.Body, from peer: NodeID = n2, knowing owners: [Configuration.Member]? = nil,
        addressing addressee: Incarnation = .unknown
    ) -> [Replica.Actions] {
        var message = Message(from: peer, incarnation: .first, to: n1, term: Term(2), body: body)
        message.addressee = addressee
        message.clusterID = replica.clusterID
        message.knownLogs = owners.map { KnownLogs.Stamp(KnownLogs($0), voters: [n1, n2, n3]) }
        return happen(.message(message, number: 1))
    }
}

extension Message.Body {
    /// AppendEntries with empty entries of these terms.
    static func entries(_ terms: [UInt64], commit: UInt64 = 0) -> Message.Body {
        let entries = terms.map { Entry(term: Term($0), payload: .noop) }
        return .append(AppendEntries(previous: .zero, entries: entries, commit: LogIndex(commit), round: .zero))
    }
}
