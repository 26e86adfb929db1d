import Essentials

/// A student with the files that they have handed in.
struct Submission {
    var name: String
    /// The student's number in the class list, or without a list in the course's system; empty if there is none.
    var id = ""
    var mail = ""
    var files: [HandedFile] = []
    /// True if the course's system has marked it as late.
    var isMarkedLate = false
    /// The student's index in the class list; `nil` if that isn't certain.
    var listed: Int?
    /// The group that has handed in the files, as the course's system names it.
    var group: (name: String, id: String)?
    /// A doubt about whose files these are, which the teacher must check.
    var doubt = ""

    static func areInOrder(_ one: Submission, _ other: Submission) -> Bool {
        (one.name.lowercased(), one.id, one.name) < (other.name.lowercased(), other.id, other.name)
    }

    mutating func add(doubt new: String) { doubt += (doubt.isEmpty ? "" : "; ") + new }
}
