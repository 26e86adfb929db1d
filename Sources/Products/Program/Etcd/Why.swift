import ArgumentParser
import CommandLineIO
import EtcdLogs
import Platform

/// `raft-tui why`: explains the state and the elections of a cluster from etcd's ordinary logs.
struct Why: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Read etcd's logs: its elections, what each member wrote last, and what fits.",
        discussion: """
            Give the logs of all members, if you have them: files, directories, or - for standard input. Logs of etcd 3.3 to 3.6 \
            are read as journalctl, docker, kubectl and collectors write them, in JSON, CSV or pasted text, also with \
            gzip. The answer is Markdown. It says only what the lines prove, and nothing about the present. It \
            quotes no request, but it quotes errors, which can name a key: --anonymous leaves them out.
            """)

    @Argument(help: "Logs, directories with logs, or - for standard input.", completion: .file())
    var files: [String]

    @Option(help: ArgumentHelp("Only elections at this time, such as 03:12.", valueName: "time"))
    var at: String?

    @Flag(help: "Replace the names of members, hosts and files, and addresses.")
    var anonymous = false

    @Flag(help: "Print a JSON object for each cluster.")
    var json = false

    func validate() throws {
        guard let at, !Why.isTime(at) else { return }
        throw ValidationError("--at takes a time such as 03:12 or 2026-01-02 03:12, not \(at).")
    }

    private static func isTime(_ text: String) -> Bool {
        let clock = text.split { " T".contains($0) }.first { $0.contains(":") }?.prefix { !"Z.".contains($0) } ?? ""
        let isInRange = zip(clock.split(separator: ":"), [23, 59, 60]).allSatisfy { Int($0) ?? .max <= $1 }
        return !text.isEmpty && isInRange && (!text.contains(".") || !clock.isEmpty)
            && text.allSatisfy { $0.isNumber || " -:TZ.".contains($0) }
    }

    func run() throws {
        var collection = LogCollection()
        var misfits: [String] = []
        let inputs = try files.map { (path: $0, found: try LogInput.files(at: $0)) }
        let paths = inputs.flatMap(\.found)
        for (path, found) in inputs {
            if found.isEmpty { throw Failure("\(anonymous ? "a directory" : path) has no files") }
            var others: [String] = []
            for file in found {
                let count = collection.eventCount
                do {
                    guard let misfit = try LogInput.read(file, of: paths, isAnonymous: anonymous, into: &collection)
                    else { continue }
                    if collection.eventCount > count { misfits.append(misfit) } else { others.append(misfit) }
                } catch  where file != path { others.append("\(error)") }
            }
            // A directory may have other files, too.
            if others.count == found.count { misfits += others.prefix(1) }
        }
        var clusters = Diagnosis.clusters(in: collection)
        if clusters.isEmpty {
            for misfit in misfits.dropLast() { Console.report(misfit) }
            throw Failure(
                misfits.last ?? "no line shows which member it is about: give more of the log, with Raft's own lines")
        }
        for misfit in misfits { Console.report(misfit) }
        for copy in collection.copies.sorted() {
            Console.report("\(anonymous ? "a file" : copy) repeats lines of another file, which count once")
        }
        let setbacks = collection.setbacks
        if !setbacks.isEmpty {
            let files = anonymous ? "a log" : setbacks.sorted().joined(separator: ", ")
            Console.report(
                "the time goes back in \(files): if a clock was set back, give only the lines after that place")
        }
        if let at {
            clusters = clusters.compactMap { cluster in
                var cluster = cluster
                return cluster.keepElections(at: at) ? cluster : nil
            }
            if clusters.isEmpty {
                throw Failure("no election has ended at \(at): leave out --at to see outages and all elections")
            }
            if !json { Console.report("only the elections at \(at) are counted and shown") }
        }
        // Extracts of one cluster's logs may not name each other's members.
        let isApart = clusters.allSatisfy(\.listsVoters)
        var earlierNames: Set<String> = []
        for (index, cluster) in clusters.enumerated() {
            let report = WhyReport(cluster, isAnonymous: anonymous)
            if index > 0, !json { Console.print("") }
            if clusters.count > 1, !json {
                let doubt =
                    isApart
                    ? []
                    : [
                        "raft-tui finds no member that these logs share with the others, but they may be of the same cluster.",
                        "",
                    ]
                let title = "# \(isApart ? "Cluster" : "Part") \(index + 1) of \(clusters.count): \(report.memberNames)"
                let isSuccessor = !earlierNames.insert(WhyReport(cluster).memberNames).inserted
                let remark = [
                    "These members came earlier, with the same names and other IDs, as before a restore.", "",
                ]
                Console.print([title, ""] + (isSuccessor ? remark : doubt))
            }
            Console.print(json ? [report.json] : report.lines)
        }
    }
}
