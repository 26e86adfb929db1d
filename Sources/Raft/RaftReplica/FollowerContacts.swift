import RaftCore

/// A leader's record of the followers that keep up with it.
///
/// An answer alone proves little, because a follower whose disk hangs still answers heartbeats. So an answer counts only
/// if the follower has stored all that was committed at its previous one.
struct FollowerContacts: Sendable {
    private struct Contact {
        let follower: Configuration.Member
        let time: Instant
        let commit: LogIndex
    }

    private var contacts: [Contact] = []
    /// The index that a node must have stored before it counts.
    let leastIndex: LogIndex

    init(from leastIndex: LogIndex = LogIndex(1)) { self.leastIndex = leastIndex }

    mutating func note(_ message: Message, match: LogIndex, commit: LogIndex, at now: Instant) {
        let follower = Configuration.Member(id: message.from, incarnation: message.incarnation)
        let contact = Contact(follower: follower, time: now, commit: commit)
        if let index = contacts.firstIndex(where: { $0.follower.id == message.from }) {
            if match >= contacts[index].commit { contacts[index] = contact }
        } else if match >= leastIndex {
            contacts.append(contact)
        }
    }

    /// Returns the followers that have answered within `window`, the latest first.
    func followers(within window: Interval, before now: Instant) -> [Configuration.Member] {
        contacts.filter { now - $0.time <= window }.sorted { $0.time > $1.time }.map { $0.follower }
    }
}
