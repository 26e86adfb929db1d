/// Fine lines of Braille dots. Each cell has two columns and four rows of dots.
package enum Braille {
    /// The bit of a Braille letter (U+2800…) for each dot, by row and column.
    private static let bits: [UInt8] = [0x01, 0x08, 0x02, 0x10, 0x04, 0x20, 0x40, 0x80]

    /// Returns a cell with the dots of both cells. Text that isn't dots is replaced.
    package static func merged(_ dots: String, _ other: String) -> String {
        guard let one = dots.unicodeScalars.first?.value, let another = other.unicodeScalars.first?.value,
            (0x2800...0x28ff).contains(another), let both = Unicode.Scalar(one | another)
        else { return dots }
        return String(both)
    }

    /// Returns the cells of a straight line, of which only every `step`th dot is set. `x` is in half cells to the right,
    /// `y` in quarter cells down.
    package static func line(
        from start: (x: Double, y: Double), to end: (x: Double, y: Double), step: Int = 1, isThick: Bool = false
    ) -> [(row: Int, column: Int, dots: String)] {
        let length = max(1, abs(end.x - start.x), abs(end.y - start.y))
        var cells: [(row: Int, column: Int, bits: UInt8)] = []
        for dot in stride(from: 0, through: Int(length), by: max(1, step)) {
            let share = Double(dot) / length
            let x = Int(start.x + (end.x - start.x) * share)
            let y = Int(start.y + (end.y - start.y) * share)
            guard x >= 0, y >= 0 else { continue }
            // A thick line has blocks of four dots.
            let mask = isThick ? (y % 4 < 2 ? 0x1b : 0xe4) : bits[y % 4 * 2 + x % 2]
            if cells.last?.row != y / 4 || cells.last?.column != x / 2 { cells.append((y / 4, x / 2, 0)) }
            cells[cells.count - 1].bits |= mask
        }
        return cells.map { ($0.row, $0.column, String(Unicode.Scalar(0x2800 + UInt32($0.bits)) ?? " ")) }
    }
}
