import KeyValue
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// Counts elections, crashes, writes and votes in the lessons of this lecture, for the summary at its end.
package struct LectureStory: Sendable {
    /// A lesson that was presented, or a part of it.
    package struct Chapter: Sendable {
        package let name: String
        package let title: String
        package fileprivate(set) var steps: [Step] = []
        package fileprivate(set) var elections: Int = 0
        package fileprivate(set) var highestTerm: Term = .zero
        package fileprivate(set) var stops: Int = 0
        /// The writes that clients got an "ok" for.
        package fileprivate(set) var promised: Int = 0
        /// The writes without an answer.
        package fileprivate(set) var unanswered: Int = 0
        /// The audit's findings while a rule was off.
        package fileprivate(set) var broken: [Finding] = []
        /// The audit's findings while all rules were on.
        package fileprivate(set) var faults: [Finding] = []
    }

    /// A sentence or a question, with the cluster as it was then.
    package struct Step: Sendable {
        package var slide: Slide
        /// The picture, as SVG.
        package var picture: String = ""
    }

    package private(set) var chapters: [Chapter] = []
    /// The votes for each choice of a question. They stay when the lesson is taken again.
    private var allVotes: [[String]: [Int]] = [:]
    private var openWrites: Set<UInt64> = []
    /// Whether the cluster is being reset, which stops all nodes.
    private var isResetting = false

    /// The votes for each choice of a question, whatever its answer is.
    package subscript(votesOn question: Question) -> [Int]? {
        get { allVotes[[question.sentence] + question.choices] }
        set { allVotes[[question.sentence] + question.choices] = newValue }
    }

    /// Begins a lesson at this step. Taken from its beginning again, the lesson replaces what was recorded of it.
    package mutating func begin(_ name: String, title: String, from step: Int) {
        openWrites = []
        let former = chapters.firstIndex { $0.name == name }.map { chapters.remove(at: $0) }
        var chapter = step > 1 ? former ?? Chapter(name: name, title: title) : Chapter(name: name, title: title)
        chapter.steps = Array(chapter.steps.prefix(step - 1))
        chapters.append(chapter)
    }

    /// Records the latest step of the lesson. The answer to a question replaces the question.
    package mutating func show(_ slide: Slide, picture: String, number: Int) {
        guard let last = chapters.indices.last else { return }
        chapters[last].steps = chapters[last].steps.prefix(number - 1) + [Step(slide: slide, picture: picture)]
    }

    package mutating func apply(_ event: Event) {
        guard let last = chapters.indices.last else { return }
        switch event.kind {
        case .node(_, let term, .raft(.roleChanged(let change))) where change.role == .leader:
            chapters[last].elections += 1
            chapters[last].highestTerm = max(chapters[last].highestTerm, term)
        case .node(_, _, .stopped) where !isResetting: chapters[last].stops += 1
        case .command(let done) where done.command == .reset: isResetting = true
        case .began: isResetting = false
        case .called(let call) where !call.request.isRead: openWrites.insert(call.call)
        case .returned(let answer) where openWrites.remove(answer.call) != nil:
            if answer.result.isOK { chapters[last].promised += 1 }
            if answer.result == .unknown { chapters[last].unanswered += 1 }
        default: break
        }
    }

    package mutating func apply(_ finding: Finding, isRuleOff: Bool) {
        guard let last = chapters.indices.last else { return }
        if isRuleOff { chapters[last].broken.append(finding) } else { chapters[last].faults.append(finding) }
    }

    package func sum(_ count: (Chapter) -> Int) -> Int { chapters.reduce(0) { $0 + count($1) } }

    /// The questions on which the audience has voted, with the number of right votes and of all.
    package var results: [(question: Question, right: Int, all: Int)] {
        chapters.flatMap { $0.steps }.compactMap { step in
            guard case .question(let question, _) = step.slide, question.isPrediction, let answer = question.answer,
                let votes = self[votesOn: question]
            else { return nil }
            let all = votes.reduce(0, +)
            return all > 0 ? (question, votes[answer - 1], all) : nil
        }
    }
}
