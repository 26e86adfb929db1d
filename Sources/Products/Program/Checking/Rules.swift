import ArgumentParser
import CommandLineIO
import Explanations
import RaftCore

/// `raft-tui rules`: lists the safety rules.
struct Rules: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the safety rules of Raft.")

    func run() {
        let rows = RuleLine.allCases.compactMap { line in line.rule.map { Console.Row($0.name, line.sentence) } }
        Console.print(list: rows, heading: .init("rule", "meaning"))
    }
}
