/// The last part of the audience's address, such as `k7fq2m`. Without it, nothing is served, so other people in the same
/// network can neither read the lecturer's screen nor write to the cluster.
package struct AudienceCode: Hashable, Sendable {
    package let text: String

    /// Signs that can't be mistaken for each other on a projector, and that spell no words.
    private static let alphabet = Array("23456789bcdfghjkmnpqrstvwxz")
    /// There are 387 million codes of this length.
    private static let length = 6

    /// A random code.
    package init() { text = String((1...Self.length).compactMap { _ in Self.alphabet.randomElement() }) }

    /// Returns `nil` unless the text has the form of a code.
    package init?(_ text: String) {
        guard text.count == Self.length, text.allSatisfy(Self.alphabet.contains) else { return nil }
        self.text = text
    }

    /// Returns the rest of a path that begins with this code, such as `/vote`; `nil` for any other path. A phone's keyboard
    /// may have chosen capitals.
    func route(of path: Substring) -> String? {
        let first = path.dropFirst().prefix { $0 != "/" }
        guard path.hasPrefix("/"), first.lowercased() == text else { return nil }
        return "/" + path.dropFirst(first.count + 2)
    }
}
