import Basics

/// The text of a JSON value, for the browser. Embedded Swift has no encoder.
package struct JSON: Sendable {
    package let text: String

    package static var null: JSON { JSON(text: "null") }

    private init(text: String) { self.text = text }

    package init(_ number: Int) { text = "\(number)" }

    package init(_ flag: Bool) { text = flag ? "true" : "false" }

    /// Returns `nil` for false, which leaves a field out.
    package init?(ifTrue flag: Bool) { if flag { self.init(flag) } else { return nil } }

    package init(_ string: String) { text = JSONEscape.quoted(string) }

    package init(list: [JSON]) { text = "[" + list.map { $0.text }.joined(separator: ",") + "]" }

    package init(strings: [String]) { self.init(list: strings.map { JSON($0) }) }

    /// An object. Fields that are `nil` are left out.
    package init(fields: KeyValuePairs<String, JSON?>) {
        self.init(parts: fields.compactMap { name, value in value.map { (name, $0) } })
    }

    /// An object. The names must need no escapes.
    package init(parts: [(name: String, json: JSON)]) {
        text = "{" + parts.map { "\"\($0.name)\":\($0.json.text)" }.joined(separator: ",") + "}"
    }
}
