import Basics
import RaftCore

// A tally as marks, and in sentences. Each list has the same content in several lengths, the longest first.

extension Tally {
    /// The marks of all groups, with names and with dots: `n4 n5 ○┃○ ✗` and `●●○┃○✗`.
    ///
    /// The first form is padded to the width that it has when all voters say yes, so it keeps fitting while it fills.
    package var marks: [String] {
        let named = lines(isNamed: true).joined(separator: " ")
        let open = groups.flatMap { $0.voters.subtracting(yes) }
        let padding = open.reduce(0) { $0 + "\($1)".count - 1 }
        return [named + String(repeating: " ", count: padding), lines(isNamed: false).joined(separator: " ")]
    }

    /// Returns a line for each group: `old n1 ○┃○`.
    package func lines(isNamed: Bool) -> [String] {
        groups.map { ($0.name.isEmpty ? "" : $0.name + " ") + marks(of: $0, isNamed: isNamed) }
    }

    /// Returns the whole tally in one line, after what is counted.
    package func words(after subject: String) -> [String] {
        let bare = groups.map { marks(of: $0, isNamed: false) }.joined(separator: " ")
        return marks.map { "\(subject) \($0)" } + [marks[1], bare]
    }

    /// Returns the voters that say yes, then those without an answer, and then those that say no. A line follows the
    /// place that completes a majority.
    private func marks(of group: Group, isNamed: Bool) -> String {
        let refusals = group.voters.intersection(no).count
        var places = group.voters.intersection(yes).map { isNamed ? "\($0)" : "●" }
        places += Array(repeating: "○", count: group.voters.count - places.count - refusals)
        places += Array(repeating: "✗", count: refusals)
        let gap = isNamed ? " " : ""
        guard showsNeed else { return places.joined(separator: gap) }
        return places.prefix(group.needed).joined(separator: gap) + "┃"
            + places.dropFirst(group.needed).joined(separator: gap)
    }

    // MARK: - In a sentence

    /// `2 of 5`, or `1 of 3 old and 3 of 5 new`.
    var share: String { sentence { "\(count(in: $0)) of \($0.voters.count)" } }
    /// `2`, or `1 old and 3 new`.
    var countInWords: String { sentence { "\(count(in: $0))" } }
    /// `1 copy`, or `copies on 1 old and 3 new voters`.
    var copiesInWords: String {
        groups.count == 1 ? yes.count.of("copy", "copies") : "copies on \(countInWords) voters"
    }
    /// `3`, or `2 old and 3 new`.
    var needInWords: String { sentence { "\($0.needed)" } }

    /// Returns `2 of the 3 votes that it needs`. "Has 2, and needs 3" would read as three more.
    func progress(counting things: String) -> String {
        if groups.count == 1, !isMajority { return "\(countInWords) of the \(needInWords) \(things) that it needs" }
        return "\(countInWords) \(things), and a majority is \(needInWords)"
    }

    /// The statement that there is no majority. During joint consensus, it names the groups without one.
    var lackInWords: String {
        let names = lackingGroups.map { $0.name }.filter { !$0.isEmpty }
        return names.isEmpty
            ? "There is no majority" : "The \(names.joined(separator: " and the ")) voters lack a majority"
    }

    /// The tally for a screen reader.
    package var spoken: String {
        let answers = [(nodes: yes, word: "yes"), (nodes: no, word: "no")].filter { !$0.nodes.isEmpty }
        let parts = answers.map { "\($0.word) from \($0.nodes.inWords)" } + [share]
        return (parts + (showsNeed ? ["a majority is \(needInWords)"] : [])).joined(separator: ", ")
    }

    private func sentence(_ number: (Group) -> String) -> String {
        groups.map { number($0) + ($0.name.isEmpty ? "" : " " + $0.name) }.joined(separator: " and ")
    }
}
