/// A message to the user.
package struct Notice: Hashable, Sendable {
    package let text: String
    /// The recipes that the text names.
    package private(set) var recipes: [Recipe] = []
    /// Whether something has failed.
    package let isTrouble: Bool
    /// True for the refusal of a command that needs a leader. The next election outdates it.
    package let awaitsLeader: Bool
    /// True if it leaves by itself.
    package var isPassing: Bool = false
    /// The real time at which it leaves, in nanoseconds; `nil` until it has been shown.
    package var leavesAt: Int64?

    package init(_ text: String, isTrouble: Bool = false, awaitsLeader: Bool = false) {
        self.text = text
        self.isTrouble = isTrouble
        self.awaitsLeader = awaitsLeader
    }

    package init(hint: Advice, isTrouble: Bool = false) {
        self.init(hint.text, isTrouble: isTrouble)
        recipes = hint.recipes
    }
}

/// A sentence that names keys or commands, and keeps them as values: `"\(moment.recipe(for: .course)) lists the course"`.
package struct Advice: Sendable, ExpressibleByStringInterpolation, StringInterpolationProtocol {
    package private(set) var text: String = ""
    package private(set) var recipes: [Recipe] = []

    package init(stringLiteral text: String) { self.text = text }
    package init(stringInterpolation hint: Advice) { self = hint }
    package init(literalCapacity: Int, interpolationCount: Int) {}

    package mutating func appendLiteral(_ literal: String) { text += literal }
    package mutating func appendInterpolation(_ words: String) { text += words }

    package mutating func appendInterpolation(_ recipe: Recipe) {
        text += recipe.words
        recipes.append(recipe)
    }

    package mutating func appendInterpolation(_ hint: Advice?) {
        text += hint?.text ?? ""
        recipes += hint?.recipes ?? []
    }
}
