import RaftCore
import ClusterControl

/// A row of the help: how a key, a command or a condition is written, and what it does.
package struct HelpEntry: Hashable, Sendable {
    /// The form, such as `kill N…`. ` or ` separates forms that mean the same.
    package let form: String
    /// The description, in one sentence.
    package let sentence: String
    /// The capability that a cluster needs for this command; `nil` if every cluster has it.
    package let capability: Capability?

    package init(_ forms: String..., needs capability: Capability? = nil, does sentence: String) {
        form = forms.joined(separator: " or ")
        self.capability = capability
        self.sentence = sentence
    }

    package var forms: [String] { form.split(separator: " or ").map(String.init) }
    /// The first word of each form.
    package var names: [String] { forms.map { String($0.prefix { $0 != " " }) } }
}

/// The rows of the help that stand under one heading.
package struct HelpGroup: Hashable, Sendable {
    package let title: String
    package let entries: [HelpEntry]

    package init(_ title: String, _ entries: [HelpEntry]) {
        self.title = title
        self.entries = entries
    }

    /// The group with only the entries for which `isIncluded` is true; `nil` if there are none.
    package func filtered(by isIncluded: (HelpEntry) -> Bool) -> HelpGroup? {
        let entries = entries.filter(isIncluded)
        return entries.isEmpty ? nil : HelpGroup(title, entries)
    }
}
