import Effort
import RaftCore
import Testing

@testable import EtcdLogs

/// Logs of three members, whose leader n1 is followed by n2 in term 8. They are written here in every form that etcd
/// and the programs around it give them.
struct EtcdLogsTests {
    private struct Line {
        var member: Int
        /// In seconds since 03:04:00.
        var time: Double
        var text: String
        /// zap's fields.
        var fields: [String] = []
    }

    private static let ids = ["", "5a11ce0000000a01", "b0b5ca1e00000b02", "ca11ab1e00000c03"]

    /// The lines that every such election leaves.
    private static let election = [
        Line(member: 2, time: 7.1, text: "\(ids[2]) is starting a new election at term 7"),
        Line(member: 2, time: 7.2, text: "raft.node: \(ids[2]) lost leader \(ids[1]) at term 8"),
        Line(member: 3, time: 7.2, text: "raft.node: \(ids[3]) lost leader \(ids[1]) at term 8"),
        Line(member: 2, time: 7.3, text: "\(ids[2]) became leader at term 8"),
        Line(member: 2, time: 7.3, text: "raft.node: \(ids[2]) elected leader \(ids[2]) at term 8"),
        Line(member: 3, time: 7.4, text: "raft.node: \(ids[3]) elected leader \(ids[2]) at term 8"),
    ]

    private static let slowDisk = [
        Line(member: 1, time: 7.5, text: "raft.node: \(ids[1]) changed leader from \(ids[1]) to \(ids[2]) at term 8"),
        Line(member: 1, time: 8.5, text: "slow fdatasync", fields: ["took", "2.6s"]),
    ]

    private static let killed = [
        Line(
            member: 2, time: 5.9, text: "lost TCP streaming connection with remote peer",
            fields: [
                "remote-peer-id", ids[1], "error", "unexpected EOF",
            ])
    ]

    private enum Form: CaseIterable { case zap, docker, pod, kubectl, journald, console, capnslog }

    private static func write(_ line: Line, as form: Form) -> String {
        let clock = "03:04:0\(line.time)"
        let pairs = stride(from: 0, to: line.fields.count, by: 2).map {
            "\"\(line.fields[$0])\":\"\(line.fields[$0 + 1])\""
        }
        let json =
            #"{"level":"info","ts":"2026-01-02T\#(clock)Z","caller":"x.go:1","msg":"\#(line.text)""#
            + pairs.map { ",\($0)" }.joined() + "}"
        let quoted = json.replacing("\"", with: "\\\"")
        switch form {
        case .zap: return json
        case .docker: return #"{"log":"\#(quoted)\n","stream":"stderr","time":"2026-01-02T\#(clock)Z"}"#
        case .pod: return "2026-01-02T\(clock)Z stderr F \(json)"
        case .kubectl: return "[pod/etcd-n\(line.member)/etcd] \(json)"
        case .journald: return "Jan 02 03:04:0\(Int(line.time)) n\(line.member) k3s[12]: \(json)"
        case .console: return "2026-01-02T\(clock)Z\tinfo\tx.go:1\t\(line.text)\t{\(pairs.joined(separator: ","))}"
        case .capnslog:
            let text =
                switch line.text {
                case "slow fdatasync": "wal: sync duration of 2.6s, expected less than 1s"
                case let text where text.hasPrefix("lost TCP"):
                    "rafthttp: failed to read \(ids[1]) on stream Message (unexpected EOF)"
                default: "raft: \(line.text)"
                }
            return "2026-01-02 \(clock) I | \(text)"
        }
    }

    private func diagnose(_ files: [String: [String]]) -> Diagnosis {
        var collection = LogCollection()
        for (file, lines) in files.sorted(by: { $0.key < $1.key }) {
            collection.begin(file: file)
            for line in lines { Array(line.utf8).withUnsafeBytes { collection.read($0) } }
        }
        return Diagnosis.clusters(in: collection)[0]
    }

    @Test("the cause is the same in every form of the logs, with all members in one file, too")
    func forms() {
        for (lines, cause) in [(Self.slowDisk, ElectionCause.slowDisk), (Self.killed, .processEnded)] {
            let lines = (lines + Self.election).sorted { $0.time < $1.time }
            for form in Form.allCases {
                let files = Dictionary(grouping: lines) { "n\($0.member).log" }
                    .mapValues { $0.map { Self.write($0, as: form) } }
                #expect(diagnose(files).elections.map(\.fits.first?.cause) == [cause], "\(form)")
                guard form == .kubectl || form == .journald else { continue }
                let together = ["all.log": lines.map { Self.write($0, as: form) }]
                #expect(diagnose(together).elections.map(\.fits.first?.cause) == [cause], "\(form), in one file")
            }
        }
    }

    private func files(_ lines: [Line], as form: Form = .zap) -> [String: [String]] {
        Dictionary(grouping: lines.sorted { $0.time < $1.time }) { "n\($0.member).log" }
            .mapValues { $0.map { Self.write($0, as: form) } }
    }

    @Test("a log is asked for only if it wasn't given", arguments: [false, true])
    func missingLog(isGiven: Bool) {
        let own = [Line(member: 1, time: 1, text: "\(Self.ids[1]) became leader at term 7")]
        let report = WhyReport(diagnose(files(Self.election + (isGiven ? own : []))))
        #expect(report.lines.contains { $0.contains("may tell more") } != isGiven)
        #expect(report.json.contains(#""cause":"unknown""#))
    }

    @Test("members whose clocks differ by a time zone are aligned by their terms")
    func zones() {
        var files = files(Self.election + Self.slowDisk)
        files["n1.log"] = files["n1.log"]?.map { $0.replacing("T03:", with: "T05:") }
        #expect(diagnose(files).elections.map(\.fits.first?.cause) == [.slowDisk])
    }

    @Test("a log that repeats itself, or whose connection comes and goes, takes limited memory", .long)
    func memory() {
        let flapping = ["peer \(Self.ids[2]) became active", "peer \(Self.ids[2]) became inactive"]
        for (texts, count) in [(["slow fdatasync"], 10), (flapping, LineStore.linesMax + 1)] {
            let first = "1767225600 \(Self.ids[1]) became leader at term 7"
            let lines = (1...2 * LineStore.linesMax).map { "\(1_767_225_600 + $0) \(texts[$0 % texts.count])" }
            let diagnosis = diagnose(["n1.log": [first] + lines])
            #expect(diagnosis.logs.timelines[0].lines.count < count && diagnosis.state.latest?.term == 7)
        }
    }

    @Test("a message that would begin inside the one before it is left out")
    func overlap() {
        let damaged = "2026-01-02T03:04:09Z slow fdatasync \(Self.ids[3]) [term\t] became leader at term 9"
        let lines = Self.election.filter { $0.member == 2 }.map { Self.write($0, as: .zap) }
        #expect(diagnose(["n2.log": lines + [damaged]]).state.latest?.term == 8)
    }

    @Test("lines that are cut, mixed or damaged are handled", arguments: Effort.rounds(100, thorough: 2_000))
    func damage(seed: UInt64) {
        let written = Form.allCases.flatMap { form in (Self.election + Self.slowDisk).map { Self.write($0, as: form) } }
        let lines = (written + Pattern.all.map { "Jan 02 03:04:05 \($0.example)" }).map { Array($0.utf8) }
        var random = Generator(seed: seed)
        func below(_ limit: Int) -> Int { Int(random.below(UInt64(limit))) }
        var collection = LogCollection()
        collection.begin(file: "x.log")
        for _ in 0..<300 {
            var line = lines[below(lines.count)]
            switch below(5) {
            case 0: line.removeFirst(below(line.count))
            case 1: line.removeLast(below(line.count))
            case 2: line += lines[below(lines.count)]
            case 3: line[below(line.count)] = UInt8(below(256))
            default: break
            }
            line.withUnsafeBytes { collection.read($0) }
        }
        let reports = Diagnosis.clusters(in: collection).map { WhyReport($0, isAnonymous: true) }
        #expect(!reports.isEmpty)
        for text in reports.flatMap({ $0.lines + [$0.json] }) {
            #expect(!["alfa", "abcdef0", "x.log", "key:"].contains(where: text.contains), "\(text)")
        }
    }
}
