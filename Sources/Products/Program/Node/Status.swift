import Shell
import ArgumentParser
import HTTP
import HTTPAPI

/// `raft-tui status`: prints the state of nodes that run as processes.
struct Status: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Print the state of nodes that run as processes.",
        discussion: """
            Exit status: 0 if a majority of the members answers and there is a leader, 1 if not or if there are two clusters, 64 usage.
            """)

    @OptionGroup var nodes: NodeAddresses

    func run() throws {
        let addresses = try nodes.list
        let table = StatusTable(zip(addresses, Survey.ask(addresses)).map { (address: $0, finding: $1) })
        Console.print(table.lines)
        try Console.flush()
        table.problems.forEach(Console.report)
        guard let trouble = table.trouble else { return Console.report(table.stoppingAdvice) }
        Console.report(trouble)
        throw ExitCode(1)
    }
}

/// The nodes' HTTP addresses on the command line.
struct NodeAddresses: ParsableArguments {
    @Argument(help: "The nodes' HTTP addresses, like http://127.0.0.1:9001,http://127.0.0.1:9002.")
    var addresses: String

    var list: [NodeAddress] {
        get throws {
            do { return try NodeAddress.list(parsing: addresses) } catch { throw ValidationError("\(error).") }
        }
    }

    func validate() throws { _ = try list }
}
