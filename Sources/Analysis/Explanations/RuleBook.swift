import RaftCore

/// A rule of Raft. The rules are those of the paper's Figure 2 and later sections, and of the thesis.
package enum RuleLine: String, Hashable, Sendable, CaseIterable {
    case laterTerm, earlierTerm, persist, apply
    case electionTimeout, voteOnce, electionRestriction, logMatching, truncateOnConflict, truncateTail, commitProven
    case campaign, majorityElects
    case heartbeat, replicate, probe, majorityCommits, commitOwnTerm
    case readMajority, readOwnTerm, lease
    case takeSnapshot, sendSnapshot, keepSuffix, snapshotSessions
    case membersInLog, joint, oneChange, changeAfterCommit, identity
    case exactlyOnce, answerOwnEntry
    case preVote, leaderAlive, checkQuorum, transfer

    /// The subject of a rule.
    package enum Group: String, Hashable, Sendable, CaseIterable {
        case allServers = "All nodes"
        case followers = "Followers"
        case candidates = "Candidates"
        case leaders = "Leaders"
        /// Reads without a log entry.
        case reads = "Reads"
        /// Snapshots and compacted logs.
        case snapshots = "Snapshots"
        case members = "Members"
        /// Guarantees for clients.
        case clients = "Clients"
        /// The thesis's extensions of elections.
        case extensions = "Extensions"
    }

    package var group: Group {
        switch self {
        case .laterTerm, .earlierTerm, .persist, .apply: .allServers
        case .electionTimeout, .voteOnce, .electionRestriction, .logMatching, .truncateOnConflict, .truncateTail,
            .commitProven:
            .followers
        case .campaign, .majorityElects: .candidates
        case .heartbeat, .replicate, .probe, .majorityCommits, .commitOwnTerm: .leaders
        case .readMajority, .readOwnTerm, .lease: .reads
        case .takeSnapshot, .sendSnapshot, .keepSuffix, .snapshotSessions: .snapshots
        case .membersInLog, .joint, .oneChange, .changeAfterCommit, .identity: .members
        case .exactlyOnce, .answerOwnEntry: .clients
        case .preVote, .leaderAlive, .checkQuorum, .transfer: .extensions
        }
    }

    /// The rule in one sentence of at most 64 characters, without a full stop.
    package var sentence: String { text.sentence }
    /// The section of the paper or thesis, like `§5.4.1`.
    package var section: String { text.section }
    /// The setting that disables the rule; `nil` if it can't be disabled.
    package var rule: Rule? { text.rule }

    /// Returns the sentence of the rule that has this name in commands; the name itself if it is unknown.
    package static func sentence(ofRule name: String) -> String {
        allCases.first { $0.rule?.name == name }?.sentence ?? name
    }

    private var text: (sentence: String, section: String, rule: Rule?) {
        switch self {
        case .laterTerm:
            ("A node that sees a later term adopts it and becomes a follower", "§5.1", .stepDownOnLaterTerm)
        case .earlierTerm: ("A node rejects requests from an earlier term", "§5.1", .refuseEarlierTerm)
        case .persist: ("Term, vote and entries are on disk before a node answers", "Figure 2", .persistBeforeReply)
        case .apply: ("Committed entries are applied in log order", "§5.3", nil)
        case .electionTimeout: ("A follower without a leader starts an election after a timeout", "§5.2", nil)
        case .voteOnce: ("A node votes once per term, for the first candidate that asks", "§5.2", .voteOncePerTerm)
        case .electionRestriction:
            ("A node doesn't vote for a candidate with an older log", "§5.4.1", .electionRestriction)
        case .logMatching: ("A follower appends entries only if the previous entry matches", "§5.3", .logMatching)
        case .truncateOnConflict:
            ("A follower removes entries only if one conflicts", "§5.3", .truncateOnlyOnConflict)
        case .truncateTail: ("A conflicting entry is removed with all entries after it", "§5.3", .truncateWholeTail)
        case .commitProven:
            ("A follower commits only entries known to match the leader's", "Figure 2", .commitOnlyProven)
        case .campaign: ("A candidate starts a term, votes for itself and asks for votes", "§5.2", nil)
        case .majorityElects: ("A candidate needs the votes of a majority to lead", "§5.2", .majorityElects)
        case .heartbeat: ("A leader sends heartbeats, so that no election starts", "§5.2", nil)
        case .replicate: ("A leader sends each follower the entries that it lacks", "§5.3", nil)
        case .probe: ("A leader goes back to the last entry that a follower shares", "§5.3", nil)
        case .majorityCommits: ("An entry is committed when a majority has it on disk", "§5.3", .majorityCommits)
        case .commitOwnTerm: ("A leader counts copies only for entries of its own term", "§5.4.2", .commitOnlyOwnTerm)
        case .readMajority:
            ("A leader answers a read after a majority confirmed that it leads", "thesis §6.4", .readIndexNeedsMajority)
        case .readOwnTerm:
            ("No reads before an entry of the leader's term is committed", "thesis §6.4", .readIndexNeedsOwnTermCommit)
        case .lease: ("A lease read is answered only while no one else can be elected", "thesis §6.4.1", .leaseExpires)
        case .takeSnapshot: ("A snapshot on disk replaces the log entries that it covers", "§7", nil)
        case .sendSnapshot: ("A follower that needs compacted entries gets the snapshot", "§7", nil)
        case .keepSuffix: ("A snapshot that matches the log leaves the entries after it", "§7", .keepMatchingSuffix)
        case .snapshotSessions:
            ("A snapshot contains the results of the clients' last writes", "thesis §6.3", .snapshotHoldsSessions)
        case .membersInLog: ("New members apply as soon as their entry is in the log", "thesis §4.2", nil)
        case .joint: ("Joint consensus needs a majority of the old and the new voters", "§6", .jointNeedsBothMajorities)
        case .oneChange: ("Members change only after the previous change is complete", "thesis §4.1", .oneChangeAtATime)
        case .changeAfterCommit:
            ("Members change only after the leader committed in its term", "thesis §4.1", .configurationAfterOwnCommit)
        case .identity:
            ("A node whose disk was wiped can't vote until it is added again", "thesis §3.8", .rememberIdentity)
        case .exactlyOnce: ("A write that a client retries is applied once", "thesis §6.3", .exactlyOnce)
        case .answerOwnEntry:
            ("A client gets the result of its own entry, by index and term", "§5.3", .answerByIndexAndTerm)
        case .preVote: ("A node asks for pre-votes before it starts an election", "thesis §9.6", nil)
        case .leaderAlive: ("No vote while a leader is alive or may hold a lease", "thesis §4.2.3", nil)
        case .checkQuorum: ("A leader steps down when no majority answers", "thesis §6.2", nil)
        case .transfer: ("A transfer target has the whole log and starts an election now", "thesis §3.10", nil)
        }
    }
}
