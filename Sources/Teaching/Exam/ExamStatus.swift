/// The exit status of an exam.
package enum ExamStatus: Int32, Sendable {
    case good = 0
    case broken = 1
    case unexamined = 2
    /// No rule was broken, but some program wasn't shown to work either.
    case nothingHeld = 3

    package init(of sheets: [ExamSheet]) {
        if sheets.contains(where: { $0.failure != nil }) {
            self = .unexamined
        } else if sheets.contains(where: { $0.has(.broken) }) {
            self = .broken
        } else {
            self = sheets.allSatisfy { $0.has(.held) } ? .good : .nothingHeld
        }
    }
}
