import ArgumentParser
import CommandLineIO
import HTTP
import HTTPAPI

/// `raft-tui status`: prints the state of nodes that run as processes.
struct Status: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Print the state of nodes that run as processes.",
        discussion: """
            Exit status: 0 if a majority of the voters answers and there is a leader, 1 if not or if there are two clusters, 64 usage. \
            With --strict, any other problem gives 1, too.
            """)

    @OptionGroup var nodes: NodeAddresses

    @Flag(
        help:
            "Exit with 1 also if a node is down, has halted, has no vote, doesn't keep up, or reports a fault or a problem."
    )
    var strict = false

    func run() throws {
        let addresses = try nodes.list
        let table = StatusTable(zip(addresses, Survey.ask(addresses)).map { (address: $0, finding: $1) })
        Console.print(table.lines)
        try Console.flush()
        table.problems.forEach(Console.report)
        if strict, !table.unwellNodes.isEmpty {
            Console.report("not in order: \(table.unwellNodes.joined(separator: ", "))")
        }
        Console.report(table.trouble ?? table.stoppingAdvice)
        if table.trouble != nil || strict && !table.unwellNodes.isEmpty { throw ExitCode(1) }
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
