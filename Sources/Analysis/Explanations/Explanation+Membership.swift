import RaftCore
import RaftEvents

// Explanations of membership changes (paper §6, thesis §4).

extension Configured {
    var explanation: Explanation {
        if members.isJoint {
            return Explanation(
                "joint consensus: needs majorities of both \(members.voters) and \(members.outgoing)", "§6", .important)
        }
        if let kept {
            return Explanation(
                "cancels the removal of \(kept): the voters are \(members.voters)", "thesis §4.2.1", .important)
        }
        guard !members.learners.isEmpty else {
            return Explanation(
                "uses new voters \(members.voters): a majority is \(members.majority)", "thesis §4.1", .important)
        }
        return Explanation(
            "has new learners \(members.learners): no vote until they have the log", "thesis §4.2.1", .important)
    }
}

extension ChangeRejected {
    var explanation: Explanation {
        let what = [added.isEmpty ? nil : "add \(added)", removed.isEmpty ? nil : "remove \(removed)"]
            .compactMap { $0 }.joined(separator: ", ")
        return Explanation("rejects the membership change (\(what)): \(reason.sentence)", "thesis §4.1", .important)
    }
}
