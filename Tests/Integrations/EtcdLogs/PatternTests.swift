import Testing

@testable import EtcdLogs

/// The table of the messages that are recognised.
struct PatternTests {
    @Test("each pattern recognises its example", arguments: Pattern.all.indices)
    func example(number: Int) {
        let pattern = Pattern.all[number]
        var found: [String] = []
        Array("Jan 02 03:04:05 \(pattern.example)".utf8).withUnsafeBytes { bytes in
            EtcdMessage.read(LineBytes(bytes)) { found.append($0.words.pattern.words) }
        }
        #expect(found == [pattern.words], "\(pattern.example)")
    }
}
