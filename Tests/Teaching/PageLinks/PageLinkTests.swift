import ClusterControl
import PageLinks
import RaftCore
import Script
import Testing

struct PageLinkTests {
    @Test(
        "links of version 1 keep their meaning",
        arguments: [
            ("v1", PageLink.Content.cluster), ("v1&lesson=commit&step=3", .lesson("commit")),
            ("v1&task=two-down&seed=7", .task("two-down")),
            ("v1&bytes=10&script=c2V0IHggw7w_Cg", .script("set x ü?\n")),
        ])
    func promised(text: String, content: PageLink.Content) throws {
        let link = try PageLink(parsing: text + "&later=field")
        #expect(link.content == content && link.description == text)
    }

    @Test(
        "any script comes back from its link, and none from a link that was cut",
        arguments: 1...20 as ClosedRange<UInt64>)
    func anyScript(seed: UInt64) throws {
        var random = Generator(seed: seed)
        let text = String((0..<seed).compactMap { _ in "a&=# \n~?ü€🙂".randomElement(using: &random) })
        let link = try PageLink(.script(text), step: 2, seed: seed)
        #expect(try PageLink(parsing: link.description) == link)
        for cut in 1...text.count {
            #expect(throws: CommandError.self) { try PageLink(parsing: String(link.description.dropLast(cut))) }
        }
    }

    @Test(
        "a link that can't be opened is refused",
        arguments: [
            "v2&lesson=commit", "lesson=commit", "v1&lesson=x", "v1&task=", "v1&step=x", "v1&script=a*",
            "v1&script=eHg",
        ])
    func invalid(text: String) {
        #expect(throws: CommandError.self) { try PageLink(parsing: text).script() }
    }

    @Test(
        "a link survives an editor's &amp; and the punctuation of a sentence",
        arguments: ["v1&amp;lesson=commit&amp;amp;step=3", "v1&lesson=commit&step=3.", "v1&step=3&lesson=commit),"])
    func inSentence(text: String) throws {
        #expect(try PageLink(parsing: text) == PageLink(.lesson("commit"), step: 3))
    }

    @Test("a script above the stated size is refused")
    func size() throws {
        let link = try PageLink(.script(String(repeating: "#", count: PageLink.scriptMax)))
        #expect(try PageLink(parsing: link.description) == link)
        #expect(throws: CommandError.self) {
            try PageLink(parsing: "v1&script=" + String(repeating: "IyMj", count: 5_462))
        }
    }
}
