import Canvas
import Explanations
import Moment
import Picture
import RaftCore
import RaftEvents

/// The protocol's rules. Rules that were used just now are highlighted, with the node that used them, and so are rules
/// that are switched off.
package struct RulesPage: View {
    package let moment: Moment

    /// The rule on each line; `nil` for a heading.
    package static let rows: [RuleLine?] = RuleLine.Group.allCases.flatMap { group in
        [nil] + RuleLine.allCases.filter { $0.group == group }.map { Optional($0) }
    }

    var lines: [Page.Line] {
        let atWork = shownRulesAtWork
        return RuleLine.Group.allCases.flatMap { group in
            [Page.Line.heading(group.rawValue)]
                + RuleLine.allCases.filter { $0.group == group }.map { line(of: $0, atWork[$0]) }
        }
    }

    /// The last use of each rule up to the moment on the screen.
    private var shownRulesAtWork: RulesAtWork {
        guard let past = moment.run.past else { return moment.run.chronicle.rulesAtWork }
        // Under load, the moment on the screen may no longer be kept.
        let recent = timeline.indices.clamped(to: past.index - Self.rulesWindow..<past.index + 1)
        return recent.reduce(into: RulesAtWork()) { $0.apply(timeline[$1], index: $1) }
    }

    /// The number of events before an earlier moment that are searched for uses of rules.
    private static let rulesWindow = 5_000
    /// How long a rule stays highlighted after its use, in cluster time.
    private static let glow = Interval.milliseconds(60)

    private func line(of rule: RuleLine, _ firing: RulesAtWork.Firing?) -> Page.Line {
        let isOff = rule.rule.map { clusterState.settings?.rulesOff.contains($0.name) == true } ?? false
        let isLit = firing.map { now - $0.at <= Self.glow } ?? false
        let style: Style = isOff ? .fault : isLit ? .plain.bold : .plain
        // Whether another program keeps a rule isn't known.
        let isOn = rule.rule != nil && clusterState.shows(.settings)
        let mark = isOff ? "OFF " : isLit ? "\(symbols.atWork)   " : isOn ? "\(symbols.tick)   " : "    "
        if let skip = rule.rule.flatMap({ moment.run.shownRecent.rules.firstSkips[$0.name] }) {
            let text = "\(mark)first skipped by \(skip.node) at \(skip.at.clockText): \(rule.sentence)"
            return Page.Line(text, style, link: .showChecks(skip.index))
        }
        let use = firing.map { "\($0.node) \($0.at.clockText)" } ?? ""
        return Page.Line(
            [
                (Page.fitted(mark, to: 4), style), (Page.fitted(rule.sentence, to: 66), style),
                (Page.fitted(rule.section, to: 17), .faint), (use, isLit ? style : .faint),
            ], link: firing.map { .explain($0.index) })
    }
}
