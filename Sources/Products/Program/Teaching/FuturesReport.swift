import Essentials
import Futures
import RaftCore

/// The output of `futures --json`.
struct FuturesReport: Encodable {
    private struct Node: Encodable {
        let node: Int
        let log: [UInt64]
        let term: UInt64?
        let isDown: Bool
        let canWin: String
        let voters: [Int]
        let refusals: [Refusal]
        let reason: String
        let electionScript: String?
    }

    private struct Refusal: Encodable {
        let node: Int
        let reason: String
    }

    private struct Entry: Encodable {
        let index: UInt64
        let term: UInt64
        let nodes: [Int]
        let fate: String
        let reason: String
        let lossScript: String?
        let commitScript: String?
    }

    private struct Leader: Encodable {
        let node: Int
        let term: UInt64
        let canLead: String
        let reason: String
    }

    /// The logs as they were read, and the user's names for their nodes.
    private let logs: [[UInt64]]
    private let names: [String?]
    private let canExist: String
    private let reason: String
    /// The logs of a larger cluster in which impossible logs can exist.
    private let canExistAmong: [[UInt64]]?
    private let leader: Leader?
    private var history: [String]?
    private var historyScript: String?
    private var termsAreChosen: Bool?
    private var premise: String?
    private var nodes: [Node]?
    private var entries: [Entry]?

    init(_ origin: Origin) {
        canExist = origin.verdict.rawValue
        reason = origin.sentence
        logs = origin.given.logs.map { $0.map(\.rawValue) }
        names = origin.given.rows.map(\.name)
        canExistAmong = origin.largerBoard?.logs.map { $0.map(\.rawValue) }
        leader = GivenLeader(origin.given).map {
            Leader(
                node: Int($0.node.rawValue), term: $0.term.rawValue, canLead: $0.verdict.rawValue, reason: $0.sentence)
        }
        guard origin.given.brokenRule == nil else { return }
        let (board, outlook) = (origin.board, Outlook(origin.board))
        history = origin.verdict == .yes ? origin.story : nil
        historyScript = try? origin.script()
        termsAreChosen = !origin.choice.isEmpty
        premise = Outlook.premise
        nodes = board.rows.enumerated().map { node, row in
            let refusals = board.rows.indices.filter { !board.rows[$0].isDown }.compactMap { voter in
                outlook.refusal(of: voter, to: node).map { Refusal(node: voter + 1, reason: $0.rawValue) }
            }
            return Node(
                node: node + 1, log: row.log.map(\.rawValue), term: row.term?.rawValue, isDown: row.isDown,
                canWin: outlook.chance(of: node).rawValue, voters: outlook.voters(for: node).map { $0 + 1 },
                refusals: refusals, reason: outlook.sentences(about: node),
                electionScript: try? outlook.script(electing: node))
        }
        entries = board.entries.map { entry in
            Entry(
                index: entry.index.rawValue, term: entry.term.rawValue, nodes: board.holders(of: entry).map { $0 + 1 },
                fate: outlook.fate(of: entry).rawValue, reason: outlook.sentence(about: entry),
                lossScript: try? outlook.script(for: entry, isCommitted: false),
                commitScript: try? outlook.script(for: entry, isCommitted: true))
        }
    }

    func json() throws -> String {
        let encoder = JSONEncoder.sorted(hasLines: true)
        return String(decoding: try encoder.encode(self), as: UTF8.self)
    }
}
