import Canvas
import RaftCore
import ScreenContent
import TextColumns

extension Ink {
    /// The colour of a term. Eight terms in a row differ, and none is red.
    package init(_ term: Term) {
        let inks: [Ink] = [.pink, .sky, .orange, .green, .purple, .yellow, .teal, .lime]
        self = term == .zero ? .plain : inks[Int(term.rawValue % UInt64(inks.count))]
    }
}

extension Direction {
    /// The arrowhead of a message. None of these signs is drawn as an emoji.
    var arrow: String {
        switch self {
        case .left: "◄"
        case .right: "►"
        case .up: "▲"
        case .down: "▼"
        }
    }

    /// Returns a text with the arrowhead at its front.
    func pointing(_ text: String, gap: String = "", isHollow: Bool = false) -> String {
        let head = isHollow ? hollowArrow : arrow
        return self == .left ? head + gap + text : text + gap + head
    }

    /// The arrowhead of an answer.
    var hollowArrow: String {
        switch self {
        case .left: "◁"
        case .right: "▷"
        case .up: "△"
        case .down: "▽"
        }
    }
}

extension [String] {
    /// Returns the first text that fits into `columns`; `nil` if none does.
    package func fitting(_ columns: Int) -> String? { first { Glyph.width(of: $0) <= columns } }
}

extension String {
    /// Returns the text in at most `columns`. A text that is cut ends with an ellipsis.
    package func cut(to columns: Int) -> String {
        guard width > columns else { return self }
        var room = columns - 1
        let kept = Glyph.all(in: self).prefix { glyph in
            room -= glyph.width
            return room >= 0
        }
        return columns < 1 ? "" : kept.map { $0.text }.joined().withEllipsis
    }

    /// Returns the text in the middle of `columns`.
    func centred(in columns: Int) -> String {
        let text = cut(to: columns)
        let free = Swift.max(0, columns - text.width)
        return String(repeating: " ", count: free / 2) + text + String(repeating: " ", count: free - free / 2)
    }
}
