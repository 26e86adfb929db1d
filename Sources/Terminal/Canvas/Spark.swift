/// Small charts made of text.
package enum Spark {
    private static let heights = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]
    private static let plainHeights = [".", "_", "-", "=", "+", "*", "%", "#"]

    /// Returns a character for each number, as high as the number in proportion to the greatest; a blank for zero.
    package static func line(_ numbers: [Int], isASCII: Bool) -> String {
        let greatest = numbers.max() ?? 0
        let letters = isASCII ? plainHeights : heights
        return numbers.map { number in
            guard number > 0, greatest > 0 else { return " " }
            return letters[min(letters.count - 1, (number * letters.count - 1) / greatest)]
        }.joined()
    }

    /// Returns a bar of `width` cells, of which `share` (0 to 1) is filled.
    package static func gauge(_ share: Double, width: Int, isASCII: Bool) -> (filled: String, empty: String) {
        let filled = Int((min(max(share, 0), 1) * Double(width)).rounded(.up))
        return (
            String(repeating: isASCII ? "#" : "▰", count: filled),
            String(repeating: isASCII ? "." : "▱", count: width - filled)
        )
    }
}
