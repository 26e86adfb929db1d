import Lessons
import Testing

@testable import Script

/// Words of the manual that don't begin a command.
struct ManualWordsTests {
    private func error(_ line: String) -> String {
        do throws(ScriptError) { _ = try PromptLine(parsing: line, nodes: 5) } catch { return error.message }
        return ""
    }

    @Test("no word of a form in the help is called unknown")
    func allWords() {
        let groups =
            Catalogue.commands + [Catalogue.suffixes, Catalogue.prompt, Catalogue.scripts, Catalogue.conditions]
        let words = groups.flatMap(\.entries).flatMap(\.forms).flatMap { $0.split { " []|".contains($0) } }
        for word in Set(words) where word.allSatisfy({ $0.isLowercase || $0 == "-" }) {
            #expect(!error(String(word)).contains("unknown command"), "\(word)")
        }
    }

    @Test(
        "the error shows where the word belongs",
        arguments: [
            ("retry", "set x 1 retry"), ("converged", "expect converged"), ("PreVote off", "option prevote"),
            ("local", "get KEY local"), ("voteOncePerTerm", "rule voteOncePerTerm"), ("promise", "violation promise"),
        ])
    func usage(line: String, form: String) { #expect(error(line).contains(form)) }
}
