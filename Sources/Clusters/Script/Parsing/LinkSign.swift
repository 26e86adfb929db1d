import RaftEvents

/// The sign between the two nodes of a link, as people type it and as the screen shows it: `1-2`, `1->2`, `n1→n2`.
enum LinkSign {
    case bothWays, rightward, leftward

    /// Returns true for the characters of which such a sign consists.
    static func isPart(_ letter: Character) -> Bool { Typography.isDash(letter) || "<>←→↔".contains(letter) }

    init?(_ text: Substring) {
        switch Typography.hyphenated(text) {
        case "-", "--", "<>", "<->", "↔": self = .bothWays
        case ">", "->", "-->", "→": self = .rightward
        case "<", "<-", "<--", "←": self = .leftward
        default: return nil
        }
    }

    func link(_ left: NodeReference, _ right: NodeReference) -> LinkReference {
        switch self {
        case .bothWays: LinkReference(from: left, to: right)
        case .rightward: LinkReference(from: left, to: right, isBothWays: false)
        case .leftward: LinkReference(from: right, to: left, isBothWays: false)
        }
    }
}
