import Futures
import RaftCore
import RaftEvents
import ScreenContent

/// The contents of the view of the futures, for a terminal and for a browser.
package struct FuturesPicture: Sendable {
    package struct Row: Sendable {
        package let node: NodeID
        package let disk: Board.Row
        package let boxes: [Box]
        /// The node's chance in words; empty if the logs can't exist.
        package let chance: String
        /// The node's answer to the chosen candidate, the longest wording first; empty while an entry is chosen.
        package var vote: [String] = []
        package var isVoteGranted: Bool = false
    }

    package struct Box: Sendable {
        package let entry: LogPosition
        /// `nil` if the logs can't exist.
        package let fate: Outlook.Fate?
    }

    package let board: Board
    package private(set) var rows: [Row]
    /// The typed board's leader as an edited board keeps it, such as `leader=1 term=7`; `nil` if it has none.
    package let leaderOptions: String?
    package let chosenEntry: LogPosition?
    /// The chosen node; `nil` while an entry is chosen.
    package let candidate: NodeID?
    /// The answer for the chosen node or entry.
    package private(set) var answer: String

    package init(_ moment: Moment) throws(BoardError) {
        let impossible = moment.activeLesson?.typed.flatMap { $0.given.brokenRule == nil ? nil : $0 }
        let outlook = impossible == nil ? try moment.outlook() : nil
        let board = outlook?.board ?? impossible?.given ?? Board([])
        self.board = board
        let given = moment.activeLesson?.typed?.given
        leaderOptions = given?.leader.map { "leader=\($0 + 1)" + (given?.leaderTerm.map { " term=\($0)" } ?? "") }
        rows = board.rows.enumerated().map { node, disk in
            let entries = disk.log.indices.map { board.entry(at: $0, of: disk.log) }
            return Row(
                node: NodeID(node + 1), disk: disk, boxes: entries.map { Box(entry: $0, fate: outlook?.fate(of: $0)) },
                chance: outlook?.chance(of: node).rawValue ?? "")
        }
        let selected = min(Int(moment.selected.rawValue), board.rows.count) - 1
        chosenEntry = moment.chosenEntry
        candidate = chosenEntry == nil && outlook != nil ? NodeID(selected + 1) : nil
        answer = impossible?.origin.explanation ?? ""
        defer { answer = moment.run.spokenNames.put(into: answer) }
        guard let outlook else { return }
        if let chosenEntry {
            let isKnown = board.holders(of: chosenEntry).contains {
                chosenEntry.index.rawValue <= (moment.clusterState[NodeID($0 + 1)]?.commit.rawValue ?? 0)
                    + moment.omittedEntries
            }
            let knowledge = isKnown ? " It is known to be committed." : " No node knows it to be committed."
            answer = outlook.sentence(about: chosenEntry) + (outlook.fate(of: chosenEntry) == .safe ? knowledge : "")
        } else {
            answer = (moment.hasCutLink ? "With all links healed, " : "") + outlook.sentences(about: selected)
            addVotes(for: selected, outlook)
        }
    }

    private mutating func addVotes(for candidate: Int, _ outlook: Outlook) {
        for voter in rows.indices {
            let refusal = outlook.refusal(of: voter, to: candidate)
            rows[voter].isVoteGranted = refusal == nil && !board.rows[voter].isDown
            rows[voter].vote =
                switch refusal {
                case _ where board.rows[voter].isDown: ["not while down", "down"]
                case .laterTerm: ["no: later last term", "no"]
                case .longerLog: ["no: log is longer", "no"]
                case nil: ["yes"]
                }
        }
    }
}
