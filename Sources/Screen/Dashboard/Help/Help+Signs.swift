import Canvas
import Drawing
import Script

extension Help {
    /// Returns the signs of the panes, with their meanings.
    static func signs(_ symbols: Symbols) -> [HelpGroup] {
        func sign(_ letters: String, _ sentence: String) -> HelpEntry {
            HelpEntry(symbols.isASCII ? Canvas.inASCII(letters) : letters, does: sentence)
        }
        return [
            HelpGroup(
                "Signs",
                sign("★ LEADER", "A tile in a bright colour is a leader. Every colour but red stands for a term."),
                sign("›n2", "The selected node, line or pane."),
                sign("log 9 commit 8", "This node's last index and its commit index."),
                sign(
                    "n2 n5 ○┃○ ✗",
                    "A tally: n2 and n5 say yes, two haven't answered, and one says no. A majority reaches the line."),
                sign("●●○┃○✗", "The same tally, where the names have no room."),
                sign("old ●●┃○ new ●○┃○", "Joint consensus. Each group needs its own majority."),
                sign("votes", "The tally of a candidate."),
                sign("can I win?", "PreVote: a follower asks this before it starts a term."),
                sign("heard", "The voters that this leader has just heard from, with itself."),
                sign("read", "The voters that have confirmed this leader for a read that waits."),
                sign("copies", "The voters that this leader knows to have its last entry."),
                sign("───━━━━━", "The time until this node starts an election, or until a leader's lease ends."),
                sign(
                    "─── held", "The same as timer held: a command such as hold-timer has stopped the election timer."),
                sign("245 behind", "Under traffic: this log lacks so many committed entries."),
                sign("slow lossy", "The node's messages take longer than usual, or some get lost."),
                sign("may not vote", "The node's disk was wiped, so it has forgotten its earlier votes."),
                sign("►", "A heartbeat, or a request that the history's newest line isn't about."),
                sign("▷", "The answer to one of these."),
                sign("x←1 ►", "An entry on its way to a follower."),
                sign("got x←1", "The follower has this entry on disk."),
                sign("×", "A message that gets lost here."),
                sign("n1–n3 cut", "A cut link. With an arrow, it is cut in one direction only."),
                sign("yes ▷ waits", "A message that a lesson or the command hold keeps on its link."),
                sign("█▄▄", "The wall of a partition."),
                sign("░░░", "The preview of a wall."),
                sign("[t2 x←1]", "An entry of term 2 that this node doesn't know to be committed."),
                sign("▐t2 x←1▌", "A filled box: this node knows that the entry is committed."),
                sign("╎t2 x←1╎", "An entry on the disk of a node that is down."),
                sign("▐t2 …▌", "A band: several entries of term 2. Their indices are above it."),
                sign("▐t2–5▌", "A band of the terms 2 to 5, which have no room for a band each."),
                sign("…", "A band in which a snapshot or the committed part ends. Enlarge Logs to see it."),
                sign("…9", "A band in which this log ends, at index 9."),
                sign("6 voters", "An entry that changes the members, like learner n6 and old+new voters."),
                sign("snap", "The entries that a snapshot has replaced."),
                sign(
                    "retry: skipped", "An entry with a write that the log already has. Once committed, it is skipped."),
                sign("✗ nx x←1", "A setnx, cas or incr that changed nothing, because its condition failed."),
                sign("━━┫", "The entries up to here are committed in the cluster."),
                sign("↑", "The leader's nextIndex for a log that differs from its own."),
                sign("nextIndex 4", "The same as a number. Where there is room, the matchIndex follows."),
                sign("‹t3›", "The leader's entry that its request compares with a follower's."),
                sign("=t3=", "The follower has the same entry, so it accepts the request."),
                sign("≠t2≠", "The follower's entry is of another term, so it refuses the request."),
                sign("none", "The follower has no entry there, so it refuses the request."),
                sign("t2×", "An entry that the request on its way will remove."),
                sign("stale", "In Store: the node hasn't applied a committed write to the underlined key."),
                sign("■", "On the timeline, in the chart and in History: a fault."),
                sign("□", "In the chart and in History: a repair."),
                sign("▼", "In the chart: a setting has changed, such as a latency."),
                sign("▁▁▁", "In the chart, in red: no call was answered."),
                sign("─ term 2 ─", "On the timeline: the start of term 2."),
                sign("║", "Beside the ring: this is the past, or a what-if."),
                sign("!", "On an entry or the timeline: one of Raft's properties is broken here."),
                sign(symbols.whatIf, "On the timeline: the start of a what-if."),
                sign("–", "This store lacks the key; or the node is down, and has lost its commit index and store."),
                sign("?", "The dashboard can't see this, such as the store of your own Raft."))
        ]
    }
}
