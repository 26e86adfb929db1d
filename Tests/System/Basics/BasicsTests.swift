import Basics
import Testing

struct BasicsTests {
    @Test("the hash has the published values of FNV-1a")
    func hash() {
        #expect(FNV1a.hash("") == 0xcbf2_9ce4_8422_2325)
        #expect(FNV1a.hash("foobar") == 0x8594_4171_f739_67e8)
        #expect(FNV1a.hash(ArraySlice("bar".utf8), seed: FNV1a.hash("foo")) == FNV1a.hash("foobar"))
    }

    @Test("words agree with their number, which is singular only at 1")
    func plurals() {
        #expect([0, 1, 2].map { $0.of("entry", "entries") } == ["0 entries", "1 entry", "2 entries"])
        #expect([0, 1, 2].map { $0.word("is", "are") } == ["are", "is", "are"])
    }

    @Test("thousands are separated, and keep their zeros")
    func thousands() { #expect([999, 1_000, 20_003_040].map { $0.grouped } == ["999", "1,000", "20,003,040"]) }

    @Test("a list has commas, and an 'and' before its last item")
    func lists() {
        #expect([[], ["a"], ["a", "b"], ["a", "b", "c"]].map { $0.inWords } == ["", "a", "a and b", "a, b and c"])
    }

    @Test("the lines of a stream don't depend on the size of its blocks", arguments: [1, 2, 7, 300, 1_000])
    func lines(blockSize: Int) {
        let long = [UInt8](repeating: 120, count: 400)
        let stream = Array("one\n\n".utf8) + long + Array("\ntwo\nend".utf8)
        var splitter = LineSplitter(bytesMax: 250)
        let lines = stride(from: 0, to: stream.count, by: blockSize).flatMap {
            splitter.lines(in: stream[$0...].prefix(blockSize))
        }
        let expected: [LineSplitter.Line] = [
            .whole(Array("one".utf8)), .whole([]), .tooLong(Array(long[..<200])), .whole(Array("two".utf8)),
        ]
        #expect(lines == expected)
        #expect(splitter.finish() == .whole(Array("end".utf8)))
        #expect(splitter.finish() == nil)
    }
}
