import RaftCore
import Script

/// A story that shows why a safety rule exists. It has one beginning, and an ending without and with the rule.
///
/// Its file in `Rules` is the script without the rule. The other ending is in comments that begin with `# with: `.
package struct RuleStory: Hashable, Sendable {
    package let rule: Rule
    package let keepsRule: Bool

    private static let endingMark = "# The ending without the rule."
    private static let otherEndingMark = "# with: "

    package init(of rule: Rule, keepsRule: Bool) { (self.rule, self.keepsRule) = (rule, keepsRule) }

    private var lines: [String] { Lesson.text(ofFile: "\(rule.name).raft").split(separator: "\n").map { String($0) } }
    private var beginning: [String] { Array(lines.prefix { $0 != RuleStory.endingMark }) }

    /// The first step that is shown. The second ending repeats only the last step of the beginning.
    package var firstStep: Int { keepsRule ? beginning.count { $0.hasPrefix("say ") } : 1 }

    package var text: String {
        let mark = RuleStory.otherEndingMark
        var played = lines.filter { !$0.hasPrefix(mark) }
        if keepsRule {
            played =
                beginning.filter { !$0.hasPrefix("rule ") && !$0.hasPrefix("tolerate ") }
                + lines.filter { $0.hasPrefix(mark) }.map { String($0.dropFirst(mark.count)) }
        }
        played[0] = played[0].replacing("title \"", with: "title \"\(keepsRule ? "With" : "Without") the rule: ")
        return played.map { $0 + "\n" }.joined()
    }
}
