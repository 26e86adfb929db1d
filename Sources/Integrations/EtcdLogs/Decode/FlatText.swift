extension LineBytes {
    /// Uses the flattened text. Most lines are flat already.
    func withFlatText<Result>(_ use: (LineBytes) -> Result) -> Result {
        guard isWrapped else { return use(self) }
        return flattened.withUnsafeBytes { use(LineBytes($0)) }
    }

    /// Whether etcd's words may show only in the flattened text.
    var hasNoBreakSpace: Bool { place(of: "\u{a0}") != nil || place(of: "&nbsp;") != nil }

    private var isWrapped: Bool {
        withBytes { bytes in
            var last: UInt8 = 0
            for byte in bytes {
                switch byte {
                case UInt8(ascii: "\\"), 0x1b, UInt8(ascii: "&"), 0xc2, 0xe2: return true
                case UInt8(ascii: "\"") where last == byte: return true
                default: last = byte
                }
            }
            return false
        }
    }

    /// The text without colours, escapes, HTML entities and doubled quotes, so that etcd's words and fields look alike
    /// in every wrapper, however deep it is.
    private var flattened: [UInt8] {
        var result: [UInt8] = []
        result.reserveCapacity(count)
        // In CSV, each quote of a text is doubled.
        let isDoubled = place(of: "{\"\"") != nil
        var colour = Colour.none
        func append(_ byte: UInt8) {
            switch colour {
            case .none: if byte == 0x1b { colour = .begun } else { result.append(byte) }
            case .begun: colour = byte == UInt8(ascii: "[") ? .open : .none
            case .open: if byte >= 0x40 { colour = .none }
            }
        }
        var index = 0
        while index < count {
            let byte = self[index]
            index += 1
            switch byte {
            case UInt8(ascii: "\\"):
                // A text within a text has several backslashes.
                while self[index] == UInt8(ascii: "\\") { index += 1 }
                let escaped = self[index]
                index += 1
                switch escaped {
                case UInt8(ascii: "n"): append(UInt8(ascii: "\n"))
                case UInt8(ascii: "t"): append(UInt8(ascii: "\t"))
                case UInt8(ascii: "u"):
                    let scalar = UInt32(self[index..<index + 4].text, radix: 16).flatMap(Unicode.Scalar.init)
                    for byte in String(Character(scalar ?? "\u{fffd}")).utf8 { append(byte) }
                    index += 4
                default: if index <= count { append(escaped) }
                }
            case UInt8(ascii: "\"") where isDoubled:
                append(byte)
                if self[index] == byte { index += 1 }
            case UInt8(ascii: "&"):
                let entity = LineBytes.entities.first { self[index...].hasPrefix($0.name) }
                append(entity?.character ?? byte)
                index += entity?.name.utf8CodeUnitCount ?? 0
            case 0xc2 where self[index] == 0xa0:
                // Copied from a web page.
                append(UInt8(ascii: " "))
                index += 1
            case 0xe2 where self[index] == 0x80 && (self[index + 1] == 0x9c || self[index + 1] == 0x9d):
                // Word processors write “ and ”.
                append(UInt8(ascii: "\""))
                index += 2
            default: append(byte)
            }
        }
        return result
    }

    private enum Colour { case none, begun, open }

    private static let entities: [(name: StaticString, character: UInt8)] = [
        ("#34;", UInt8(ascii: "\"")), ("quot;", UInt8(ascii: "\"")), ("#39;", UInt8(ascii: "'")),
        ("#x27;", UInt8(ascii: "'")), ("gt;", UInt8(ascii: ">")), ("lt;", UInt8(ascii: "<")),
        ("amp;", UInt8(ascii: "&")), ("nbsp;", UInt8(ascii: " ")),
    ]

    /// Returns the value of a field in flattened JSON, or of `name=value`. Of a list, it is the first one.
    func field(_ name: StaticString) -> String? {
        var rest = self
        while let place = rest.place(of: name) {
            let end = place + name.utf8CodeUnitCount
            let isWhole = rest[place - 1] == UInt8(ascii: "\"") && rest[end] == UInt8(ascii: "\"")
            let isAssigned = rest[end] == UInt8(ascii: "=") && " [\t".utf8.contains(rest[place - 1])
            let value = rest[(end + 1)...]
            rest = rest[end...]
            if isAssigned {
                let isQuoted = value[0] == UInt8(ascii: "\"")
                return
                    (isQuoted
                    ? value[1..<value.place(ofAny: "\"", from: 1)] : value[0..<value.place(ofAny: "] \n", from: 0)])
                    .text
            }
            guard isWhole else { continue }
            var start = value.place(ofAny: ":", from: 0)
            guard value.lastVisible(before: start) < 0, start < value.count else { continue }
            repeat { start += 1 } while value[start] == UInt8(ascii: " ") || value[start] == UInt8(ascii: "[")
            guard value[start] == UInt8(ascii: "\"") else {
                return value[start..<value.place(ofAny: ",}] \n", from: start)].text
            }
            // A value without its quote was cut.
            let close = value.closingQuote(from: start + 1)
            let isCut = close == value.count && value[value.lastVisible(before: close)] != UInt8(ascii: "\"")
            return value[(start + 1)..<close].text + (isCut ? "…" : "")
        }
        return nil
    }

    /// Returns the place of the quote that ends a value. The quotes within it have lost their escapes, but no comma
    /// with a new field follows them.
    func closingQuote(from start: Int) -> Int {
        var index = start
        while index < count {
            index = place(ofAny: "\"\n", from: index)
            if self[index] == UInt8(ascii: "\n") { return index }
            let next = self[index + 1]
            let isEnd =
                switch next {
                case 0, UInt8(ascii: "}"), UInt8(ascii: "]"), UInt8(ascii: "\n"): true
                case UInt8(ascii: ","): self[index + 2] != UInt8(ascii: " ") || self[index + 3] == UInt8(ascii: "\"")
                default: false
                }
            if isEnd { return min(index, count) }
            index += 1
        }
        return count
    }
}
