/// The answer of `why` for one cluster, as Markdown. It has only headings and ``ReportStatement``s.
package struct WhyReport {
    let diagnosis: Diagnosis
    let wording: ReportWording
    let story: OtherLines

    /// The numbers that fit on a screen.
    private static let earlierElectionsMax = 3
    private static let otherLinesMax = 5
    private static let complaintsMax = 2

    package init(_ diagnosis: Diagnosis, isAnonymous: Bool = false) {
        self.diagnosis = diagnosis
        let names = ReportNames(diagnosis, isAnonymous: isAnonymous)
        wording = ReportWording(names: names, day: diagnosis.state.latest?.line.knownTime)
        story = OtherLines(diagnosis.logs)
    }

    package var memberNames: String { wording.names.list(diagnosis.logs.timelines.map(\.id)) }

    /// A heading with its statements, and a line about what was left out.
    struct Section {
        var title: String
        var statements: [ReportStatement]
        var omission: String?
    }

    var sections: [Section] {
        var sections = [Section(title: "Last written", statements: diagnosis.lastLines)]
        if let (election, fits) = diagnosis.elections.last {
            let title = wording.sentences(.follows(.election(election)))[0]
            sections.append(Section(title: title, statements: diagnosis.statements(about: election, fits)))
        }
        let earlier = diagnosis.elections.dropLast()
        let hidden = earlier.count - WhyReport.earlierElectionsMax
        sections.append(
            Section(
                title: "Earlier elections",
                statements: earlier.suffix(WhyReport.earlierElectionsMax).flatMap {
                    [.follows(.election($0)), .fits($1)]
                },
                omission: hidden > 0 ? "\(hidden) more: `--at TIME` shows one, and `--json` all." : nil))
        let told = sections.flatMap(\.statements).compactMap { if case .wrote(let line, _) = $0 { line } else { nil } }
        let (statements, rest) = story.statements(besides: told, count: WhyReport.otherLinesMax)
        sections.append(
            Section(
                title: "Other lines", statements: statements, omission: rest > 0 ? "`--json` has \(rest) more." : nil
            ))
        return sections.filter { !$0.statements.isEmpty }
    }

    package var lines: [String] {
        let head = diagnosis.headline.flatMap(wording.sentences).map { $0 + "." }
        let horizon = diagnosis.logs.timelines.compactMap(\.horizon).max { $0.seconds < $1.seconds }
        let bold = diagnosis.state.hasNoLeader ? 2 : 1
        var lines = ["**\(head.prefix(bold).joined(separator: " "))**", head.dropFirst(bold).joined(separator: " ")]
        if let horizon { lines.append("The logs are long, so most lines before \(horizon.text) are left out.") }
        for section in sections {
            lines +=
                ["", "## \(section.title)"] + items(section.statements, isBrief: section.title == "Earlier elections")
            lines += section.omission.map { ["- \($0)"] } ?? []
        }
        return lines + complaints
    }

    /// Returns a list. Consequences and checks continue the item before them.
    ///
    /// - Parameter isBrief: Whether explanations are named without their checks.
    private func items(_ statements: [ReportStatement], isBrief: Bool) -> [String] {
        statements.reduce(into: []) { lines, statement in
            let sentences = wording.sentences(statement)
            switch statement {
            case .fits(let fits) where isBrief:
                lines[lines.count - 1] +=
                    ". It fits that " + fits.map(wording.sentence).joined(separator: ", or that ") + "."
            case .fits where sentences.count == 1: lines.append("- This fits: \(sentences[0])")
            case .fits:
                lines += ["- These fit, the likeliest first:"] + sentences.enumerated().map { "  \($0 + 1). \($1)" }
            case .follows(.outranked): lines[lines.count - 1] += ". \(sentences[0])."
            case .check(.alarms): lines[lines.count - 1] += ". Whether that still holds: \(sentences[0])"
            case .wrote, .follows, .check: lines.append("- \(sentences[0])")
            }
        }
    }

    /// The last warnings without a pattern, so that they aren't taken for the absence of a fault.
    private var complaints: [String] {
        let items = diagnosis.complaints.suffix(WhyReport.complaintsMax)
        guard !items.isEmpty, !wording.names.isAnonymous else { return [] }
        return ["", "## Warnings that raft-tui doesn't know"]
            + items.map { item in
                let time = item.time.map { "\($0.text(onDayOf: wording.day)) " } ?? ""
                return
                    "- \(time)\(wording.quote(item.text + (item.error.map { ": \($0)" } ?? ""))) (\(ReportWording.code("\(item.file):\(item.line)")))"
            }
    }
}
