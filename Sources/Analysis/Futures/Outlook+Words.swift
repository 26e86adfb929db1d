import RaftCore

extension Outlook {
    package static let premise: String = "if all nodes restart with the disks that they have now"

    /// The way in which a voter's log is more up to date than a candidate's (paper §5.4.1).
    package enum Refusal: String, Sendable {
        case laterTerm = "later last term"
        case longerLog = "same last term, longer log"
    }

    package func refusal(of voter: Int, to node: Int) -> Refusal? {
        let (own, other) = (board.end(of: node), board.end(of: voter))
        return own.isAtLeastAsUpToDate(as: other) ? nil : other.term > own.term ? .laterTerm : .longerLog
    }

    /// All answers as text.
    package var lines: [String] {
        let nodes = board.rows.enumerated().flatMap { node, row in
            let state = row.isDown ? "down" : "voters: \(voters(for: node).names)"
            return [
                "\([node].names): \(row.log.text) (term \(row.term ?? .zero); \(state))",
                "    " + sentences(about: node),
            ]
        }
        return ["Who can win:"] + nodes + ["", "The entries, \(Outlook.premise):"]
            + board.entries.map { sentence(about: $0) }
    }

    /// Returns a node's chance, its votes, and the reasons of the others.
    package func sentences(about node: Int) -> String {
        let name = [node].names
        let votes = "\(voters(for: node).count) of \(board.rows.count) votes"
        let verdict =
            switch chance(of: node) {
            case .now: "\(name) can win now, with \(votes)."
            case .never: "\(name) can never win with this log."
            case .later: "\(name) can win only later, after \(condition(for: node))."
            }
        let term = board.lastTerm
        let outlook =
            " A majority has reached term \(term) to elect its leader, so \(name) needs term \(term.next) or later."
        return verdict + (chance(of: node) == .later && !refusals(to: node).isEmpty ? " For now," : "")
            + refusals(to: node)
            + (chance(of: node) == .now && board.end(of: node).term < term && board.rows[node].term ?? term <= term
                ? outlook : "")
    }

    func refusals(to node: Int) -> String {
        [Refusal.laterTerm, .longerLog].map { reason in
            let nodes = board.rows.indices.filter { !board.rows[$0].isDown && refusal(of: $0, to: node) == reason }
            return nodes.isEmpty ? "" : " \(nodes.doing("refuses", "refuse")): \(reason.rawValue)."
        }.joined()
    }

    private func condition(for node: Int) -> String {
        guard let way = ways[node], !way.isEmpty else {
            let down = board.logs.voters(for: node).filter { board.rows[$0].isDown && $0 != node }
            let own = board.rows[node].isDown ? ["it"] : []
            let missing = board.majority - voters(for: node).count - own.count
            let others = missing <= 0 ? [] : [missing < down.count ? "\(missing) of \(down.names)" : down.names]
            return (own + others).joined(separator: " and ") + (own.count + max(0, missing) > 1 ? " are" : " is")
                + " back"
        }
        let followers = board.rows.indices.filter { follower in way.contains { $0.copies[follower] > 0 } }
        return
            "\(way.count == 1 ? [way[0].leader].names + " has" : "other leaders have") overwritten newer entries on \(followers.names)"
    }

    /// Returns an entry's fate with its reason.
    package func sentence(about entry: LogPosition) -> String {
        let copies = "\(board.holders(of: entry).count) of \(board.rows.count) disks"
        let verdict = "Entry \(entry.index) of term \(entry.term), on \(copies), is \(fate(of: entry).rawValue):"
        guard let keeper = winner(having: true, entry), let rival = winner(having: false, entry) else {
            let having = fate(of: entry) == .safe ? "without" : "with"
            return
                "\(verdict) no node \(having) it can win, because a log has to be as up to date as those of a majority (§5.4.1)."
        }
        let end = board.end(of: rival)
        let reason = end.term > entry.term ? ", as its log ends in the later term \(end.term)" : ""
        return "\(verdict) \([rival].names) lacks it and can win\(chance(of: rival) == .now ? reason : " later"). "
            + "\([keeper].names) has it and can win\(chance(of: keeper) == .now ? ", too" : " later")."
    }
}
