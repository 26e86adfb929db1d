import OutsideView
import RaftCore
import RaftEvents

// The members' write-ahead logs: each member's own entries, including those that are never committed.

/// The contents of a member's write-ahead log, while the member isn't running.
struct DiskContent: Sendable {
    var term = Term.zero
    var vote: UInt64 = 0
    var log = LogState()
}

extension Observer {
    /// Handles new records of a member's write-ahead log.
    mutating func handle(_ records: [WriteAheadLogRecord], of node: NodeID) {
        let isRunning = clusterState[node]?.isRunning == true
        var run: [(index: LogIndex, entry: ObservedEntry)] = []
        for record in records {
            switch record {
            case .entry(let entry):
                let index = LogIndex(entry.index)
                if let last = run.last, last.index.next != index {
                    append(run, to: node, isRunning: isRunning)
                    run = []
                }
                run.append((index, observed(entry)))
            case .state(let term, let vote, let commit):
                members[node, default: MemberNotes()].storedCommit = LogIndex(commit)
                // A member that joins has learned its first term.
                if isRunning, self.term(of: node) == .zero { enter(Term(term), node) }
                guard !isRunning else { break }
                members[node]?.disk.term = Term(term)
                members[node]?.disk.vote = vote
            case .metadata(let id, _): ids[id] = node
            case .snapshot(let index, let term):
                append(run, to: node, isRunning: isRunning)
                run = []
                install(LogPosition(term: Term(term), index: LogIndex(index)), on: node, isRunning: isRunning)
            }
        }
        append(run, to: node, isRunning: isRunning)
        // A member may have applied a membership change without sending a message about it.
        noteCommit(on: node)
    }

    private mutating func append(
        _ run: [(index: LogIndex, entry: ObservedEntry)], to node: NodeID, isRunning: Bool
    ) {
        guard let first = run.first, let end = run.last?.index else { return }
        note(run.map(\.index))
        let appended = Appended(first: first.index, entries: run.map(\.entry))
        guard isRunning, let log = clusterState[node]?.log else {
            return members[node, default: MemberNotes()].disk.log.append(appended.entries, from: appended.first)
        }
        if first.index <= log.last {
            let truncated = Truncated(
                first: first.index, last: log.last, had: log.term(at: first.index) ?? .zero, wanted: first.entry.term)
            emit(.truncated(truncated), on: node)
        }
        emit(.appended(appended), on: node)
        emit(.persisted(Persisted(write: WriteNumber(end.rawValue), index: end)), on: node)
    }

    /// Handles a snapshot that a write-ahead log mentions. A snapshot beyond the log's end replaces the log. Any other
    /// includes only entries that the log still has.
    private mutating func install(_ last: LogPosition, on node: NodeID, isRunning: Bool) {
        guard isRunning, let log = clusterState[node]?.log else {
            if last.index > members[node]?.disk.log.last ?? .zero {
                members[node, default: MemberNotes()].disk.log = LogState(
                    runs: [], after: last, knowing: LogState())
            }
            return
        }
        guard last.index > log.last else { return }
        let leader = notes[node]?.lastReceived?.peer ?? clusterState[node]?.leader ?? node
        emit(.snapshotInstalled(SnapshotInstalled(leader: leader, last: last, discarded: log.end, size: 0)), on: node)
    }

    // MARK: - Membership changes

    /// Determines the configuration after each membership change among the entries at `indices`.
    private mutating func note(_ indices: [LogIndex]) {
        for index in indices where index > configurations.last?.index ?? .zero {
            guard case .memberChanges(let changes)? = entries[index]?.content else { continue }
            var members = configuration
            for change in changes {
                guard let node = change.node(ids, nodesByPort) else { continue }
                ids[change.member] = node
                if change.kind == .remove {
                    // etcd ignores the change if this ID isn't a member's any more.
                    guard memberIDs[node] == nil || memberIDs[node] == change.member else { continue }
                }
                memberIDs[node] = change.member
                members = members.applying(change.kind, to: node, self.members[node]?.incarnation ?? .first)
            }
            if members != configuration { configurations.append((index, members)) }
        }
    }

    /// Updates a member's configuration to the membership changes that the member has committed.
    package mutating func noteCommit(on node: NodeID) {
        guard let known = clusterState[node], known.isRunning else { return }
        for (index, members) in configurations where index > known.membersIndex && index <= known.commit {
            emit(.configured(Configured(index: index, members: members)), on: node)
        }
    }
}

extension MemberChange {
    /// Returns the node that the change is about; `nil` if it is unknown. A new member is identified by the port that
    /// it advertises.
    func node(_ ids: [UInt64: NodeID], _ ports: [Int: NodeID]) -> NodeID? {
        ids[member] ?? peerURLs.lazy.compactMap { $0.split(separator: ":").last.flatMap { ports[Int($0) ?? 0] } }.first
    }
}

extension Configuration {
    /// Returns the members after a change.
    fileprivate func applying(_ kind: MemberChange.Kind, to node: NodeID, _ incarnation: Incarnation) -> Configuration {
        let others = members.filter { $0.id != node }
        let voters = voters.subtracting(NodeSet([node]))
        switch kind {
        case .add, .promote:
            return Configuration(
                others + [Member(id: node, incarnation: incarnation)], voters: voters.union(NodeSet([node])))
        case .addLearner: return Configuration(others + [Member(id: node, incarnation: incarnation)], voters: voters)
        case .remove: return Configuration(others, voters: voters)
        case .update, .unknown: return self
        }
    }
}
