import ArgumentParser
import CommandLineIO
import RaftAudit
import RaftEvents
import TraceFiles

/// `raft-tui check`: audits a trace.
struct Check: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check Raft's properties and linearizability in a trace.",
        discussion: """
            Prints a verdict for each property, what broke it, and what could not be checked. Exit status: 0 if all \
            hold, 1 if one is broken, 2 if the trace can't be read, 3 if linearizability is undecided.
            """)

    @Argument(help: "The trace; - for standard input.", completion: .file())
    var file: String

    func run() throws {
        var audit = Audit()
        let trace = try TraceReader.read(file) { audit.check($0.kind, sequence: $0.sequence) }
        audit.finish()
        let all = audit.earlierFindings + audit.findings
        let rows = Property.allCases.flatMap { property in
            let findings = all.filter { $0.property == property }
            let verdict = findings.isEmpty ? audit.sentence(on: property) : "BROKEN"
            return [Console.Row(property.rawValue, verdict, isFailure: !findings.isEmpty)]
                + findings.map { Console.Row("", "event \($0.sequence): \($0.sentence)", isFailure: true) }
        }
        Console.print(list: rows)
        Console.print(sentence: "checked: \(trace.count) events, \(audit.clients.checked) results of clients")
        if audit.safety.unchecked > 0 {
            Console.print(
                sentence: "not checked: \(audit.safety.unchecked) events that depend on missing or very old ones")
        }
        if audit.clients.unchecked > 0 {
            let reason =
                audit.isMidway
                ? "on keys that were written before the trace began"
                : audit.isFromOutside ? "by other clients" : "with too many concurrent calls"
            Console.print(sentence: "not checked: \(audit.clients.unchecked) calls on several keys, or \(reason)")
        }
        if trace.missing > 0 {
            Console.print(
                sentence: "not checked: \(trace.missing) events missing from the trace, and what depends on them")
        }
        if let cut = trace.cut { Console.print(sentence: "not checked: \(cut)") }
        Console.print(conclusion: audit.conclusion(broken: Set(all.map(\.property)).count), isFailure: !all.isEmpty)
        if !all.isEmpty { throw ExitCode(1) }
        if audit.isUndecided { throw ExitCode(3) }
    }
}

extension Audit {
    /// The verdict on the whole trace, given the number of broken properties.
    fileprivate func conclusion(broken count: Int) -> String {
        if count > 0 {
            return count == 1 ? "Verdict: 1 property is BROKEN." : "Verdict: \(count) properties are BROKEN."
        }
        return isUndecided ? "Verdict: linearizability is undecided." : "Verdict: nothing that was checked is broken."
    }

    /// The verdict on a property that wasn't found broken.
    fileprivate func sentence(on property: Property) -> String {
        if isMidway { return "unknown: the cluster ran before the trace began" }
        if property == .linearizability, isUndecided { return "undecided: \(Audit.undecidedReason)" }
        guard isFromOutside else { return "holds" }
        guard let evidence = property.evidence else { return "unknown: it can't be seen from outside" }
        return isJudged(property) ? "holds, judged by \(evidence)" : "unknown: the trace has no \(evidence)"
    }
}

extension Property {
    /// The observations by which the audit judges this property of an etcd cluster; `nil` if no observation can show
    /// it.
    fileprivate var evidence: String? {
        switch self {
        case .electionSafety: "leaders' messages"
        case .leaderAppendOnly, .logMatching: "entries in messages and write-ahead logs"
        case .leaderCompleteness: "commit indices in leaders' messages"
        case .stateMachineSafety: "changes of the nodes' stores"
        // Messages aren't seen in the order in which they were sent.
        case .monotone: nil
        case .linearizability: "answers with a revision"
        case .promise: "votes and acknowledgements in messages"
        }
    }
}
