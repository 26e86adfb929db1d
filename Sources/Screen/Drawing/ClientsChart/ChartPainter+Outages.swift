import Canvas
import RaftCore
import ScreenContent
import TextColumns

// The lengths of the outages. A wide hole has its length inside, and a narrow one above it.

extension ChartPainter {
    var outageLabels: [Label] {
        guard let top = place.answers.first else { return [] }
        return outageGroups.flatMap { group in
            let first = group[0]
            let inside = group.count == 1 ? labels(inside: first) : []
            guard inside.isEmpty else { return inside }
            return [Label(text: text(of: group), row: top, column: column(of: group), style: .fault, time: first.start)]
        }
    }

    /// The outages from the left. Those whose labels would touch each other share one.
    private var outageGroups: [[Outage]] {
        var groups: [[Outage]] = []
        for outage in chart.outages {
            var group = [outage]
            while let before = groups.last, column(of: before) + text(of: before).width >= column(of: group) {
                group = groups.removeLast() + group
            }
            groups.append(group)
        }
        return groups
    }

    private func text(of group: [Outage]) -> String {
        let length = OutageTotal(group).length.outageText
        return group.count == 1 ? length : "\(length) (\(group.count))"
    }

    /// Returns the first column of a group's label. It is above the longest outage.
    private func column(of group: [Outage]) -> Int {
        let longest = group.max { $0.length < $1.length } ?? group[0]
        return max(0, min(chart.columns(of: longest).lowerBound, width - text(of: group).width))
    }

    /// Returns the lines in the middle of a hole; none if it is too narrow.
    private func labels(inside outage: Outage) -> [Label] {
        let hole = chart.hole(of: outage)
        let rows = place.answers.dropLast()
        let length = outage.length.outageText
        let forms = [["no answer", "for \(length)"], [length]]
        let fitting = forms.first { $0.count <= rows.count && $0.allSatisfy { $0.width < hole.count } }
        guard let lines = fitting else { return [] }
        let top = rows.lowerBound + (rows.count - lines.count + 1) / 2
        return lines.enumerated().map { offset, text in
            let column = hole.lowerBound + (hole.count - text.width) / 2
            return Label(text: text, row: top + offset, column: column, style: .fault, time: outage.start)
        }
    }
}
