import Essentials
import RaftCore

/// A member's Raft state, as etcd publishes it at `/debug/vars`.
struct RaftStatus: Hashable, Sendable {
    var id: UInt64
    var term: UInt64
    /// The candidate that got the member's vote in this term; 0 for none.
    var vote: UInt64
    var commit: UInt64
    var applied: UInt64
    /// The leader; 0 if the member knows none.
    var lead: UInt64
    var role: RoleName
    /// The leader's view of each member, including itself. Empty on other members.
    var progress: [UInt64: Progress]

    /// The leader's view of a member's log.
    struct Progress: Hashable, Sendable, Decodable {
        /// The last entry that is known to be in the member's log.
        var match: UInt64
        /// The next entry to send.
        var next: UInt64
        var state: State

        /// How entries are sent.
        enum State: String, Hashable, Sendable, Decodable {
            /// One message at a time, to find where the logs match.
            case probe = "StateProbe"
            /// Without waiting for responses.
            case replicate = "StateReplicate"
            case snapshot = "StateSnapshot"
        }
    }
}

extension RaftStatus: Decodable {
    private enum CodingKeys: String, CodingKey {
        case id, term, vote, commit, applied, lead, raftState, progress
    }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        func member(_ key: CodingKeys) throws -> UInt64 {
            try RaftStatus.member(try fields.decode(String.self, forKey: key))
        }
        id = try member(.id)
        vote = try member(.vote)
        lead = try member(.lead)
        term = try fields.decode(UInt64.self, forKey: .term)
        commit = try fields.decode(UInt64.self, forKey: .commit)
        applied = try fields.decode(UInt64.self, forKey: .applied)
        // For example `StateFollower`.
        let state = try fields.decode(String.self, forKey: .raftState)
        guard let name = RoleName(rawValue: state.dropFirst(5).lowercased()) else {
            throw EtcdFailure("invalid Raft state '\(state)'")
        }
        role = name
        progress = [:]
        for (name, value) in try fields.decode([String: Progress].self, forKey: .progress) {
            progress[try RaftStatus.member(name)] = value
        }
    }

    private static func member(_ text: String) throws -> UInt64 {
        guard let id = UInt64(text, radix: 16) else { throw EtcdFailure("invalid member id '\(text)'") }
        return id
    }

    /// Decodes the status from a response of `/debug/vars`; `nil` if the response has no valid status. Only this part
    /// of the response is decoded, because the rest is ten times as long.
    init?(debugVariables body: [UInt8]) {
        let label = Array(#""raft.status": "#.utf8)
        // Each variable has a line, in alphabetical order: this one is near the end.
        var rest = body[...]
        while let newline = rest.lastIndex(of: UInt8(ascii: "\n")) {
            let line = rest[(newline + 1)...]
            rest = rest[..<newline]
            guard line.starts(with: label) else { continue }
            let value = line.dropFirst(label.count)
            let json = value.last == UInt8(ascii: ",") ? value.dropLast() : value
            guard let status = try? JSONDecoder().decode(RaftStatus.self, from: Data(json)) else { return nil }
            self = status
            return
        }
        return nil
    }
}
