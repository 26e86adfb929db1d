import Script
import Testing

@testable import Dashboard

struct SignTests {
    private func signs(in topics: [Help.Topic]) -> [String] {
        topics.filter { $0.name == "signs" }.flatMap(\.groups).flatMap(\.entries).map(\.form)
    }

    @Test("in ASCII, no two signs of the legend look the same")
    func distinct() {
        let ascii = signs(in: Help.topicsInASCII)
        #expect(ascii.count > 40 && Set(ascii).count == ascii.count && ascii.joined().allSatisfy(\.isASCII))
    }

    @Test("in ASCII, the boxes, the walls and the marks of the timeline begin with different characters")
    func firstCharacters() {
        let ascii = Dictionary(uniqueKeysWithValues: zip(signs(in: Help.topics), signs(in: Help.topicsInASCII)))
        let kinds = [
            "[t2 x←1]", "▐t2 x←1▌", "╎t2 x←1╎", "‹t3›", "=t3=", "≠t2≠", "█▄▄", "░░░", "║", "■", "□", "▷", "►", "»",
        ]
        #expect(Set(kinds.compactMap { ascii[$0]?.first }).count == kinds.count)
    }
}
