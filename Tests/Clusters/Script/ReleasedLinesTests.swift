import Homework
import Lessons
import PageLinks
import TestSupport
import Testing

@testable import Script

/// Lines that the released versions accept.
struct ReleasedLinesTests {
    @Test("every line of a released version's scripts can still be parsed", arguments: Released.all)
    func scripts(version: Released) throws {
        let lines = try version.lines("script-lines")
        #expect(!lines.isEmpty)
        for line in lines { #expect(throws: Never.self, "\(line)") { try Script(parsing: line, nodes: nil) } }
    }

    @Test("every line that a released version's prompt accepts still has a meaning")
    func prompt() throws {
        for line in try Released.latest.lines("prompt-lines") {
            #expect(try PromptLine(parsing: line, nodes: 5) != nil, "\(line)")
        }
    }

    @Test("every link of a released version still opens with the same meaning", arguments: Released.all.dropFirst(2))
    func links(version: Released) throws {
        for line in try version.lines("links") {
            let parts = line.split(separator: " -> ").map { String($0) }
            let link = try PageLink(parsing: String(parts[0].drop { $0 != "#" }.dropFirst()))
            #expect(meaning(of: link) == parts[1], "\(line)")
            #expect(throws: Never.self, "\(line)") { try link.script() }
        }
    }

    /// Returns a link's fields in the notation of `links.txt`.
    private func meaning(of link: PageLink) -> String {
        var fields: [String] = []
        switch link.content {
        case .cluster: fields.append("cluster")
        case .lesson(let name): fields.append("lesson \(name)")
        case .task(let name): fields.append("task \(name)")
        case .script(let text): fields.append("script \(text)")
        }
        if link.step != 1 { fields.append("step \(link.step)") }
        if let seed = link.seed { fields.append("seed \(seed)") }
        if let variant = link.variant { fields.append("variant \(variant.word)") }
        if let work = link.work { fields.append("work \(work)") }
        return fields.joined(separator: ", ").replacing("\n", with: "\\n")
    }
}
