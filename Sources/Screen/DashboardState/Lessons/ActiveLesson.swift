import Basics
import ClusterControl
import Futures
import Lessons
import RaftCore
import RaftEvents
import Script

/// A script that is playing, such as a lesson: its slides (sentences and questions) so far, and the one on the screen.
package struct ActiveLesson: Sendable {
    package var start: ActivityStart
    package let script: Script
    /// The subject's name; empty if it has none.
    package let name: String
    package let title: String
    /// The name under which the course lists it, if the course has it.
    let courseItem: String
    /// Whether it is a chapter's test, in which the picture must not give answers away.
    let isTest: Bool
    /// True if the pane Clients is the lesson's picture: the lesson runs a load, and has no counter of its own for it.
    package let showsClients: Bool
    /// All slides of the lesson, with the answers to its questions.
    package let allSlides: [Slide]
    package let notes: [Script.Note]
    /// The views that steps call up, by the number of the step.
    private let lenses: [Int: Lens]
    /// The student's moves, by the number of the step that they follow.
    package let moves: [Int: Move]
    /// The counter of promised and lost writes; `nil` unless the audience chooses commands in this lesson.
    package var acknowledgedWrites: AcknowledgedWrites?
    /// True if the presenter has opened a vote on a question that is asked aloud.
    package var isVoteWanted: Bool = false
    /// The number of steps before an answer that is a part of a lesson. They aren't counted or shown.
    let hiddenSteps: Int
    /// The slides so far, each with the timeline index of the last event that had happened by then.
    package private(set) var slides: [(slide: Slide, index: Int)] = []
    /// The index of the slide on the screen.
    package private(set) var shown: Int = 0
    /// The choice that the presenter marked as the audience's guess, counted from 1.
    package private(set) var guess: Int?
    package var state: LessonState = LessonState()
    private(set) var allowsSlowMotion = false

    package init(_ start: ActivityStart, script: Script) {
        self.start = start
        self.script = script
        name = start.subject.name ?? ""
        courseItem = if case .story(let story, _) = start.subject { Course.name(ofStory: story.rule) } else { name }
        isTest = Course.tests.contains(name)
        hiddenSteps = min(start.step, Lesson.firstStep(of: name)) - 1
        let line = if case .givenLogs(let board) = start.subject { board.given.line } else { name }
        title = script.title ?? line
        allSlides = script.slides
        notes = script.notes
        lenses = script.lenses
        moves = script.moves
        for case .question(let question, _) in allSlides where !question.commands.isEmpty {
            acknowledgedWrites = AcknowledgedWrites()
        }
        let hasLoad = script.statements.contains { if case .command(.load) = $0.kind { true } else { false } }
        showsClients = hasLoad && acknowledgedWrites == nil
        state.apply(.reported(phase, isBeforeFirstStep: isBeforeFirstStep))
    }

    package var phase: LessonState.Phase { state.phase }
    package var interference: LessonState.Interference { state.interference }

    /// The last words of a script that has ended. Those of typed logs introduce them.
    package var ending: Notice? {
        if let typed, phase == .passed { Notice(typed.introduction) } else { phase.ending }
    }

    package var subject: ActivitySubject { start.subject }
    /// The logs that the user has typed, if this is their cluster.
    package var typed: StagedBoard? { if case .givenLogs(let board) = subject { board } else { nil } }

    /// Whether the script has no slides, like a saved session. It runs without a presenter.
    package var isSilent: Bool { allSlides.isEmpty }

    /// True once the user has begun to work with a typed board. Its introduction then makes room.
    package var isIntroductionOver: Bool { typed != nil && interference > .none && phase == .passed }

    /// The step to which a detour returns; `nil` unless this is an unfinished lesson.
    package var bookmark: Bookmark? {
        guard case .lesson(let name) = subject, !phase.hasEnded, !isSilent else { return nil }
        return Bookmark(lesson: name, number: namedStep)
    }

    /// Whether the steps before the first shown one are being repeated.
    package var isPreparing: Bool { if case .preparing = phase { true } else { false } }

    private var isBeforeFirstStep: Bool { start.step > 1 && slides.count < start.step }

    /// The slide on the screen; `nil` before the first one.
    package var slide: Slide? { slides.indices.contains(shown) ? slides[shown].slide : nil }

    /// The view that the step on the screen calls up. While the nodes play, the audience needs the picture.
    var lens: Lens? { slide == nil || isPreparing || isAtLatest && !isPresenting ? nil : lenses[step] }

    /// Whether the screen shows the latest slide.
    package var isAtLatest: Bool { shown >= slides.count - 1 }

    /// The number of the step on the screen, counted from 1.
    package var step: Int { shown + 1 }

    /// The step on the screen, or the one that is being prepared.
    package var namedStep: Int { isPreparing ? start.step : step }

    /// The number of the step on the screen and the number of all steps, as the audience counts them.
    package var place: (number: Int, count: Int) {
        (min(namedStep, allSlides.count) - hiddenSteps, allSlides.count - hiddenSteps)
    }

    /// The same in words: `3 of 10`.
    package var progress: String { "\(place.number) of \(place.count)" }

    /// Whether a step up to the one on the screen has a word that begins with one of these.
    package func hasSaid(_ beginnings: String...) -> Bool {
        isSilent
            || allSlides.prefix(step).contains { slide in
                slide.words.contains { word in beginnings.contains { word.hasPrefix($0) } }
            }
    }

    /// Whether the step on the screen speaks of the timers or links that the script holds.
    var isAboutHolds: Bool { slide?.words.contains { $0 == "hold" || $0 == "held" } ?? false }

    /// The node whose part the student plays: the one that a test's question names after "you are".
    package var ownNode: NodeID? {
        guard isAtTestQuestion, let words = slide?.words.map({ $0.lowercased() }) else { return nil }
        let place = words.indices.dropLast(2).first { words[$0] == "you" && words[$0 + 1] == "are" }
        return place.flatMap { Int(words[$0 + 2].dropFirst()) }.map { NodeID($0) }
    }

    /// Returns the number of questions with a right answer, up to this step.
    package func numberOfQuestion(at step: Int) -> Int { allSlides.prefix(step).count { $0.isPrediction } }

    /// True while the screen shows a question of a test, or its answer.
    package var isAtTestQuestion: Bool { if case .question? = slide { isTest } else { false } }

    /// The title above the step. In a test, it has the question's number, to which the result refers.
    package var heading: String {
        isAtTestQuestion && !isPreparing && !phase.hasEnded ? "\(title), question \(numberOfQuestion(at: step))" : title
    }

    /// Returns the number of the last step that began by a timeline index.
    package func step(at index: Int) -> Int { max(1, slides.count { $0.index <= index }) }

    /// Whether the lesson waits for the presenter to continue.
    package var isPresenting: Bool { phase == .waitingForPresenter && interference < .changed }

    /// Whether a script line is running while the screen shows the latest slide. The lesson then continues without the
    /// presenter.
    package var isWorking: Bool { isAtLatest && phase.awaited != nil }

    /// True if the lesson can continue only on a fresh cluster.
    package var isOffCourse: Bool { !phase.hasEnded && interference >= .timePassed }

    /// Returns the notice after a lesson has ended and the cluster is restored. Its stopped nodes stay down.
    package static func farewell(_ state: ClusterState) -> String {
        let down = NodeSet(state.nodes.filter { $0.standing == .down && !$0.hasLeft }.map { $0.id })
        guard !down.isEmpty else { return "the lesson ended, and its faults are undone" }
        return "the lesson ended, and \(down) \(down.count.word("stays", "stay")) down"
    }

    /// Whether the next slide is a question, whose answer the screen must not give away.
    package var isBeforeQuestion: Bool {
        if case .question? = allSlides.dropFirst(slides.isEmpty ? 0 : step).first {
            interference < .changed
        } else {
            false
        }
    }

    /// True if the screen shows a question or its answer, and the cluster is as it was when the question was asked.
    var restsAtQuestion: Bool {
        if case .question? = slide { !isWorking && !isOffCourse && !phase.hasEnded } else { false }
    }

    /// The timeline index of the slide before the open question; `nil` if the screen shows none. Later events are
    /// hidden, because they would reveal the answer.
    var indexBeforeQuestion: Int? {
        guard case .question(_, isAnswered: false)? = slide, isAtLatest, shown > 0 else { return nil }
        return slides[shown - 1].index
    }

    /// The timeline index after which the picture shows removed entries as new: that of the previous slide or, while
    /// the script is running, of the slide on the screen.
    var indexOfChanges: Int {
        let before = isWorking ? shown : shown - 1
        return slides.indices.contains(before) ? slides[before].index : 0
    }

    /// Updates the lesson's progress. Returns whether there is a new slide.
    ///
    /// - Parameter follows: Whether the screen goes to the new slide.
    package mutating func apply(_ progress: LessonProgress, follows: Bool, index: Int) -> Bool {
        allowsSlowMotion = progress.allowsSlowMotion
        let count = slides.count
        for (number, slide) in progress.slides.enumerated() {
            if number < count { slides[number].slide = slide } else { slides.append((slide, index)) }
        }
        state.apply(.reported(progress.phase, isBeforeFirstStep: isBeforeFirstStep))
        guard slides.count > count else { return false }
        if follows { shown = slides.count - 1 }
        (guess, isVoteWanted) = (nil, false)
        return true
    }

    /// Moves by `step` slides. Returns the new slide's timeline index; `nil` if the lesson hasn't shown such a slide
    /// yet.
    package mutating func turn(by step: Int) -> Int? {
        guard slides.indices.contains(shown + step), shown + step >= hiddenSteps else { return nil }
        shown += step
        return slides[shown].index
    }

    mutating func turnToLatest() { shown = max(0, slides.count - 1) }

    /// Sets or clears the audience's guess, if a question with this choice is open.
    package mutating func guess(_ number: Int) {
        guard case .question(let question, isAnswered: false)? = slide, question.choices.indices.contains(number - 1)
        else { return }
        guess = guess == number ? nil : number
    }
}

/// The place at which a lesson has ended.
package struct EndedLesson: Codable, Sendable {
    let name: String
    /// The step that it showed.
    let step: Int
    /// Whether it was presented to its end.
    let isFinished: Bool

    package init(_ bookmark: Bookmark) { (name, step, isFinished) = (bookmark.lesson, bookmark.number, false) }

    package init(_ activeLesson: ActiveLesson) {
        name = activeLesson.name
        step = activeLesson.namedStep
        isFinished = activeLesson.phase == .passed
    }
}

extension Script {
    /// Returns the step of a question with a right answer. Both are counted from 1.
    package func step(ofQuestion number: Int) -> Int {
        let slides = slides
        return slides.indices.filter { slides[$0].isPrediction }.dropFirst(number - 1).first.map { $0 + 1 } ?? 1
    }
}

extension Slide {
    fileprivate var isPrediction: Bool {
        if case .question(let question, _) = self { question.isPrediction } else { false }
    }

    fileprivate var words: [Substring] { text.split { !$0.isLetter && !$0.isNumber } }
}

/// The progress of a lesson's script.
package struct LessonProgress: Equatable, Sendable {
    /// The slides that the audience has seen.
    package var slides: [Slide]
    package var phase: LessonState.Phase
    /// False while the script or the presenter decides the clock's rate alone.
    package var allowsSlowMotion: Bool = false

    package init(slides: [Slide], _ phase: LessonState.Phase) { (self.slides, self.phase) = (slides, phase) }
}
