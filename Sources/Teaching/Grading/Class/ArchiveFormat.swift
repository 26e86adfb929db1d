import Essentials

/// The way in which the names of a class's files say whose they are.
package enum ArchiveFormat: String, CaseIterable, Sendable {
    case moodle, canvas, gradescope, blackboard
    /// The paths contain the IDs or the names of the class list.
    case list
    /// Each file or folder at the top is a student's.
    case plain

    /// A student, as the name of a file or a folder identifies them.
    struct Label {
        var name: String
        var id: String
        var isLate = false
        var time: Date?
        /// True for the note that Blackboard adds to each attempt.
        var isReceipt = false
        /// The beginning of the name under which Canvas accepts feedback on this file.
        var feedbackPrefix: String?
    }

    var title: String {
        switch self {
        case .moodle, .canvas, .gradescope, .blackboard: rawValue.prefix(1).uppercased() + rawValue.dropFirst()
        case .list: "IDs or names of the class list in the paths"
        case .plain: "a file or a folder for each student"
        }
    }

    /// Decides the format from all names.
    ///
    /// - Parameter depth: The number of folders that enclose all files.
    init(of files: [HandedFile], depth: Int, roster: Roster?) {
        if GradescopeEntry.list(among: files) != nil {
            self = .gradescope
            return
        }
        let named = [ArchiveFormat.moodle, .blackboard, .canvas].first { format in
            let labels = format.labels(in: files)
            let unlabelled = files.filter { $0.path.count > depth && !$0.isFolder && !$0.isReadMe(at: depth) }
                .filter { !$0.path.contains { labels[$0] != nil } }
            guard !labels.isEmpty, labels.count >= Set(unlabelled.map { $0.path[depth] }).count else { return false }
            return format != .canvas || ArchiveFormat.areStudents(Array(labels.values), in: roster)
        }
        self = named ?? (roster == nil ? .plain : .list)
    }

    /// Returns true if names like Canvas's have students at their beginning. `hw_3_2027001_ash` has the same form.
    private static func areStudents(_ labels: [Label], in roster: Roster?) -> Bool {
        if labels.count == 1 || labels.contains(where: { $0.name.hasPrefix(anonymous) }) { return true }
        let owners = Set(labels.map { [$0.name, $0.id] })
        if let roster, 2 * owners.count(where: { roster.has(name: $0[0], id: $0[1]) }) > owners.count { return true }
        let names = Set(labels.map { $0.name.lowercased() })
        return names.count > 1 && Set(labels.map(\.id)).count == owners.count && labels.count <= filesMax * owners.count
    }

    /// The largest average number of files of a student in such names.
    private static let filesMax = 4
    private static let anonymous = "anon "

    /// Returns the students that the names of files and folders identify, by the name.
    func labels(in files: [HandedFile]) -> [String: Label] {
        let names = Set(files.flatMap(\.path))
        switch self {
        case .moodle:
            return Dictionary(uniqueKeysWithValues: names.map { ($0, Label(moodle: $0)) }).compactMapValues { $0 }
        case .canvas:
            return Dictionary(uniqueKeysWithValues: names.map { ($0, Label(canvas: $0)) }).compactMapValues { $0 }
        case .blackboard: return ArchiveFormat.blackboardLabels(in: names)
        case .gradescope, .list, .plain: return [:]
        }
    }

    /// `Homework 1_jdoe_attempt_2027-03-01-22-00-00_own name.raft`. The user's name follows what all names share.
    private static func blackboardLabels(in names: Set<String>) -> [String: Label] {
        let timeLength = "2027-03-01-22-00-00".count
        let attempts = names.compactMap { name -> (name: String, head: [Substring], time: Date, rest: Substring)? in
            guard let mark = name.firstRange(of: "_attempt_") else { return nil }
            let stamp = name[mark.upperBound...].prefix(timeLength)
            let head = name[..<mark.lowerBound].split(separator: "_", omittingEmptySubsequences: false)
            let clock = stamp.dropFirst(11).replacing("-", with: ":")
            guard head.count > 1, let time = DueTime.date("\(stamp.prefix(10)) \(clock)") else { return nil }
            return (name, head, time, name[stamp.endIndex...])
        }
        let first = attempts.first?.head.dropLast() ?? []
        let shared = attempts.map { zip($0.head.dropLast(), first).prefix { $0 == $1 }.count }.min() ?? 0
        return Dictionary(
            uniqueKeysWithValues: attempts.map { attempt in
                let user = attempt.head.dropFirst(shared).joined(separator: "_")
                return (
                    attempt.name, Label(name: user, id: user, time: attempt.time, isReceipt: attempt.rest == ".txt")
                )
            })
    }
}

extension ArchiveFormat.Label {
    /// `Jane Doe_1234_assignsubmission_file_`, as a folder or before the file's own name.
    fileprivate init?(moodle name: String) {
        guard let mark = name.firstRange(of: "_assignsubmission_") else { return nil }
        let parts = name[..<mark.lowerBound].split(separator: "_")
        guard parts.count > 1, let id = parts.last, id.allSatisfy(\.isNumber) else { return nil }
        self.init(name: parts.dropLast().joined(separator: " "), id: String(id))
    }

    /// `doejane_LATE_1234_56789_own name.raft`, or `LATE_anon_Ab3dE_56789_own name.raft` in anonymous grading. Text that
    /// was typed has `text.html` after the student's number. A group's file has the group's name, which may contain
    /// underscores, and the number of one member.
    init?(canvas name: String) {
        var parts = name.split(separator: "_")
        if !parts.prefix(2).contains("anon"), let end = Self.endOfCanvasName(in: parts) {
            parts.replaceSubrange(..<end, with: [parts[..<end].joined(separator: "_")[...]])
        }
        let mark = parts.prefix(2).firstIndex { $0.lowercased() == "late" }.flatMap { place in
            place == 1 || parts.dropFirst().first == "anon" ? place : nil
        }
        if let mark { parts.remove(at: mark) }
        let isAnonymous = parts.first == "anon"
        guard parts.count > 2, isAnonymous || parts[1].allSatisfy(\.isNumber) else { return nil }
        let isFile = parts.count > 3 && Int(parts[2]) ?? 0 >= 100 && parts[2].first != "0"
        guard isFile || ["text.html", "link.html"].contains(parts[2]) else { return nil }
        self.init(name: isAnonymous ? "anon \(parts[1])" : String(parts[0]), id: String(parts[1]), isLate: mark != nil)
        if isFile { feedbackPrefix = parts.prefix(3).joined(separator: "_") }
    }

    /// Returns the place of the first part after the name: the mark of lateness, or the first number.
    private static func endOfCanvasName(in parts: [Substring]) -> Int? {
        parts.dropFirst().firstIndex { $0.lowercased() == "late" || $0.allSatisfy(\.isNumber) }
    }
}
