import Canvas
import DashboardState
import Explanations
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// The protocol's rules. Those that were used just now are bold, and only one that is switched off has a mark.
package struct RulesPage: View {
    package let moment: Moment

    /// The rule on each line; `nil` for a heading.
    package static let rows: [RuleLine?] = RuleLine.Group.allCases.flatMap { group in
        [nil] + RuleLine.allCases.filter { $0.group == group }.map { Optional($0) }
    }

    func lines(columns: Int) -> [Page.Line] {
        let atWork = shownRulesAtWork
        return RuleLine.Group.allCases.flatMap { group in
            [Page.Line.heading(group.rawValue)]
                + RuleLine.allCases.filter { $0.group == group }.map { line(of: $0, atWork[$0], columns: columns) }
        }
    }

    /// The last use of each rule up to the moment on the screen.
    private var shownRulesAtWork: RulesAtWork {
        guard let past = moment.run.past else { return moment.run.derived.rulesAtWork }
        // Under load, the moment on the screen may no longer be kept.
        let recent = timeline.indices.clamped(to: past.index - Self.rulesWindow..<past.index + 1)
        return recent.reduce(into: RulesAtWork()) { $0.apply(timeline[$1], index: $1) }
    }

    /// The number of events before an earlier moment that are searched for uses of rules.
    private static let rulesWindow = 5_000
    /// How long a rule stays highlighted after its use, in cluster time.
    private static let glow = Interval.milliseconds(60)

    private func line(of rule: RuleLine, _ firing: RulesAtWork.Firing?, columns: Int) -> Page.Line {
        let isOff = rule.rule.map { clusterState.settings?.rulesOff.contains($0.name) == true } ?? false
        let isLit = firing.map { now - $0.at <= Self.glow } ?? false
        let style: Style = isOff ? .fault : isLit ? .plain.bold : .plain
        let sentence = (isOff ? "OFF " : "") + rule.sentence
        let section = rule.section.replacing("Figure", with: "Fig.")
        let room = min(columns, RulesPage.widthMax) - section.width
        var line = Page.Line([(sentence.padded(to: room, gap: 1), style), (section, .faint)])
        var remarks = line.pieces.width > columns + 1 ? ["\(sentence) (\(section))."] : []
        if let skip = rule.rule.flatMap({ moment.run.shownRecent.rules.firstSkips[$0.name] }) {
            remarks.append("It was first skipped by \(skip.node) at \(skip.at.historyTime).")
            line.link = .showChecks(skip.index)
        } else if let firing {
            remarks.append("It was last used by \(firing.node) at \(firing.at.historyTime).")
            line.link = .explain(firing.index)
        }
        line.detail = moment.run.spokenNames.put(into: remarks.joined(separator: " "))
        return line
    }

    /// The width beyond which a reference would be too far from its rule.
    private static let widthMax = 86
}
