import RaftCore

// Raft state and alarms from a member's maintenance status.

extension RaftStatus {
    /// Converts a maintenance status, which doesn't include candidates, votes and the followers' progress.
    init(_ status: MaintenanceStatus) {
        self.init(
            id: status.id, term: status.term, vote: 0, commit: status.commit, applied: status.applied,
            lead: status.leader, role: status.leader == status.id ? .leader : .follower, progress: [:])
    }
}

extension MaintenanceStatus {
    /// The names of the member's own alarms, like `NOSPACE`. Its errors list those of all members, as
    /// `memberID:123 alarm:NOSPACE `.
    var alarms: [String] {
        errors.compactMap { error in
            let words = error.split(separator: " ")
            guard words.contains("memberID:\(id)") else { return nil }
            return words.first { $0.hasPrefix("alarm:") }.map { String($0.dropFirst(6)) }
        }
    }
}
