package struct Appended: Hashable, Sendable {
    /// The index of the first new entry.
    package var first: LogIndex
    package var entries: [ObservedEntry]

    package init(first: LogIndex, entries: [ObservedEntry]) {
        self.first = first
        self.entries = entries
    }

    package init(first: LogIndex, entries: some Collection<Entry>) {
        self.init(first: first, entries: entries.map(ObservedEntry.init))
    }
}

/// An entry as an observer sees it. The observers of other Raft implementations emit the same events, but only they can
/// decode those implementations' commands.
package struct ObservedEntry: Hashable, Sendable {
    package var term: Term
    package var content: Content

    package enum Content: Hashable, Sendable {
        /// The payload of an entry of this program's own Raft.
        case payload(Payload)
        /// The command of another implementation, as text.
        case text(String)
    }

    package init(_ entry: Entry) { self.init(term: entry.term, content: .payload(entry.payload)) }

    package init(term: Term, content: Content) {
        self.term = term
        self.content = content
    }
}

package struct Truncated: Hashable, Sendable, Codable {
    /// The index of the first removed entry.
    package var first: LogIndex
    /// The index of the last removed entry. That is the end of the log, unless ``Rule/truncateWholeTail`` is off. The
    /// next ``Appended`` then replaces this one entry, and the later ones stay.
    package var last: LogIndex
    /// The term of the first removed entry.
    package var had: Term
    /// The term of the leader's entry at ``first``; `nil` if there was no conflict.
    package var wanted: Term?

    /// Used by observers of other Raft implementations.
    package init(first: LogIndex, last: LogIndex, had: Term, wanted: Term? = nil) {
        self.first = first
        self.last = last
        self.had = had
        self.wanted = wanted
    }
}

/// This node rejected a leader's entries.
package struct AppendRejected: Hashable, Sendable, Codable {
    package var leader: NodeID
    /// The position of the entry before the rejected ones.
    package var previous: LogPosition
    /// The term of this node's own entry at the index of ``previous``; `nil` if its log has no entry there.
    package var own: Term?
    /// The latest position at which the two logs can agree.
    package var hint: LogPosition
    /// Whether the leader's term is earlier than this node's.
    package var isEarlierTerm: Bool
}

/// A follower's progress, as its leader sees it.
package struct Progressed: Hashable, Sendable, Codable {
    package var peer: NodeID
    /// The next entry to send.
    package var next: LogIndex
    /// The last entry known to be on the follower's disk.
    package var match: LogIndex
    /// Whether the leader is still looking for the index at which the logs agree.
    package var isProbing: Bool
    /// Whether the follower counts towards a majority.
    package var isCounted: Bool
    /// The progress of the snapshot that the follower is receiving; `nil` if it is receiving none.
    package var installing: SnapshotTransfer?

    package init(
        peer: NodeID, next: LogIndex, match: LogIndex, isProbing: Bool, isCounted: Bool,
        installing: SnapshotTransfer? = nil
    ) {
        self.installing = installing
        self.peer = peer
        self.next = next
        self.match = match
        self.isProbing = isProbing
        self.isCounted = isCounted
    }
}

package struct Committed: Hashable, Sendable, Codable {
    /// The previous commit index.
    package var from: LogIndex
    /// The new commit index.
    package var to: LogIndex
    /// The number of voters that store the entry; `nil` if this node isn't the leader and can't count them.
    package var stored: Int?
    /// The number of voters.
    package var voters: Int

    /// Used by observers of other Raft implementations.
    package init(from: LogIndex, to: LogIndex, stored: Int? = nil, voters: Int) {
        self.from = from
        self.to = to
        self.stored = stored
        self.voters = voters
    }
}

/// A majority stores an entry of an earlier term. That alone doesn't commit it (paper §5.4.2).
package struct HeldBack: Hashable, Sendable, Codable {
    package var index: LogIndex
    package var entryTerm: Term
    /// The number of voters that store the entry.
    package var stored: Int
    /// The number of voters.
    package var voters: Int
}

/// A write is on disk.
package struct Persisted: Hashable, Sendable, Codable {
    /// The number of the last write on disk.
    package var write: WriteNumber
    /// The last index up to which the log is on disk.
    package var index: LogIndex

    /// Used by observers of other Raft implementations.
    package init(write: WriteNumber, index: LogIndex) {
        self.write = write
        self.index = index
    }
}

/// The leader's disk has completed no write for longer than an election timeout.
package struct DiskHung: Hashable, Sendable, Codable {
    /// The time since the last completed write.
    package var time: Interval
    /// The last entry on this node's disk.
    package var durable: LogIndex
    /// The last committed entry, which is on the disks of a majority.
    package var commit: LogIndex
    /// The node that is to become leader; `nil` if no follower's disk is known to work better.
    package var target: NodeID?
}

/// A follower has lost its disk, but started as if it still had it.
package struct DiskLost: Hashable, Sendable, Codable {
    package var peer: NodeID
    /// The last entry that the follower had acknowledged.
    package var acknowledged: LogIndex
    /// The last entry that the follower has.
    package var last: LogIndex
}
