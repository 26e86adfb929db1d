import Shell
import ArgumentParser
import RaftCore
import RaftStorage

/// `raft-tui salvage`: makes a stopped node the only member of a new cluster.
struct SalvageNode: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "salvage",
        abstract: "Start a new cluster from one node, after a majority has lost its disks.",
        discussion: """
            Without --force, it only prints what it would do. Exit status: 0, or 2 if the disk is in use, damaged or empty.
            """)

    @Argument(help: "The directory of the stopped node, like data/n1.", completion: .directory)
    var directory: String

    @Flag(help: "Change the disk. Acknowledged writes can be lost.")
    var force = false

    func run() throws {
        // The copy goes next to the directory, however its path is written.
        let path = try Files.realPath(directory)
        // Look first, because locking creates a file.
        guard try Identity.read(from: try DirectoryDisk(readingOnly: path)) != nil else {
            throw Failure("\(directory) is not a node's directory: name one like data/n1")
        }
        let disk = try DirectoryDisk(path: path)
        guard let salvage = try Salvage(reading: disk), salvage.recovered.log.lastIndex > .zero else {
            throw Failure("\(directory) has no entries: choose another node's directory")
        }
        let node = salvage.identity.node
        guard salvage.members != salvage.newMembers else {
            return Console.print("\(node) is already the only member of its cluster: start it")
        }
        Console.print(SalvageNode.consequences(of: salvage))
        let copy = disk.copyPath
        guard force else {
            return Console.print("Nothing was changed. With --force, the disk is copied to \(copy), and then changed.")
        }
        try disk.copyBeforeSalvage()
        try salvage.carryOut(on: disk, random: .random(in: .min ... .max))
        Console.print([
            "Done: \(node) is the only member of a new cluster. Its former disk is in \(copy).",
            "Start \(node) as before. For each other node, \(SalvageNode.joining)",
        ])
    }

    private static let joining =
        "move its directory away, start it with --replaces, and type add N in raft-tui watch --secret-file."

    private static func consequences(of salvage: Salvage) -> [String] {
        let node = salvage.identity.node
        let log = salvage.recovered.log
        let repairs = salvage.recovered.repairs.map { "- Its log is repaired: \($0.sentence)." }
        return [
            "\(node), a member of \(salvage.members), becomes the only member of a new cluster.",
            "Its log ends at entry \(log.last). Of several survivors, choose the one with the highest term there, "
                + "and then the highest entry.",
            "- Acknowledged writes that \(node) hasn't received are lost.",
            "- All its entries become committed, also those whose clients got no answer.",
            "- If a majority of the old cluster still has its disks, it keeps serving, with different values. "
                + "Stop those nodes first.",
        ] + repairs + [""]
    }
}
