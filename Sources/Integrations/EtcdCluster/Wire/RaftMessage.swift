import RaftCore

/// A message between members of etcd: `raftpb.Message`.
struct RaftMessage: Hashable, Sendable {
    var type: MessageType
    /// The receiver's member id.
    var to: UInt64 = 0
    /// The sender's member id.
    var from: UInt64 = 0
    /// The sender's term; 0 for messages outside of any term.
    var term: UInt64 = 0
    /// The term of the entry at ``index``.
    var logTerm: UInt64 = 0
    /// Depends on the type: the entry before ``entries``, the last entry of a candidate, the last acknowledged entry …
    var index: UInt64 = 0
    var entries: [RaftEntry] = []
    var commit: UInt64 = 0
    /// The last entry that a snapshot includes.
    var snapshot: LogPosition?
    var reject = false
    /// In a rejection of entries, the last entry at which the logs may match.
    var rejectHint: UInt64 = 0
    /// The identifier of a read request, or the reason for an election.
    var context: [UInt8] = []
}

/// An entry of etcd's log: `raftpb.Entry`.
struct RaftEntry: Hashable, Sendable {
    /// The kind of ``data``.
    var type: Kind = .normal
    var term: UInt64 = 0
    var index: UInt64 = 0
    var data: [UInt8] = []

    struct Kind: RawRepresentable, Hashable, Sendable {
        let rawValue: UInt64

        /// A command for the store; without data, a new leader's empty entry.
        static let normal = Kind(rawValue: 0)
        /// A change of one member.
        static let memberChange = Kind(rawValue: 1)
        /// A change of several members.
        static let membersChange = Kind(rawValue: 2)
    }
}

/// The type of a message: `raftpb.MessageType`. Unknown types keep their number.
struct MessageType: RawRepresentable, Hashable, Sendable {
    let rawValue: UInt64

    static let propose = MessageType(rawValue: 2)
    static let append = MessageType(rawValue: 3)
    static let appendResponse = MessageType(rawValue: 4)
    static let vote = MessageType(rawValue: 5)
    static let voteResponse = MessageType(rawValue: 6)
    static let snapshot = MessageType(rawValue: 7)
    static let heartbeat = MessageType(rawValue: 8)
    static let heartbeatResponse = MessageType(rawValue: 9)
    static let transferLeader = MessageType(rawValue: 13)
    static let timeoutNow = MessageType(rawValue: 14)
    static let readIndex = MessageType(rawValue: 15)
    static let readIndexResponse = MessageType(rawValue: 16)
    static let preVote = MessageType(rawValue: 17)
    static let preVoteResponse = MessageType(rawValue: 18)
    /// A message that this program can't decode. It is forwarded unchanged.
    static let unreadable = MessageType(rawValue: .max)
}

extension MessageType: CustomStringConvertible {
    /// etcd's own name, like `MsgApp`; `message type 27` for an unknown one.
    var description: String { MessageType.names[rawValue] ?? "message type \(rawValue)" }

    private static let names: [UInt64: String] = [
        0: "MsgHup", 1: "MsgBeat", 2: "MsgProp", 3: "MsgApp", 4: "MsgAppResp", 5: "MsgVote", 6: "MsgVoteResp",
        7: "MsgSnap", 8: "MsgHeartbeat", 9: "MsgHeartbeatResp", 10: "MsgUnreachable", 11: "MsgSnapStatus",
        12: "MsgCheckQuorum", 13: "MsgTransferLeader", 14: "MsgTimeoutNow", 15: "MsgReadIndex", 16: "MsgReadIndexResp",
        17: "MsgPreVote", 18: "MsgPreVoteResp", 19: "MsgStorageAppend", 20: "MsgStorageAppendResp",
        21: "MsgStorageApply", 22: "MsgStorageApplyResp", 23: "MsgForgetLeader",
    ]
}
