import Canvas
import RaftCore
import ScreenContent

/// The styles of a node, which its tile and its row share. Only the roles that act have the bright colour of their term.
struct CardLook {
    /// The styles of the node's name and role, of its term, and of the rest.
    let title: Style
    let term: Style
    let body: Style
    /// The style of labels such as `commit`.
    let label: Style

    init(_ card: Picture.Card) {
        let ink = Ink(card.term ?? .zero)
        let tile = Style(on: .tile, isBold: true)
        let bright = Style(ink, on: .bright, isBold: true)
        let faulty = Style(.red, on: .faulty, isBold: true)
        if card.role.isFault {
            self.init(title: faulty, term: faulty, body: faulty, label: Style(.red, on: .faulty))
        } else if card.role == .leader {
            self.init(title: bright, term: bright, body: bright, label: Style(ink, on: .bright))
        } else if card.role == .candidate {
            self.init(title: bright, term: bright, body: tile, label: Style(.grey, on: .tile))
        } else {
            self.init(
                title: tile, term: Style(ink, on: .badge, isBold: true), body: tile, label: Style(.grey, on: .tile))
        }
    }

    private init(title: Style, term: Style, body: Style, label: Style) {
        self.title = title
        self.term = term
        self.body = body
        self.label = label
    }
}

extension Picture.Card {
    var termText: String { term.map { "\($0)" } ?? missingText }
    var lastText: String { last.map { "\($0)" } ?? missingText }
    var commitText: String { commit.map { "\($0)" } ?? missingText }

    private var missingText: String { role == .unknown ? "?" : "–" }
}
