import Essentials

/// A submission in Gradescope's file `submission_metadata.yml`.
struct GradescopeEntry {
    /// The members of its group.
    private(set) var students: [Submission] = []
    private(set) var time: Date?

    /// Returns that file. A student's own file of this name lies deeper, or beside no folder of a submission.
    static func list(among files: [HandedFile]) -> HandedFile? {
        let list = files.filter { $0.name == "submission_metadata.yml" }.min { $0.path.count < $1.path.count }
        guard let depth = list.map({ $0.path.count - 1 }) else { return nil }
        return files.contains { $0.path.count > depth + 1 && $0.path[depth].hasPrefix("submission_") } ? list : nil
    }

    /// Returns the entries by the names of their folders. Tests and earlier versions have names and times, too.
    static func all(in text: String) -> [String: GradescopeEntry] {
        var entries: [String: GradescopeEntry] = [:]
        var folder = ""
        var section = ""
        for line in text.split(whereSeparator: \.isNewline) {
            let indent = line.prefix { $0 == " " || $0 == "-" }.count
            let field = line.dropFirst(indent).drop { $0 == ":" }
            let key = String(field.prefix { $0 != ":" })
            var value = String(field.dropFirst(key.count + 2))
            if let quote = value.first, "'\"".contains(quote) {
                value = String(value.dropFirst().dropLast()).replacing("''", with: "'")
            }
            if indent == 0 { folder = key }
            if indent <= 2 { section = key }
            var entry = entries[folder] ?? GradescopeEntry()
            if indent == 2, key == "created_at" { entry.time = DueTime.date(value) }
            if section == "submitters", indent > 2 {
                if line.prefix(indent).contains("-") { entry.students.append(Submission(name: folder)) }
                if let last = entry.students.indices.last, key == "name" { entry.students[last].name = value }
                if let last = entry.students.indices.last, key == "sid" { entry.students[last].id = value }
                if let last = entry.students.indices.last, key == "email" { entry.students[last].mail = value }
            }
            entries[folder] = entry
        }
        return entries
    }
}
