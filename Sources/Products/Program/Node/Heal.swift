import ArgumentParser
import CommandLineIO
import HTTPAPI

/// `raft-tui heal`: undoes the faults of nodes that run as processes of their own.
struct Heal: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Undo all faults of nodes that run as processes of their own.",
        discussion: """
            Faults that were made in raft-tui watch last until they are undone. A wiped node gets its disk back. Exit status: 0 if none is left at the nodes \
            that answer, 1 if a node refuses, 64 usage.
            """)

    @OptionGroup var nodes: NodeAddresses

    @Option(help: "The file with the secret that the nodes were started with.")
    var secretFile: String

    func run() throws {
        let token = try SecretFile(secretFile, isForNodes: false).token
        let addresses = try nodes.list
        let found = zip(addresses, Survey.ask(addresses)).map { (address: $0, finding: $1) }
        guard found.contains(where: { $0.finding.faults != nil }) else {
            throw Failure("no node answers: start the nodes, or check their addresses")
        }
        let steps = try Healing.heal(found, token: token)
        Console.print(steps.map(\.report))
        if steps.contains(where: { $0.refusal != nil }) { throw ExitCode(1) }
    }
}
