import Lessons
import Testing

@testable import Script

/// The parser accepts everything that the help shows.
struct CatalogueTests {
    /// Sample values for the words in capital letters.
    private static let values = [
        "KEY": "x", "VALUE": "1", "OLD": "1", "NEW": "2", "COUNT": "3", "PREFIX": "x", "LINK": "1-2", "CLIENT": "c2",
        "CLIENTS": "8", "RATE": "100", "RULE": "logMatching", "PROPERTY": "promise", "CONDITION": "leader",
        "COMMAND": "kill 1", "TERM": "2", "TEXT": "a sentence", "LESSON": "election", "FILE": "file", "NAME": "set",
        "REVISION": "7", "CODE": "123456", "LOG": "1,2",
    ]

    /// The lines that a form allows: with and without its optional part in brackets, and with each alternative.
    private static func lines(of form: String) -> [String] {
        if let start = form.firstIndex(of: "["), let end = form.firstIndex(of: "]") {
            let (before, after) = (String(form[..<start]), String(form[form.index(after: end)...]))
            let inside = String(form[form.index(after: start)..<end])
            return lines(of: before + after) + lines(of: before + inside + after)
        }
        let words = form.split(separator: " ")
        if let place = words.firstIndex(where: { $0.count > 1 && $0.contains("|") }) {
            return words[place].split(separator: "|").flatMap { choice in
                var words = words
                words[place] = choice
                return lines(of: words.joined(separator: " "))
            }
        }
        var count = 0
        let repeated = words.flatMap { $0.hasSuffix("…") ? [$0.dropLast(), $0.dropLast()] : [$0] }
        return [
            repeated.joined(separator: " ").replacing(/[A-Z]+/) { match in
                if let value = values[String(match.output)] { return value }
                count += 1
                return match.output == "N" ? "\(count)" : "choice \(count)"
            }
        ]
    }

    private static func lines(in groups: [HelpGroup], after prefix: String = "") -> [String] {
        groups.flatMap(\.entries).flatMap(\.forms).flatMap(lines).map { prefix + $0 }
    }

    @Test(
        "a script can contain every line that the help shows",
        arguments: lines(in: Catalogue.commands + [Catalogue.scripts])
            + lines(in: [Catalogue.suffixes], after: "set x 1 ") + lines(in: [Catalogue.conditions], after: "expect "))
    func script(line: String) throws { #expect(try Statement.Kind(parsing: line, nodes: 5) != nil) }

    @Test(
        "every line that the help shows can be typed at the prompt",
        arguments: lines(in: Catalogue.commands + [Catalogue.prompt]))
    func prompt(line: String) throws { #expect(try PromptLine(parsing: line, nodes: 5) != nil) }
}
