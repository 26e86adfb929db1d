import RaftCore

extension Skipped {
    /// What the node did without the rule, as a sentence without its subject.
    package var deed: String { Rule(name: rule)?.omission ?? "goes against it" }

    /// The section of the paper or thesis that has the rule.
    package var section: String? { RuleLine.allCases.first { $0.rule?.name == rule }?.section }

    var explanation: Explanation { Explanation("skips the rule \(rule): it \(deed)", section, .important) }
}

extension Rule {
    fileprivate var omission: String {
        switch self {
        case .stepDownOnLaterTerm: "keeps its role and its leader in a later term"
        case .refuseEarlierTerm: "accepts a message of an earlier term"
        case .majorityElects: "leads without the votes of a majority"
        case .voteOncePerTerm: "votes for a second candidate in one term"
        case .electionRestriction: "votes for a candidate whose log is less up to date than its own"
        case .logMatching: "accepts entries although the one before them differs"
        case .truncateOnlyOnConflict: "removes entries that conflict with none"
        case .truncateWholeTail: "keeps the entries after a conflicting one"
        case .majorityCommits: "commits an entry that no majority stores"
        case .commitOnlyOwnTerm: "commits an entry of an earlier term by counting its copies"
        case .commitOnlyProven: "commits entries that may differ from the leader's"
        case .persistBeforeReply: "sends a message that relies on data not yet on disk"
        case .rememberIdentity: "treats a node with a replaced disk as a voter"
        case .configurationAfterOwnCommit: "changes the members before a commit in its own term"
        case .oneChangeAtATime: "changes the members while another change is open"
        case .jointNeedsBothMajorities: "decides without a majority of the old voters"
        case .readIndexNeedsOwnTermCommit: "serves a read before a commit in its own term"
        case .readIndexNeedsMajority: "answers a read without asking a majority"
        case .leaseExpires: "answers a lease read without a valid lease"
        case .exactlyOnce: "logs a write without its session, so a retry is applied again"
        case .keepMatchingSuffix: "fetches a snapshot that will replace a matching log"
        case .snapshotHoldsSessions: "leaves the clients' sessions out of its snapshot"
        case .answerByIndexAndTerm: "answers a client with the result of another entry"
        }
    }
}
