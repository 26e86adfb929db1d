import Canvas
import ClusterControl
import Script
import TextColumns

/// A line of the help in two columns.
package struct HelpRow {
    package var left: String
    package var right: String = ""
    package var isHeading: Bool = false
    /// Whether the cluster doesn't support this key or command.
    package var isImpossible: Bool = false
}

extension HelpGroup {
    /// Returns the group's title and entries as rows: forms (the keys or the command's syntax) in `left` columns,
    /// sentences in `right`. A form that is too long for its column has its own row. If `left` is 0, every form has its
    /// own row.
    ///
    /// - Parameter limits: The reason for each capability that the cluster lacks. The group states each reason once.
    package func rows(left: Int, right: Int, limits: [Capability: String] = [:]) -> [HelpRow] {
        var givenReasons: Set<String> = []
        return [HelpRow(left: title, isHeading: true)]
            + entries.flatMap { entry -> [HelpRow] in
                let reason = entry.capability.flatMap { limits[$0] }
                let addition =
                    reason.map { givenReasons.insert($0).inserted ? " Not here: \($0)." : " Not here." } ?? ""
                let sentence = Glyph.wrapped(entry.sentence + addition, columns: right)
                var rows: [HelpRow]
                if Glyph.width(of: entry.form) <= left {
                    rows = sentence.enumerated().map { HelpRow(left: $0 == 0 ? entry.form : "", right: $1) }
                } else {
                    rows = Glyph.wrapped(entry.form, columns: left + right).map { HelpRow(left: $0) }
                    rows += sentence.map { HelpRow(left: "", right: $0) }
                }
                for index in rows.indices { rows[index].isImpossible = reason != nil }
                return rows
            }
    }
}
