import CommandLineIO
import Essentials

/// The files of a class, divided among its students. Each file belongs to a submission, or is named in ``notes``.
struct ClassFiles {
    let format: ArchiveFormat
    private(set) var submissions: [Submission] = []
    /// Sentences about files that belong to no student.
    private(set) var notes: [String] = []
    /// The number of folders that enclose all students, such as `assignment_7_export`.
    private let depth: Int
    /// The places in ``submissions``, by what identifies a student in this format.
    private var places: [[String]: Int] = [:]

    /// True unless the folder or the archive is empty.
    var hasSubmissions: Bool { !places.isEmpty }

    /// - Parameter format: `nil` to decide it from the names.
    init(_ files: [HandedFile], format: ArchiveFormat?, roster: Roster?) throws {
        depth = ClassFiles.depthOfStudents(in: files, among: roster)
        self.format = format ?? ArchiveFormat(of: files, depth: depth, roster: roster)
        let readMes = files.filter { [depth] in $0.isReadMe(at: depth) }
        if !readMes.isEmpty { notes.append("Not graded: \(readMes.map(\.name).joined(separator: ", ")).") }
        if let file = files.first(where: { !$0.isNameUTF8 }) {
            notes.append(
                "Names such as \(file.path.joined(separator: "/")) aren't UTF-8: to get their letters, unpack the archive, and grade the folder."
            )
        }
        let own = files.filter { [depth] in $0.path.count > depth && !$0.isReadMe(at: depth) }
        switch self.format {
        case .moodle, .canvas, .blackboard: divideByLabels(own)
        case .gradescope: try divideByMetadata(own)
        case .list: if let roster { divide(own, among: roster) }
        case .plain: for file in own { addAlone(file, depth: depth) }
        }
        if [.list, .plain].contains(self.format) { doubtLargeFolders() }
        submissions = (roster?.completing(submissions, in: self.format) ?? submissions).sorted(
            by: Submission.areInOrder)
    }

    private static func depthOfStudents(in files: [HandedFile], among roster: Roster?) -> Int {
        let labelled = [ArchiveFormat.moodle, .canvas, .blackboard].map { $0.labels(in: files) }
        var depth = 0
        while true {
            let deeper = files.filter { $0.path.count > depth && !$0.isReadMe(at: depth) }
            guard let top = deeper.first?.path[depth], deeper.allSatisfy({ $0.path[depth] == top }),
                deeper.contains(where: { $0.path.count > depth + 1 }), labelled.allSatisfy({ $0[top] == nil }),
                !top.hasPrefix("submission_"), roster?.students(named: top).count != 1
            else { return depth }
            depth += 1
        }
    }

    private mutating func add(_ file: HandedFile?, to owner: Submission, key: [String]) {
        let place = places[key] ?? submissions.endIndex
        if place == submissions.endIndex { submissions.append(owner) }
        places[key] = place
        if submissions[place].doubt.isEmpty { submissions[place].doubt = owner.doubt }
        if let file, !file.isFolder { submissions[place].files.append(file) }
    }

    /// Adds a file whose student is only known by the name of the file or folder at a depth.
    private mutating func addAlone(_ file: HandedFile, depth: Int, doubt: String = "") {
        if let owner = ClassFiles.owner(ofAttempt: file.path[depth]) {
            return add(file, to: Submission(name: owner[1], id: owner[0], doubt: doubt), key: owner)
        }
        let name = HandedText.withoutEndings(file.path[depth])
        add(file, to: Submission(name: name, doubt: doubt), key: ["path"] + file.path[..<depth] + [name])
    }

    /// Returns the number and the name in Brightspace's `41001-9001 - Jane Doe - Mar 1, 2027 1000 PM`.
    private static func owner(ofAttempt name: String) -> [String]? {
        let parts = name.split(separator: " - ").map(String.init)
        let numbers = parts.first?.split(separator: "-") ?? []
        return parts.count > 2 && numbers.count == 2 && numbers.allSatisfy { Int($0) != nil } ? Array(parts[..<2]) : nil
    }

    /// Adds the files whose names don't fit the format.
    ///
    /// - Parameter placed: The other files. The folders that enclose any of them aren't students.
    private mutating func addUnplaced(_ files: [HandedFile], besides placed: [HandedFile], doubt: String) {
        let shared = Set(placed.flatMap { file in file.path.indices.map { file.path[..<$0] } })
        for file in files {
            guard let depth = file.path.indices.dropFirst(depth).first(where: { !shared.contains(file.path[...$0]) })
            else { continue }
            addAlone(file, depth: depth, doubt: doubt)
        }
    }

    private mutating func divideByLabels(_ files: [HandedFile]) {
        let labels = format.labels(in: files)
        var placed: [HandedFile] = []
        var unplaced: [HandedFile] = []
        for var file in files {
            guard let label = file.path.lazy.compactMap({ labels[$0] }).first else {
                unplaced.append(file)
                continue
            }
            file.isMarkedLate = label.isLate
            file.changed = label.time
            placed.append(file)
            add(
                label.isReceipt ? file.typedInBlackboard : file, to: Submission(name: label.name, id: label.id),
                key: [label.name, label.id])
        }
        for index in submissions.indices where format == .blackboard && submissions[index].files.isEmpty {
            submissions[index].add(doubt: "there is only Blackboard's note about an attempt")
        }
        addUnplaced(unplaced, besides: placed, doubt: "the name doesn't fit \(format.title)'s")
    }

    private mutating func divideByMetadata(_ files: [HandedFile]) throws {
        guard let list = GradescopeEntry.list(among: files) else {
            throw Failure("Gradescope's file submission_metadata.yml is missing: grade the whole download")
        }
        let entries = GradescopeEntry.all(in: HandedText.decoded(try list.contents()))
        var placed = [list]
        var unplaced: [HandedFile] = []
        for var file in files where file.path != list.path {
            guard let folder = file.path.first(where: { entries[$0]?.students.isEmpty == false }),
                let entry = entries[folder]
            else {
                unplaced.append(file)
                continue
            }
            file.changed = entry.time
            placed.append(file)
            for (place, var student) in entry.students.enumerated() {
                if student.id.isEmpty { student.id = student.mail }
                // Namesakes without an ID are different students.
                let key = student.id.isEmpty ? [folder, "\(place)"] : [student.name, student.id, student.mail]
                add(file, to: student, key: key)
            }
        }
        addUnplaced(unplaced, besides: placed, doubt: "not in \(list.name)")
    }

    private mutating func divide(_ files: [HandedFile], among roster: Roster) {
        let search = RosterSearch(roster, topNames: Set(files.map { $0.path[depth] }))
        var placed: [HandedFile] = []
        var unplaced: [HandedFile] = []
        let matches = files.map { file in
            file.path.indices.dropFirst(depth).lazy.map { (depth: $0, owners: search.owners(in: file.path[$0])) }
                .first { !$0.owners.isEmpty }
        }
        // Where the folders at the top are students', a deeper name may only mention somebody.
        let named = Set(zip(files, matches).filter { $1?.depth == depth }.map { $0.0.path[depth] })
        let areTopsStudents = 2 * named.count >= Set(files.map { $0.path[depth] }).count
        for (file, match) in zip(files, matches) {
            guard let match else {
                unplaced.append(file)
                continue
            }
            placed.append(file)
            for owner in match.owners {
                var submission = roster.submission(of: owner)
                if match.owners.count > 1,
                    roster.groups[Roster.key(HandedText.withoutEndings(file.path[match.depth]))] == nil
                {
                    submission.doubt = "it names \(match.owners.count) students, and counts for each"
                }
                if areTopsStudents, match.depth > depth { submission.doubt = "only a name inside of the folder fits" }
                add(file, to: submission, key: ["\(owner)"])
            }
        }
        addUnplaced(unplaced, besides: placed, doubt: "")
    }

    /// A folder with several scripts may be a section of the course.
    private mutating func doubtLargeFolders() {
        for index in submissions.indices {
            let scripts = submissions[index].files.filter(\.isNamedScript)
            let tops = scripts.map { $0.path[depth] }
            let owners = Set(tops.map { ClassFiles.owner(ofAttempt: $0) ?? RosterSearch.lastingWords(in: $0) })
            let isOwn =
                owners.count == 1 && (submissions[index].listed != nil || ClassFiles.owner(ofAttempt: tops[0]) != nil)
            guard scripts.count > 1, !isOwn else { continue }
            submissions[index].add(doubt: "\(scripts.count) scripts count as one student's")
        }
    }
}

extension HandedFile {
    /// The text that a student has typed instead of attaching a file, if this note of Blackboard's has any.
    fileprivate var typedInBlackboard: HandedFile? {
        guard size <= HandedText.bytesMax, let note = (try? contents()).map(HandedText.decoded),
            let start = note.firstRange(of: "Submission Field:")?.upperBound
        else { return nil }
        let text = note[start...][..<(note[start...].firstRange(of: "Comments:")?.lowerBound ?? note.endIndex)]
        guard !text.drop(while: \.isWhitespace).hasPrefix("There is no") else { return nil }
        return HandedFile(path: path + ["text.html"], size: size, changed: changed) { Array(text.utf8) }
    }
}
