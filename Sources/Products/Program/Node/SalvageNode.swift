import ArgumentParser
import CommandLineIO
import RaftCore
import RaftStorage

/// `raft-tui salvage`: makes a stopped node the only member of a new cluster.
struct SalvageNode: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "salvage",
        abstract: "Start a new cluster from one node, after a majority has lost its disks.",
        discussion: """
            Without --force, it only prints what it would do. Exit status: 0, or 2 if the disk is in use, empty or unreadable.
            """)

    @Argument(help: "The directory of the stopped node, like data/n1.", completion: .directory)
    var directory: String

    @Flag(help: "Change the disk. Acknowledged writes can be lost.")
    var force = false

    func run() throws {
        do { try salvage() } catch StorageError.damaged(let file, let offset, let reason) {
            throw Failure(
                "\(file) is damaged at byte \(offset) (\(reason)), and the log needs it: salvage another node or a backup"
            )
        }
    }

    private func salvage() throws {
        // The copy goes next to the directory, however its path is written.
        let path = try Files.realPath(directory)
        // Look first, because locking creates a file.
        guard
            try DirectoryDisk(readingOnly: path).names().contains(where: {
                $0.hasPrefix("identity") || $0.hasPrefix("log-")
            })
        else {
            throw Failure("\(directory) is not a node's directory: name one like data/n1")
        }
        let disk = try DirectoryDisk(path: path)
        guard let salvage = try Salvage(reading: disk), salvage.recovered.log.lastIndex > .zero else {
            throw Failure("\(directory) has no entries that can be read: choose another node's directory, or a backup")
        }
        let node = salvage.identity.node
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
        "move its directory away, start it, and type add N in raft-tui watch --secret-file FILE ADDRESSES."

    private static func consequences(of salvage: Salvage) -> [String] {
        let node = salvage.identity.node
        let log = salvage.recovered.log
        let damage = salvage.damage.map {
            [
                "- \($0.file) is damaged at byte \($0.offset). All writes after entry \(log.lastIndex) are lost, also acknowledged ones."
            ]
        }
        let repairs = salvage.recovered.repairs.map { "- Its log is repaired: \($0.sentence)." }
        let clusterID = String(salvage.recovered.clusterID.number, radix: 16)
        return [
            "\(node), a member of \(salvage.members), becomes the only member of a new cluster.",
            "Its log ends at entry \(log.last), and has the cluster ID \(clusterID).",
            "Of several survivors with this ID, choose the one whose last entry has the highest term, "
                + "and then the highest index.",
            "A disk with another ID may be from a new cluster that empty nodes have founded: "
                + "raft-tui log shows what each disk holds.",
            "- Acknowledged writes that \(node) hasn't received are lost.",
            "- All its entries become committed, also those whose clients got no answer.",
            "- If a majority of the old cluster still has its disks, it keeps serving, with different values. "
                + "Stop those nodes first.",
        ] + (damage ?? []) + repairs + [""]
    }
}
