// Which student of the list a submission belongs to.

extension Roster {
    /// The students that a submission belongs to, the best evidence first.
    private enum Match {
        case student(Int, byID: Bool, byName: Bool)
        case group([Int])
        case namesakes([Int])
        case nobody

        /// Of two submissions for one student, the one with the higher rank is theirs.
        var rank: Int {
            if case .student(_, let byID, let byName) = self { (byID ? 2 : 0) + (byName ? 1 : 0) } else { 0 }
        }

        var students: [Int] {
            switch self {
            case .student(let index, _, _): [index]
            case .group(let members): members
            case .namesakes, .nobody: []
            }
        }
    }

    /// Returns the submissions with the list's names and IDs, and an empty one for each student who has none.
    func completing(_ submissions: [Submission], in format: ArchiveFormat) -> [Submission] {
        let matches = submissions.map { match($0, in: format) }
        var ranks: [Int: [Int]] = [:]
        for match in matches { for student in match.students { ranks[student, default: []].append(match.rank) } }
        var result: [Submission] = []
        // The students for whom a submission exists, if only among namesakes.
        var served = Set<Int>()
        var namesakes: [[Int]] = []
        for (submission, match) in zip(submissions, matches) {
            if case .namesakes(let students) = match {
                let exact = students.filter { Roster.key(self.students[$0].name) == Roster.key(submission.name) }
                namesakes.append(exact + students)
                result.append(unlisted(submission, "several in the list have this name"))
            } else if match.students.isEmpty {
                result.append(unlisted(submission, "not in the list"))
            }
            for student in match.students {
                served.insert(student)
                let isBest = ranks[student]?.count { $0 >= match.rank } == 1
                let doubt = "another submission fits \(students[student].name), too"
                result.append(isBest ? listed(submission, as: student, by: match) : unlisted(submission, doubt))
            }
        }
        // Each submission of a name that several have is one student less who is missing.
        for group in namesakes { served.formUnion(group.filter { !served.contains($0) }.prefix(1)) }
        for index in students.indices where !served.contains(index) {
            let isUnsure = namesakes.contains { $0.contains(index) }
            let doubt = "several in the list have this name: it isn't known which one is missing"
            result.append(isUnsure ? Submission(name: students[index].name, doubt: doubt) : submission(of: index))
            if let group = students[index].group, served.contains(where: { students[$0].group == group }) {
                result[result.count - 1].add(doubt: "another member of the group '\(group)' has handed in")
            }
        }
        return result
    }

    private func match(_ submission: Submission, in format: ArchiveFormat) -> Match {
        if let index = submission.listed { return .student(index, byID: true, byName: true) }
        let named = students(named: submission.name)
        let ids = [submission.id, submission.mail]
        let identified = Set(ids.flatMap { self.identified[Roster.key($0)] ?? [] })
        let both = named.filter(identified.contains)
        if both.count == 1 { return .student(both[0], byID: true, byName: true) }
        // The number in the name of a group's folder is the group's, and may also be a participant's.
        if named.isEmpty, let members = groups[Roster.key(submission.name)] { return .group(members) }
        let isSameSystem = format == .canvas && table.isCanvasGradebook
        let sure = identified.filter {
            isSameSystem ? students[$0].ids.first == submission.id : !students[$0].sureIDs.isDisjoint(with: ids)
        }
        if sure.count == 1, let index = sure.first { return .student(index, byID: true, byName: false) }
        // Moodle's folders and its worksheet have the same numbers, so another number is another student.
        if format == .moodle, table.isMoodleWorksheet, !submission.id.isEmpty { return .nobody }
        if named.count == 1 { return .student(named[0], byID: false, byName: true) }
        return named.isEmpty ? .nobody : .namesakes(named)
    }

    private func listed(_ submission: Submission, as index: Int, by match: Match) -> Submission {
        var result = self.submission(of: index)
        if result.id.isEmpty { result.id = submission.id }
        result.files = submission.files
        result.doubt = submission.doubt
        if case .group = match { result.group = (submission.name, submission.id) }
        guard case .student(_, byID: true, byName: false) = match, !table.nameColumns.isEmpty else { return result }
        // Canvas drops letters with accents, and Moodle can put a group's name first.
        let letters = Roster.key(submission.name)
        let parts = RosterTable.words(in: result.name).flatMap { [Roster.key($0), $0.filter(\.isASCII)] }
        if !parts.contains(where: { $0.count > 1 && letters.firstRange(of: $0) != nil }) {
            result.add(doubt: "handed in as \(submission.name), with the same ID")
        }
        return result
    }

    /// The column of IDs has only those of the list, so the system's own goes into the remark.
    private func unlisted(_ submission: Submission, _ doubt: String) -> Submission {
        var result = submission
        result.listed = nil
        result.id = ""
        result.add(doubt: doubt + (submission.id.isEmpty ? "" : " (handed in with the ID \(submission.id))"))
        return result
    }
}
