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
                sign(
                    "1✓ 2· 3✗ needs 2", "1y 2. 3n needs 2",
                    "A tally: n1 says yes, n2 hasn't answered, and n3 says no. Two are a majority."),
                sign(
                    "old ✓·· new ✓·✓", "old y.. new y.y",
                    "A short tally in joint consensus. Each group needs its own majority."),
                HelpEntry("votes", does: "The tally of a candidate."),
                HelpEntry("can I win?", does: "A follower asks for pre-votes, before it starts a term."),
                HelpEntry("heard", does: "The voters that this leader has just heard from, with itself."),
                HelpEntry("read", does: "The voters that have confirmed this leader for a read that waits."),
                HelpEntry("copies", does: "The voters that this leader knows to have its last entry."),
                sign("▰▰▰▱▱", "###..", "The time until this node starts an election. On a leader's card: its lease."),
                HelpEntry("timer held", does: "A command such as hold-timer has stopped the election timer."),
                HelpEntry("may not vote", does: "The node's disk was wiped, so it has forgotten its earlier votes."),
                sign("►", ">", "A heartbeat, or a request that the history's newest line isn't about."),
                sign("▷", "+", "The answer to one of these."),
                sign("x←1 ►", "x=1 >", "An entry on its way to a follower."),
                sign("got x←1", "got x=1", "The follower has this entry on disk."),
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
                sign("↑", "^", "The leader's nextIndex for a log that differs from its own."),
                HelpEntry("nextIndex 4", does: "The same as a number. Where there is room, the matchIndex follows."),
                sign("‹t3›", "<t3>", "The leader's entry that its request compares with a follower's."),
                sign("=t3=", "=t3=", "The follower has the same entry, so it accepts the request."),
                sign("≠t2≠", "#t2#", "The follower's entry is of another term, so it refuses the request."),
                HelpEntry("none", does: "The follower has no entry there, so it refuses the request."),
                sign("t2✕", "t2x", "An entry that the request on its way will remove."),
                HelpEntry(
                    "stale", does: "In Store: an underlined value differs from that of the node that has applied most."),
                sign("─✕─ term 2 ─", "-x- term 2 -", "On the timeline: a fault, and then the start of term 2."),
                HelpEntry("!", does: "On an entry or the timeline: one of Raft's properties is broken here."),
                sign("»", ">", "On the timeline: the start of a what-if."),
                sign(
                    "–", "-", "This store lacks the key; or the node is down, and has lost its commit index and store."),
                HelpEntry("?", does: "The dashboard can't see this, such as the store of your own Raft."))
        ]
    }
}
