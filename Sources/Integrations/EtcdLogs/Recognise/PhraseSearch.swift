/// Finds the first of several texts in a line. Most lines have none, and most of their bytes are skipped (Wu and
/// Manber, "A fast algorithm for multi-pattern searching", 1994).
struct PhraseSearch: Sendable {
    private let phrases: [[UInt8]]
    /// The length of the shortest phrase.
    private let window: Int
    /// How far the window can move on, by its last two bytes.
    private let shifts: [UInt8]
    /// The phrases whose first window ends in these two bytes, by the number in `slots`.
    private let endings: [[Int]]
    private let slots: [UInt8]

    init(_ texts: [String]) {
        phrases = texts.map { Array($0.utf8) }
        window = phrases.map(\.count).min() ?? 2
        var shifts = [UInt8](repeating: UInt8(window - 1), count: 1 << 16)
        var slots = [UInt8](repeating: 0, count: 1 << 16)
        var endings: [[Int]] = [[]]
        for (index, phrase) in phrases.enumerated() {
            for end in 1..<window {
                let pair = Int(phrase[end - 1]) << 8 | Int(phrase[end])
                shifts[pair] = min(shifts[pair], UInt8(window - 1 - end))
                guard end == window - 1 else { continue }
                if slots[pair] == 0 {
                    slots[pair] = UInt8(endings.count)
                    endings.append([])
                }
                endings[Int(slots[pair])].append(index)
            }
        }
        (self.shifts, self.slots, self.endings) = (shifts, slots, endings)
    }

    /// Returns the place and the number of the first phrase that begins at `start` or later. Of two that begin at the
    /// same place, the longer one counts.
    func first(in line: LineBytes, from start: Int = 0) -> (place: Int, phrase: Int)? {
        line.withBytes { bytes in
            shifts.withUnsafeBufferPointer { shifts in
                var end = start + window - 1
                while end < bytes.count {
                    let pair = Int(bytes[end - 1]) << 8 | Int(bytes[end])
                    let shift = Int(shifts[pair])
                    if shift > 0 {
                        end += shift
                        continue
                    }
                    let place = end - window + 1
                    let found = endings[Int(slots[pair])].filter { line[place...].hasPrefix(phrases[$0]) }
                    if let phrase = found.max(by: { phrases[$0].count < phrases[$1].count }) { return (place, phrase) }
                    end += 1
                }
                return nil
            }
        }
    }
}
