// The codes of keys, as terminals send them.

/// A sequence `ESC [ … final`: numbers, and the letter at its end.
struct Report {
    /// The numbers, each with its parts after colons.
    let numbers: [[Int]]
    let final: UInt8

    /// `nil` if a number isn't one that a terminal would send.
    init?(_ body: String, final: UInt8) {
        var numbers: [[Int]] = []
        for number in body.split(separator: ";", omittingEmptySubsequences: false) {
            let parts = number.split(separator: ":", omittingEmptySubsequences: false).map {
                $0.isEmpty ? 0 : Int($0) ?? -1
            }
            guard parts.allSatisfy((0..<1 << 24).contains) else { return nil }
            numbers.append(parts.isEmpty ? [0] : parts)
        }
        (self.numbers, self.final) = (numbers, final)
    }

    func number(_ index: Int) -> Int { numbers.indices.contains(index) ? numbers[index][0] : 0 }

    /// Whether a key was released, which only some terminals report.
    var isRelease: Bool { numbers.count > 1 && numbers[1].count > 1 && numbers[1][1] == 3 }
}

/// The keys that were held while another was pressed, as terminals encode them: 1 and a sum.
private struct Modifiers {
    let hasShift: Bool
    let hasAlt: Bool
    let hasControl: Bool
    /// Whether a key of the window system was held.
    let hasOther: Bool

    init(_ code: Int) {
        let bits = max(0, code - 1)
        (hasShift, hasAlt, hasControl) = (bits & 1 != 0, bits & 2 != 0, bits & 4 != 0)
        hasOther = bits & 0b111000 != 0
    }

    var isEmpty: Bool { !hasShift && !hasAlt && !hasControl && !hasOther }
}

extension Key {
    /// Whether it is a character, and not a key of its own.
    var isText: Bool {
        switch self {
        case .character, .control, .alt, .enter, .tab, .backspace, .escape, .paste, .pasteTooLong: true
        default: false
        }
    }

    /// The key pressed together with Alt; `nil` if that means nothing.
    package var withAlt: Key? {
        switch self {
        case .character(let letter): .alt(letter)
        case .left: .alt("b")
        case .right: .alt("f")
        // As in shells.
        case .backspace: .control("w")
        default: nil
        }
    }

    /// True for a character that needs AltGr or Option on some keyboards.
    package var mayNeedAltGr: Bool {
        guard case .character(let letter) = self else { return false }
        return !letter.isASCII || "|@#[]{}\\~^`$&*<>;".contains(letter)
    }

    /// True if a terminal may send the key with Alt as an escape character and the key itself.
    var mayHaveAlt: Bool { withAlt != nil }

    /// Returns an arrow, Home or End together with modifiers; `nil` if that means nothing.
    private func modified(by modifiers: Modifiers) -> Key? {
        if modifiers.isEmpty { return self }
        if modifiers.hasAlt || modifiers.hasControl { return withAlt }
        return modifiers.hasOther ? nil : self == .left ? .shiftLeft : self == .right ? .shiftRight : nil
    }

    /// The key of an ASCII character; `nil` if the program doesn't use it.
    init?(code: UInt32) {
        switch code {
        case 0x0d, 0x0a: self = .enter
        case 0x09: self = .tab
        case 0x1b: self = .escape
        case 0x7f, 0x08: self = .backspace
        case 0x01...0x1a: self = .control(Character(Unicode.Scalar(UInt8(code + 0x60))))
        case 0..<0x20, 0x80..<0xa0: return nil
        default:
            guard let scalar = Unicode.Scalar(code) else { return nil }
            self = .character(Character(scalar))
        }
    }

    /// The key of a sequence; `nil` if the program doesn't use it.
    init?(_ report: Report) {
        guard !report.isRelease else { return nil }
        let modifiers = Modifiers(report.number(1))
        let first = report.number(0)
        let key: Key?
        switch report.final {
        case UInt8(ascii: "Z"):
            self = .backTab
            return
        // rxvt's arrows with Shift.
        case UInt8(ascii: "c") where first == 0: key = .shiftRight
        case UInt8(ascii: "d") where first == 0: key = .shiftLeft
        // Keyboards with more reports than usual: `ESC [ code ; modifiers u`, and `ESC [ 27 ; modifiers ; code ~`.
        case UInt8(ascii: "u"): key = Key(reported: report.numbers.first ?? [], modifiers)
        case UInt8(ascii: "~") where first == 27: key = Key(reported: [report.number(2)], modifiers)
        case UInt8(ascii: "~"):
            guard modifiers.isEmpty, let named = Key.numbered[first] else { return nil }
            key = named
        default:
            guard let named = Key.lettered[report.final] else { return nil }
            key = named.modified(by: modifiers)
        }
        guard let key else { return nil }
        self = key
    }

    /// The key of a sequence `ESC O letter`: an arrow, or a key of the numeric keypad.
    init?(applicationKey letter: UInt8, modifier: Int) {
        let modifiers = Modifiers(modifier)
        if let key = Key.lettered[letter] {
            guard let key = key.modified(by: modifiers) else { return nil }
            self = key
            return
        }
        switch letter {
        case UInt8(ascii: "M"): self = .enter
        case UInt8(ascii: "I"): self = .tab
        case UInt8(ascii: "X"): self = .character("=")
        case UInt8(ascii: " "): self = .character(" ")
        // rxvt's arrows with Control.
        case UInt8(ascii: "c"): self = .alt("f")
        case UInt8(ascii: "d"): self = .alt("b")
        // The letters from j to y are the signs from * to 9.
        case UInt8(ascii: "j")...UInt8(ascii: "y"): self = .character(Character(Unicode.Scalar(letter - 0x40)))
        default: return nil
        }
    }

    private static let lettered: [UInt8: Key] = [
        UInt8(ascii: "A"): .up, UInt8(ascii: "B"): .down, UInt8(ascii: "C"): .right, UInt8(ascii: "D"): .left,
        UInt8(ascii: "H"): .home, UInt8(ascii: "F"): .end,
    ]

    private static let numbered: [Int: Key] = [
        1: .home, 7: .home, 4: .end, 8: .end, 3: .delete, 5: .pageUp, 6: .pageDown,
    ]

    /// The keypad's keys that aren't characters, in kitty's numbers.
    private static let keypad: [Int: Key] = [
        57_414: .enter, 57_417: .left, 57_418: .right, 57_419: .up, 57_420: .down, 57_421: .pageUp, 57_422: .pageDown,
        57_423: .home, 57_424: .end, 57_426: .delete,
    ]
    /// The keypad's characters, from the number 57,399 on.
    private static let keypadCharacters = Array("0123456789./*-+")

    /// A key that is reported as a character with its modifiers. `codes` has the character, and the one with Shift if the
    /// terminal tells.
    private init?(reported codes: [Int], _ modifiers: Modifiers) {
        guard !modifiers.hasOther, let code = codes.first else { return nil }
        if let key = Key.keypad[code] {
            self = key
            return
        }
        if Key.keypadCharacters.indices.contains(code - 57_399) {
            self = .character(Key.keypadCharacters[code - 57_399])
            return
        }
        // Other keys have numbers that Unicode leaves to private use.
        guard !(0xe000..<0xf900).contains(code), let key = Key(code: UInt32(clamping: code)) else { return nil }
        guard case .character(var letter) = key else {
            self = key == .tab && modifiers.hasShift ? .backTab : key
            return
        }
        if modifiers.hasShift {
            let shifted = codes.count > 1 ? Unicode.Scalar(UInt32(clamping: codes[1])).map(Character.init) : nil
            letter = shifted ?? letter.uppercased().first ?? letter
        }
        // AltGr is reported as Alt, on Windows together with Control.
        if modifiers.hasAlt, Key.character(letter).mayNeedAltGr {
            self = .character(letter)
        } else if modifiers.hasControl {
            guard letter.isASCII, letter.isLetter, let lower = letter.lowercased().first else { return nil }
            // As without these reports: Ctrl-M is Enter, Ctrl-I is Tab, and Ctrl-H deletes.
            self = Key(code: UInt32(lower.asciiValue ?? 0) - 0x60) ?? .control(lower)
        } else {
            self = modifiers.hasAlt ? .alt(letter) : .character(letter)
        }
    }
}

extension Mouse {
    /// A mouse event as terminals report it; `nil` if the program doesn't use it.
    init?(button: Int, column: Int, row: Int) {
        guard row >= 0, column >= 0 else { return nil }
        // Shift, Alt and Control don't matter. Movements and other buttons do.
        switch button & ~0b11100 {
        case 0: self.init(.press, row: row, column: column)
        case 64: self.init(.wheelUp, row: row, column: column)
        case 65: self.init(.wheelDown, row: row, column: column)
        default: return nil
        }
    }
}
