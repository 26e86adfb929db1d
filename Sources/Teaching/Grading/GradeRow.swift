import Essentials

/// A student with the mark of their best file.
struct GradeRow {
    var submission: Submission
    /// The file that counts; `nil` if there is none.
    private(set) var file: HandedFile?
    private(set) var mark = Mark(.missing, "no file was handed in")
    private(set) var isLate: Bool
    /// The name of its page of feedback.
    var page = ""

    /// The reasons why files can't be read that may be better than the one that counts.
    private var unread: [String] = []

    /// The number of a student's files that are played.
    static let filesMax = 10

    /// A student's file with its script, or the reason why it has none.
    typealias Candidate = (file: HandedFile, text: Result<String, any Error>)

    /// Returns the files that are played, the likeliest first.
    static func candidates(of submission: Submission) -> [Candidate] {
        func order(_ file: HandedFile) -> Int { file.isNamedScript ? 0 : HandedText.isNamedDocument(file.name) ? 2 : 1 }
        return submission.files.sorted { order($0) < order($1) }.prefix(filesMax).map { file in
            (file, Result { try HandedText.script(in: file) })
        }
    }

    /// - Parameter marks: The marks by the scripts.
    init(_ submission: Submission, _ candidates: [Candidate], marks: [String: Mark], due: Date?) {
        self.submission = submission
        isLate = false
        var best: GradeRow?
        for (file, text) in candidates {
            var row = self
            row.file = file
            let isOverdue = due.flatMap { due in file.changed.map { $0 >= due + 1 } } ?? false
            row.isLate = submission.isMarkedLate || file.isMarkedLate || isOverdue
            do { row.mark = marks[try text.get()] ?? row.mark } catch {
                row.mark = Mark(.unreadable, "the file can't be read: \(error)")
            }
            if best.map({ $0.rank < row.rank }) ?? true { best = row }
        }
        self = best ?? self
        for case (let file, .failure(let error)) in candidates where mark.status != .passed {
            unread.append("\(file.name) can't be read: \(error)")
        }
        if submission.files.count > GradeRow.filesMax, mark.status != .passed {
            self.submission.add(doubt: "only \(GradeRow.filesMax) of \(submission.files.count) files were played")
        }
    }

    /// Higher for the better of a student's files. A note beside the solution says less than any other file.
    private var rank: (Int, Int, Int, Int, Int) {
        let isNote = mark.points.isEmpty && mark.status != .unreadable && file?.isNamedScript == false
        let relevance = isNote ? 0 : 1
        let result = -(Mark.Status.allCases.firstIndex(of: mark.status) ?? 0)
        let certainty = mark.doubt.isEmpty ? 1 : 0
        let punctuality = isLate ? 0 : 1
        return (relevance, result, mark.sum, certainty, punctuality)
    }

    var path: String { file?.path.joined(separator: "/") ?? "" }
    var result: String { mark.status.rawValue + (isLate ? ", late" : "") }

    var remark: String {
        let count = min(submission.files.count, GradeRow.filesMax)
        let choice = count > 1 ? "the best of \(count) files" : ""
        return [mark.remark, mark.doubt, submission.doubt, choice].filter { !$0.isEmpty }.joined(separator: "; ")
    }

    /// The points that go into the course's system; `nil` if the teacher must decide.
    var grade: Int? { mark.status == .missing || !doubts.isEmpty ? nil : mark.sum }

    /// The reasons why the teacher must check this row; empty if there are none.
    var doubts: [String] { [submission.doubt, mark.doubt].filter { !$0.isEmpty } + unread }
}
