import Shell
import ArgumentParser
import Explanations
import RaftCore

/// `raft-tui rules`: lists the safety rules.
struct Rules: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the safety rules of Raft.")

    func run() {
        Console.print(heading: "rule  meaning")
        for line in RuleLine.allCases {
            if let rule = line.rule { Console.print("\(rule.name)  \(line.sentence)") }
        }
    }
}
