/// The steps at which a student has left lessons.
///
/// Progress is stored as a set of lines, in no order. So each visit to a lesson has a number, and its highest step counts:
///
///     visit 7 basics step 4
struct LessonVisits: Sendable {
    /// The latest visit to each lesson.
    private var places: [String: (visit: Int, step: Int)] = [:]

    /// Reads the lines about visits, and ignores all others.
    init(lines: Set<String>) {
        for words in lines.map({ $0.split(separator: " ") }) {
            guard words.count == 5, words[0] == "visit", words[3] == "step", let visit = UInt16(words[1]),
                let step = UInt16(words[4]), step > 0
            else { continue }
            let (name, place) = (String(words[2]), (visit: Int(visit), step: Int(step)))
            if places[name].map({ $0 < place }) ?? true { places[name] = place }
        }
    }

    /// The lesson that was visited last.
    var latest: String? { places.max { ($0.value.visit, $0.key) < ($1.value.visit, $1.key) }?.key }

    /// Returns the step at which a lesson was left; `nil` if it begins at its first.
    func step(in name: String) -> Int? { places[name].flatMap { $0.step > 1 ? $0.step : nil } }

    /// Records the step on the screen. Returns the line to store; `nil` if there is nothing new.
    mutating func reach(step: Int, in name: String) -> String? {
        // A look at the first step must not cost the student a later one.
        step > 1 ? record(step: step, in: name) : nil
    }

    /// Lets a lesson begin at its first step again. Returns the line to store; `nil` if it does so already.
    mutating func end(_ name: String) -> String? { step(in: name) == nil ? nil : record(step: 1, in: name) }

    private mutating func record(step: Int, in name: String) -> String? {
        let last = latest.flatMap { places[$0] } ?? (visit: 0, step: 0)
        let continuesVisit = name == latest && step >= last.step
        if continuesVisit, step == last.step { return nil }
        let visit = continuesVisit ? last.visit : last.visit + 1
        places[name] = (visit, step)
        return "visit \(visit) \(name) step \(step)"
    }
}
