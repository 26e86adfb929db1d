import RaftCore

/// The count towards a majority, with a mark for each voter: `votes n1 n2 ○┃○ ✗`.
///
/// During joint consensus, the old and the new voters are counted apart, and each group needs its majority (paper §6).
package struct Tally: Hashable, Sendable {
    /// The voters; during joint consensus, the old ones and then the new ones.
    package let groups: [Group]
    package let yes: NodeSet
    package let no: NodeSet
    /// False while the audience is asked a question that the size of a majority may answer.
    package private(set) var showsNeed: Bool = true

    package struct Group: Hashable, Sendable {
        /// `old` or `new`; empty outside joint consensus.
        let name: String
        package let voters: NodeSet

        package var needed: Int { Configuration.majority(of: voters) }
    }

    /// - Parameter members: The configuration in the log of the node that counts. Only its voters get marks.
    package init(_ members: Configuration, yes: NodeSet, no: NodeSet = []) {
        groups =
            members.isJoint
            ? [Group(name: "old", voters: members.outgoing), Group(name: "new", voters: members.voters)]
            : [Group(name: "", voters: members.voters)]
        self.yes = yes.intersection(members.electorate)
        self.no = no.intersection(members.electorate).subtracting(yes)
    }

    package var isMajority: Bool { lackingGroups.isEmpty }

    /// True if so many voters have refused that the others are no majority.
    var isLost: Bool { groups.contains { $0.voters.subtracting(no).count < $0.needed } }

    var lackingGroups: [Group] { groups.filter { count(in: $0) < $0.needed } }

    func count(in group: Group) -> Int { group.voters.intersection(yes).count }

    func hidingNeed(_ hides: Bool) -> Tally {
        var tally = self
        tally.showsNeed = !hides
        return tally
    }
}
