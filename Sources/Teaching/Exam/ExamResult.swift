import Essentials
import Explanations
import OutsideView
import RaftAudit
import TextColumns

/// The result of a scenario, as `--json` prints it and a folder of results keeps it.
package struct ExamResult: Codable {
    /// The command that starts a node.
    var program: String
    package var name: String
    /// The rule that the scenario tests.
    var title: String
    package var verdict: Verdict
    /// What was found, or why nothing was.
    var reason: String?
    /// The rules of which the node has broken one; empty without a proof.
    var rules: [String] = []
    /// The digest of the files that the command names; `nil` without a folder of results.
    package var version: String?
    /// The seed of an exam in simulated time.
    var seed: UInt64?
    /// The user's corrections of the dialect, so that a program is examined again with others.
    var dialect: String?
    /// The commands that show and repeat the run.
    var commands: [String] = []

    package enum Verdict: String, Codable, CaseIterable, Sendable {
        case held, broken, suspected
        case notReached = "not reached"

        /// The word in a line. A proof must not be overlooked.
        var word: String { self == .broken ? "BROKEN" : rawValue }
    }

    /// The lines about it in the terminal.
    package var lines: [String] {
        let heading = name.padded(to: 18, gap: 1) + verdict.word
        let details =
            Finding.lines(about: rules) + (verdict == .broken && dialect != nil ? [GivenDialect.reservation] : [])
            + commands
        return [heading + (reason.map { ": \($0)" } ?? "")] + details.map { String(repeating: " ", count: 18) + $0 }
    }

    /// The result as JSON, on one line.
    package var json: String {
        let encoder = JSONEncoder.sorted()
        return String(decoding: (try? encoder.encode(self)) ?? Data(), as: UTF8.self)
    }
}

/// The results of a program.
package struct ExamSheet {
    let program: String
    package var results: [ExamResult] = []
    /// Why the program can't be examined.
    package var failure: String?

    package init(program: String) { self.program = program }

    func has(_ verdict: ExamResult.Verdict) -> Bool { results.contains { $0.verdict == verdict } }

    /// Returns a table of programs, with the mistakes to look at.
    package static func table(of sheets: [ExamSheet]) -> [String] {
        ["held  broken  suspected  not reached  program"]
            + sheets.flatMap { sheet in
                let counts = ExamResult.Verdict.allCases.map { verdict in
                    sheet.results.count { $0.verdict == verdict }
                }
                let cells = zip(counts, [4, 6, 9, 11]).map { String($0).rightAligned(in: $1) }
                let line = cells.joined(separator: "  ") + "  \(sheet.program)"
                return [line + (sheet.failure == nil ? "" : ": can't be examined")] + sheet.hints
            }
    }

    /// The scenarios that a teacher should look at.
    private var hints: [String] {
        [(ExamResult.Verdict.broken, "look at"), (.suspected, "perhaps")].compactMap { verdict, words in
            let names = results.filter { $0.verdict == verdict }.map(\.name)
            let indent = String(repeating: " ", count: 40)
            return names.isEmpty ? nil : "\(indent)\(words): \(names.joined(separator: ", "))"
        }
    }
}
