import Effort
import KeyValue
import Testing

/// Keys and values, shortened for other processes.
struct AbridgedTests {
    @Test("a short value stays as it is, and a long one becomes its beginning, its length and a digest")
    func form() {
        let short = Bytes(repeating: 0x61, count: Bytes.unabridgedMax)
        #expect(short.abridged == short)
        let text = String(decoding: (short + [0x62]).abridged, as: UTF8.self)
        #expect(text.hasPrefix(String(repeating: "a", count: Bytes.unabridgedMax) + "…[257 bytes, "))
        #expect(text.hasSuffix("]"))
    }

    @Test("shortened values are equal only if the whole values are, and never equal a short one", .long)
    func equality() {
        let value = Bytes((0..<5_000).map { UInt8(truncatingIfNeeded: $0) })
        #expect(value.abridged == value.abridged)
        var seen: Set<Bytes> = [value.abridged]
        for index in 0..<5_000 {
            var other = value
            other[index] ^= 0x80
            seen.insert(other.abridged)
        }
        #expect(seen.count == 5_001)
        #expect(seen.allSatisfy { $0.count > Bytes.unabridgedMax })
    }

    @Test("shortening never splits a character")
    func characters() {
        for lead in 0..<4 {
            let text = String(repeating: "a", count: lead) + String(repeating: "😀", count: 100)
            #expect(String(validating: Bytes(text.utf8).abridged, as: UTF8.self) != nil)
        }
        // Bytes that aren't text are shortened, too.
        let bytes = Bytes(repeating: 0x80, count: 300).abridged
        #expect(bytes.count > Bytes.unabridgedMax && bytes.count < 300)
    }
}

struct ByteTextTests {
    @Test("any bytes can be recovered from their text")
    func anyBytes() {
        let pieces: [Bytes] = [
            [0xff], [0xc3], [0xe2, 0x82], [0xf0, 0x9f, 0x98], [0xed, 0xa0, 0x80], [0x5c], [0], "a".bytes, "ä".bytes,
            "😀".bytes, [0x80],
        ]
        for first in pieces {
            for second in pieces {
                for third in pieces {
                    let bytes = first + second + third
                    #expect(ByteText.bytes(of: ByteText.text(of: bytes)) == bytes)
                }
            }
        }
        #expect(ByteText.text(of: [0x61, 0xff, 0x5c, 0xc3, 0xa4]) == #"a\xff\\ä"#)
    }
}
