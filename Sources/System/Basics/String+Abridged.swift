extension String {
    /// Returns the text without its middle, if it has more than `max` bytes. An error then still has its place and its
    /// advice, however long the input is that it quotes.
    package func abridged(to max: Int) -> String {
        guard utf8.count > max else { return self }
        return String(decoding: utf8.prefix(max / 2), as: UTF8.self) + "…"
            + String(decoding: utf8.suffix(max / 2), as: UTF8.self)
    }
}
