import Script

extension Help {
    /// What etcd does differently from the paper and from this program's own nodes. Each entry fits into a line of 80
    /// columns.
    static let etcd = HelpGroup(
        "What differs in etcd",
        HelpEntry("MsgHeartbeat", does: "Heartbeats. /Msg lists them and all messages."),
        HelpEntry("Vote requests", does: "Not answered while the voter hears a leader."),
        HelpEntry("CheckQuorum", does: "Always on: a leader needs a majority to stay."),
        HelpEntry("PreVote", does: "On from etcd 3.5, off in 3.4."),
        HelpEntry("Learners", does: "New members may begin without a vote."),
        HelpEntry("Members", does: "Their names and changes are entries in the log."),
        HelpEntry("?x=1", does: "A key that another client changed: not checked."))
}
