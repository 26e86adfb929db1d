import Script
import Views

extension Help {
    /// Returns the signs of the picture and of the panes, with their meanings.
    static func signs(_ symbols: Symbols) -> [HelpGroup] {
        func sign(_ letters: String, _ ascii: String, _ sentence: String) -> HelpEntry {
            HelpEntry(symbols.isASCII ? ascii : letters, does: sentence)
        }
        return [
            HelpGroup(
                "Picture",
                sign("★ LEADER", "* LEADER", "A filled card is a leader. Every colour but red stands for a term."),
                HelpEntry("heard 3 of 5", does: "The voters that this leader has just heard from, with itself."),
                sign("▰▰▰▱▱", "###..", "The time until this node starts an election."),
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
                HelpEntry("retry: skipped", does: "An entry with a write that the log already has. It isn't applied."),
                sign("━━┫", "==|", "The entries up to here are committed in the cluster."),
                HelpEntry("knows of 2/5", does: "The voters that the leader knows to have its last entry."),
                sign("↑", "^", "The leader's nextIndex for a log that differs from its own."),
                HelpEntry("nextIndex 4", does: "The same as a number. Where there is room, the matchIndex follows."),
                sign("‹t3›", "<t3>", "The leader's entry that its request compares with a follower's."),
                sign("=t3=", "=t3=", "The follower has the same entry, so it accepts the request."),
                sign("≠t2≠", "#t2#", "The follower's entry is of another term, so it refuses the request."),
                HelpEntry("none", does: "The follower has no entry there, so it refuses the request."),
                sign("t2✕", "t2x", "An entry that the request on its way will remove.")),
            HelpGroup(
                "Pane Nodes",
                sign("★", "*", "Leader."),
                sign("○", "o", "Follower."),
                sign("◐", "%", "Candidate: it asks for votes."),
                sign("◔", "?", "Pre-candidate: it asks whether it could win (PreVote)."),
                sign("◌", ",", "Learner: it gets the log and doesn't vote yet."),
                sign("‖", "=", "Paused."),
                sign("✕", "x", "Down."),
                HelpEntry("!", does: "Halted, because it found a broken invariant.")),
            HelpGroup(
                "Messages in the pane Cluster",
                sign("●", "@", "Entries for a follower (AppendEntries)."),
                sign("◦", ".", "Heartbeat: AppendEntries without entries."),
                sign("◂", "+", "Acknowledgement."),
                sign("◃", "!", "Rejection: the logs don't match, or the leader's term is old."),
                HelpEntry("?", does: "Request for a vote."),
                sign("✓", "y", "Vote."),
                sign("✗", "n", "Refused vote."),
                sign("▣", "#", "Part of a snapshot."),
                sign("◁", "-", "How much of a snapshot has arrived."),
                sign("◇", "r", "A follower asks up to which index it must have applied the log to answer a read."),
                sign("◆", "R", "The leader's answer to that."),
                sign("»", ">", "The leader asks another node to take over.")),
            HelpGroup(
                "Links in the pane Cluster",
                HelpEntry(symbols.cut, does: "Cut link."),
                HelpEntry("\(symbols.cut)1>2", does: "Link that is cut from n1 to n2 only."),
                HelpEntry("\(symbols.held)1>2", does: "Link on which messages from n1 to n2 are held.")),
            HelpGroup(
                "Pane Logs",
                HelpEntry("1", does: "Entry of term 1. Its cell is filled if this node knows that it is committed."),
                HelpEntry(symbols.nextMark, does: "The next entry that the leader will send (nextIndex)."),
                HelpEntry(symbols.matchMark, does: "The last entry that the leader knows to match (matchIndex).")),
        ]
    }
}
