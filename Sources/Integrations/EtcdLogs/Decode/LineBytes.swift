import Platform

/// Part of a line's bytes. They are valid only while the line is handled.
struct LineBytes {
    private let bytes: UnsafeRawBufferPointer

    init(_ bytes: UnsafeRawBufferPointer) { self.bytes = bytes }

    var count: Int { bytes.count }

    subscript(_ index: Int) -> UInt8 { index >= 0 && index < bytes.count ? bytes[index] : 0 }

    subscript(_ range: Range<Int>) -> LineBytes {
        LineBytes(UnsafeRawBufferPointer(rebasing: bytes[range.clamped(to: 0..<bytes.count)]))
    }

    subscript(_ range: PartialRangeFrom<Int>) -> LineBytes { self[min(range.lowerBound, count)..<count] }

    var text: String { String(decoding: bytes, as: UTF8.self) }

    func withBytes<Result>(_ use: (UnsafeRawBufferPointer) -> Result) -> Result { use(bytes) }

    func hasPrefix(_ text: StaticString) -> Bool {
        guard let base = bytes.baseAddress, bytes.count >= text.utf8CodeUnitCount else { return false }
        return memcmp(base, text.utf8Start, text.utf8CodeUnitCount) == 0
    }

    func hasPrefix(_ text: [UInt8]) -> Bool {
        guard let base = bytes.baseAddress, bytes.count >= text.count else { return false }
        return memcmp(base, text, text.count) == 0
    }

    /// Returns the place of a text.
    func place(of text: StaticString) -> Int? {
        let length = text.utf8CodeUnitCount
        guard let base = bytes.baseAddress else { return nil }
        var index = 0
        while index + length <= bytes.count {
            guard let found = memchr(base + index, Int32(text.utf8Start[0]), bytes.count - length + 1 - index) else {
                return nil
            }
            index = UnsafeRawPointer(found) - base
            if memcmp(found, text.utf8Start, length) == 0 { return index }
            index += 1
        }
        return nil
    }

    /// Returns the place of the first of these characters at `start` or later; the line's end if there is none.
    func place(ofAny characters: StaticString, from start: Int) -> Int {
        var index = start
        while index < count, memchr(characters.utf8Start, Int32(bytes[index]), characters.utf8CodeUnitCount) == nil {
            index += 1
        }
        return min(index, count)
    }

    /// Returns the parts between these characters.
    func split(at separators: StaticString) -> [LineBytes] {
        var (parts, start): ([LineBytes], Int) = ([], 0)
        while start < count {
            let end = place(ofAny: separators, from: start)
            if end > start { parts.append(self[start..<end]) }
            start = end + 1
        }
        return parts
    }

    /// Returns the place of the last byte before `end` that isn't a space; -1 if there is none.
    func lastVisible(before end: Int) -> Int {
        var index = end - 1
        while index >= 0, bytes[index] == UInt8(ascii: " ") { index -= 1 }
        return index
    }
}

extension UInt8 {
    var isDigit: Bool { self >= UInt8(ascii: "0") && self <= UInt8(ascii: "9") }
    /// Whether it is a digit of a member's number, which etcd writes in small hexadecimal letters.
    var isHexDigit: Bool { isDigit || (self >= UInt8(ascii: "a") && self <= UInt8(ascii: "f")) }
    var isLetter: Bool { (self | 0x20) >= UInt8(ascii: "a") && (self | 0x20) <= UInt8(ascii: "z") }
}
