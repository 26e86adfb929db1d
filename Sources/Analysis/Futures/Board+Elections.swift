import Basics
import RaftCore

// A proof that the leader of a term T can't have been elected, although the board has an entry of term T.
//
// A node's "old log" is its log at the moment when it first reached term T or a later term. From that moment on, the
// node rejects the messages of earlier leaders, however late they arrive (§5.1). The "candidate's log" is the log with
// which T's leader was elected. It is the part of a log before the first entry of term T (Log Matching, §5.3). A
// "rival" is an entry of a term before T that is newer than the end of the candidate's log. T's leader has no rival.
//
// 1. A node with a rival in its old log didn't elect T's leader. Only a leader of term T can change the log of a node
//    in term T. So the node had its old log during the election, and refused its vote (§5.4.1), or it skipped term T.
// 2. A node that is still in an earlier term didn't vote in term T.
// 3. If a node is still in term T and has a rival, that rival was in its old log, because T's leader can't send it.
// 4. If a node is past term T and has a rival, that rival was in the old log of some node that is past term T. Either
//    the node had the rival in its own old log, or it received the rival from a leader of a term after T. That leader
//    had the rival earlier and didn't create it, so the same holds for that leader. This chain ends at an old log.
// 5. Two rivals on different branches are never in the same log (Log Matching). So step 4 gives one node per branch.
//
// Steps 2, 3 and 5 count different nodes. If the remaining nodes are no majority, term T had no leader (§5.2).
//
// A node whose term isn't given counts as past term T. That never raises the count: the node adds at most one branch,
// and only if it has a rival, in which case step 2 or 3 would count it too.

extension Board {
    /// The reason why a term with entries can't have had a leader; `nil` if the proof above applies to no term.
    ///
    /// The proof requires that ``brokenRule`` is `nil`.
    package var impossibleElection: String? {
        for term in Set(logs.joined()).sorted() {
            if let reason = missingMajority(in: term) { return reason }
        }
        return nil
    }

    private func missingMajority(in term: Term) -> String? {
        let candidate = longestLog(endingIn: term).filter { $0 < term }
        let earlier = logs.map { log in log.filter { $0 < term } }
        let terms = rows.map { $0.term ?? term.next }
        let withRival = rows.indices.filter { !candidate.end.isAtLeastAsUpToDate(as: earlier[$0].end) }

        let behind = rows.indices.filter { terms[$0] < term }
        let refusers = withRival.filter { terms[$0] == term }
        // For each branch, the first node that has all of it.
        var branches: [Int] = []
        for node in withRival where terms[node] > term {
            if branches.contains(where: { earlier[$0].starts(with: earlier[node]) }) { continue }
            branches = branches.filter { !earlier[node].starts(with: earlier[$0]) } + [node]
        }
        guard rows.count - behind.count - refusers.count - branches.count < majority else { return nil }

        func lastEntry(of log: [Term]) -> String { entry(at: log.count - 1, of: log).words }
        let rivals = branches.map { "\(lastEntry(of: earlier[$0])) (now on \([$0].names))" }
        let newer = refusers.map { "\([$0].names), which is still in that term" } + rivals.map { "a node with \($0)" }
        let count = newer.count.word("one log was", "\(newer.count) different logs were")
        return "no majority can have voted in term \(term)"
            + (behind.isEmpty ? "" : ", which \(behind.doing("hasn't", "haven't")) reached")
            + ". The candidate's log \(candidate.isEmpty ? "was empty" : "ended with \(lastEntry(of: candidate))"), "
            + "and \(count) already newer (§5.4.1): on \(newer.joined(separator: ", and on "))"
    }
}
