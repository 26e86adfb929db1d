import ArgumentParser
import CommandLineIO
import StandaloneNode

/// `raft-tui log`: prints the content of a node's disk.
struct ShowLog: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "log",
        abstract: "Print what is on a node's disk: its term, vote and log.",
        discussion: "Exit status: 0, or 2 if the log is damaged or can't be read.")

    @Argument(help: "The node's directory, like data/n1.", completion: .directory)
    var directory: String

    func run() throws {
        let listing = try LogListing(path: directory)
        Console.print(listing.lines)
        if listing.isDamaged {
            throw Failure("\(directory) is damaged (see DAMAGED above): the node can't start from it")
        }
    }
}
