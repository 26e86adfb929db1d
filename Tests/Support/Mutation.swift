import RaftCore

extension [UInt8] {
    /// Returns the bytes with a few random changes, as input for a parser.
    public func mutated(_ random: inout Generator) -> [UInt8] {
        var bytes = self
        for _ in 0...random.below(3) where !bytes.isEmpty {
            let start = Int(random.below(UInt64(bytes.count)))
            let end = Swift.min(bytes.count, start + 1 + Int(random.below(12)))
            switch random.below(6) {
            case 0: bytes[start] = UInt8(random.below(256))
            case 1: bytes[start] = self[Int(random.below(UInt64(count)))]
            case 2: bytes.removeSubrange(start..<end)
            case 3: bytes.insert(contentsOf: bytes[start..<end], at: Int(random.below(UInt64(bytes.count))))
            case 4: bytes.replaceSubrange(start..<end, with: repeatElement(0xff, count: end - start))
            default:
                bytes.insert(contentsOf: Self.numbers[Int(random.below(UInt64(Self.numbers.count)))].utf8, at: start)
            }
        }
        return bytes
    }

    private static let numbers = ["0", "-", "64", "4294967296", "9223372036854775807", "18446744073709551615", "e308"]
}
