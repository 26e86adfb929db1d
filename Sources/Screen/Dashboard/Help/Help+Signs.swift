import Script
import Views

extension Help {
    /// Returns the signs of the panes, with their meanings.
    static func signs(_ symbols: Symbols) -> [HelpGroup] {
        func sign(_ letters: String, _ ascii: String, _ sentence: String) -> HelpEntry {
            HelpEntry(symbols.isASCII ? ascii : letters, does: sentence)
        }
        return [
            HelpGroup(
                "Signs",
                sign("★ LEADER", "* LEADER", "A filled card is a leader. Every colour but red stands for a term."),
                sign("›n2", ">n2", "The selected node."),
                HelpEntry("log 9 commit 8", does: "This node's last index and its commit index."),
                HelpEntry("heard 3 of 5", does: "The voters that this leader has just heard from, with itself."),
                sign("▰▰▰▱▱", "###..", "The time until this node starts an election. On a leader's card: its lease."),
                HelpEntry("timer held", does: "A command such as hold-timer has stopped the election timer."),
                HelpEntry(
                    "read: 2 of 5", does: "A read waits, and two nodes have confirmed that this node still leads."),
                HelpEntry("may not vote", does: "The node's disk was wiped, so it has forgotten its earlier votes."),
                sign("►", ">", "A heartbeat, and its direction."),
                sign("▷", "+", "The answer to a heartbeat or to entries."),
                sign("x←1 ►", "x=1 >", "An entry on its way to a follower."),
                sign("got x←1", "got x=1", "The follower has this entry on disk."),
                sign("?►", "?>", "A pre-vote: a node asks if it could win. The answer is ✓ or ✗."),
                sign("•►", "o>", "A message that the newest line isn't about, or whose words have no room."),
                sign("✕", "x", "A node that is down, a cut link, or a message that ends here."),
                sign("‖", "=", "A paused node, or a link that holds its messages."),
                sign("[t2 x←1]", "[t2 x=1]", "An entry of term 2 that this node doesn't know to be committed."),
                sign("▐t2 x←1▌", "#t2 x=1#", "A filled box: this node knows that the entry is committed."),
                sign("╎t2 x←1╎", ":t2 x=1:", "An entry on the disk of a node that is down."),
                sign("▐t2 …▌", "#t2 ~#", "A band: several entries of term 2. Their indices are above it."),
                sign("▐t2–5▌", "#t2-5#", "A band of the terms 2 to 5, which have no room for a band each."),
                sign(
                    "…", "~",
                    "A band in which a snapshot or the committed part ends. Enlarge Logs to see it."),
                sign("…9", "~9", "A band in which this log ends, at index 9."),
                HelpEntry("6 voters", does: "An entry that changes the members, like learner n6 and old+new voters."),
                HelpEntry("snap", does: "The entries that a snapshot has replaced."),
                HelpEntry("retry: skipped", does: "An entry with a write that the log already has. It isn't applied."),
                sign("━━┫", "==|", "The entries up to here are committed in the cluster."),
                HelpEntry("knows of 2/5", does: "The voters that the leader knows to have its last entry."),
                sign("↑", "^", "The leader's nextIndex for a log that differs from its own."),
                HelpEntry("nextIndex 4", does: "The same as a number. Where there is room, the matchIndex follows."),
                sign("‹t3›", "<t3>", "The leader's entry that its request compares with a follower's."),
                sign("=t3=", "=t3=", "The follower has the same entry, so it accepts the request."),
                sign("≠t2≠", "#t2#", "The follower's entry is of another term, so it refuses the request."),
                HelpEntry("none", does: "The follower has no entry there, so it refuses the request."),
                sign("t2✕", "t2x", "An entry that the request on its way will remove."),
                HelpEntry(
                    "*4 keys", does: "In Store: a value that has no room here is behind. Enlarge Store to see it."),
                HelpEntry("5*", does: "In Store: a value that is behind the node that has applied most."),
                sign("·", ".", "In Store: this node lacks the key. On the timeline: committed writes."),
                sign("✕2◐★", "x2?*", "On the timeline: a fault, then term 2 with its election and its new leader."),
                HelpEntry("!", does: "On an entry or the timeline: one of Raft's properties is broken here."),
                sign("»", ">", "On the timeline: the start of a what-if."),
                sign("–", "-", "The node is down. It keeps its commit index and its store only in memory."),
                HelpEntry("?", does: "The dashboard can't see this, such as the store of your own Raft."))
        ]
    }
}
