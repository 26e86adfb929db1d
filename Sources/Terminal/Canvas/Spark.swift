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

    /// Returns the cells of a vertical bar with `share` (0 to 1) of `rows`, from the bottom. It is never empty.
    package static func column(_ share: Double, rows: Int, isASCII: Bool) -> [String] {
        guard rows > 0 else { return [] }
        let letters = isASCII ? ["_", "_", "_", "=", "=", "=", "#", "#"] : heights
        let eighths = max(1, Int((min(max(share, 0), 1) * Double(8 * rows)).rounded()))
        return stride(from: eighths, to: 0, by: -8).map { letters[min($0, 8) - 1] }
    }

}
