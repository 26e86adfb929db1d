// A dialect as text. Its lines are those that correct one.

extension Dialect {
    package var lines: [String] {
        var lines: [String] = []
        for form in forms.values.sorted(by: { $0.key.order < $1.key.order }) {
            let (name, kind) = (Dialect.quoted(form.key.name), form.key.kind.rawValue)
            let isShared = forms.keys.count { $0.name == form.key.name } > 1
            let heading = form.key.isAnswer ? "# \(name) answers \(kind)" : "type \(name) \(kind)"
            let fields = form.fieldNames.map { field in
                "field \(name) \(Dialect.quoted(field)) \(meaning(of: field, in: form))"
            }
            // A line would apply to all kinds that share the type.
            lines += ([heading] + fields).map { isShared && !$0.hasPrefix("#") ? "# \($0)" : $0 } + [""]
        }
        for (name, fields) in unknownTypes.sorted(by: { $0.key < $1.key })
        where !ignores(name) && !forms.keys.contains(where: { $0.name == name }) {
            lines.append("# \(Dialect.quoted(name)) isn't recognised. Its fields: \(fields.joined(separator: ", "))")
        }
        lines += corrections.kinds.filter { $0.value == nil }.keys.sorted().map { "type \(Dialect.quoted($0)) other" }
        lines += signs.yes.filter { $0.flag == nil }.map { "yes \(Dialect.quoted($0.type))" }.sorted()
        if let conflict = numbering.conflict {
            return lines + [
                "# Logs aren't checked, because \(conflict).",
                "# If all fields above are right, state the previous index of an empty log: empty previous-index NUMBER",
            ]
        }
        lines += DialectCorrections.counted.map { "empty \($0.rawValue) \(numbering.origins[$0] ?? 0)" }
        return lines + ["commit-excess \(numbering.commitExcess)"]
    }

    /// The types and fields that the user has named, and that no message has.
    package var unusedCorrections: Set<String> {
        let types = Set(forms.keys.map(\.name))
        let kinds = corrections.kinds.filter { $0.value != nil && !types.contains($0.key) }.keys
        let fields = corrections.meanings.flatMap { type, meanings in
            meanings.keys.filter { field in
                !forms.values.contains { $0.key.name == type && $0.fieldNames.contains(field) }
            }.map { "\(type).\($0)" }
        }
        return Set(kinds + fields)
    }

    private func meaning(of field: String, in form: MessageSchema) -> String {
        let sign = signs.yes.first { $0.type == form.key.name && $0.flag == field }
        return (form[field] ?? sign.map { $0.value ? .answer : .refusal })?.rawValue ?? "none"
    }

    private static func quoted(_ word: String) -> String {
        word.isEmpty || word.contains { $0.isWhitespace || $0 == "#" } ? "\"\(word)\"" : word
    }
}

extension MessageSchema.Key {
    /// Votes come first, and each answer follows its request.
    fileprivate var order: (Int, Int, String) {
        (RequestKind.allCases.firstIndex(of: kind) ?? 0, isAnswer ? 1 : 0, name)
    }
}
