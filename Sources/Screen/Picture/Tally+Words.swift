import RaftCore
import RaftEvents

// A tally as marks, and in sentences. Each list has the same content in several lengths, the longest first.

extension Tally {
    /// The marks of all groups, with the voters' numbers and without: `1✓ 2· 3✗` and `✓·✗`.
    package var marks: [String] {
        [true, false].map { isNumbered in groups.map { marks(of: $0, isNumbered: isNumbered) }.joined(separator: " ") }
    }

    /// `needs 3`, or `needs 2+3` for the old and the new voters; empty while that is a secret.
    package var need: String { showsNeed ? "needs " + groups.map { "\($0.needed)" }.joined(separator: "+") : "" }

    /// Returns a line for each group: `old 1✓ 2· 3· needs 2`.
    package func lines(isNumbered: Bool) -> [String] {
        groups.map { marks(of: $0, isNumbered: isNumbered) + (showsNeed ? " needs \($0.needed)" : "") }
    }

    /// Returns the whole tally in one line, after what is counted.
    package func words(after subject: String) -> [String] {
        let whole = [true, false].map { lines(isNumbered: $0).joined(separator: ", ") }
        let short = showsNeed ? ["\(marks[1]) \(need)"] : []
        return whole.map { "\(subject) \($0)" } + short + [marks[1]]
    }

    private func marks(of group: Group, isNumbered: Bool) -> String {
        // A place stands for a number only if no number is missing before it.
        let hasGap = group.voters.contains { Int($0.rawValue) > group.voters.count }
        let marks = group.voters.map { voter in
            (isNumbered || hasGap ? "\(voter.rawValue)" : "")
                + (yes.contains(voter) ? "✓" : no.contains(voter) ? "✗" : "·")
        }
        return (group.name.isEmpty ? "" : group.name + " ") + marks.joined(separator: isNumbered ? " " : "")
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
        return (parts + (showsNeed ? ["needs \(needInWords)"] : [])).joined(separator: ", ")
    }

    private func sentence(_ number: (Group) -> String) -> String {
        groups.map { number($0) + ($0.name.isEmpty ? "" : " " + $0.name) }.joined(separator: " and ")
    }
}
