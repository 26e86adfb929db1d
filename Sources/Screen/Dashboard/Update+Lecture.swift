import Canvas
import ClusterControl
import Explanations
import Picture
import RaftEvents
import Script

// Presenting a lesson with a remote control: Page Down continues, Page Up shows the previous step and the cluster as it
// was then. If a command has changed the cluster, the step is repeated on a fresh one, because running nodes can't
// return to an earlier state.

extension Model {
    /// Starts a lesson on a fresh cluster, and discards earlier events.
    mutating func begin(_ script: Script, named name: String, from step: Int) {
        let kept = (plan, audience, whatIf, speedWithoutPhones, keyboard, hasAutomaticPace, sizeLimit)
        // A pasted line may follow the command that has started the lesson.
        let waiting: Mode? = if case .prompt(let prompt) = mode, prompt.isPasted { mode } else { nil }
        self = Model(
            size: size, isASCII: isASCII, history: history, speed: slowsTo ?? speed, isReplay: isReplay, limits: limits,
            display: display, frameBytes: frameBytes)
        (plan, audience, whatIf, speedWithoutPhones, keyboard, hasAutomaticPace, sizeLimit) = kept
        keyboard.forgetScreen()
        self.plan.begin(name)
        if let waiting { mode = waiting }
        let lecture = Lecture(name: name, script: script, from: step)
        self.lecture = lecture
        if !lecture.isSilent { self.plan.story.begin(name, title: lecture.title, from: step) }
    }

    /// Updates the lesson's progress.
    mutating func apply(_ progress: LectureProgress) {
        guard var lecture else { return }
        // An earlier step stays on the screen.
        let follows = past == nil
        let index = max(chronicle.timeline.startIndex, chronicle.timeline.endIndex - 1)
        let before = lecture.slides.last?.slide
        // The news of a step is old when the next one begins.
        if lecture.work == nil, progress.work != nil { pace.clearSubtitles() }
        let isNew = lecture.apply(progress, follows: follows, index: index)
        self.lecture = lecture
        if let slide = lecture.slides.last?.slide, slide != before, !lecture.isRestoring { record(slide, in: lecture) }
        if progress.ending?.isTrouble == false { finish(lecture) }
        if let command = whatIf, lecture.isPresenting, !lecture.isRestoring {
            whatIf = nil
            notice = Notice("what if: \(command)")
            perform(command)
            return adaptEffectsToLesson()
        }
        // A step that fails because the clock ran in between is taken again, without a word.
        if progress.ending?.isTrouble == true, lecture.wasThawed { return repeatStep() }
        guard isNew else { return }
        notice = Notice(follows ? "" : "the lesson is at its next step: End shows it")
    }

    /// A lecture has one end: its other lessons, and detours, lead on by themselves.
    private mutating func finish(_ lecture: Lecture) {
        plan.finish(lecture.name)
        guard !lecture.isSilent else { return }
        if let (name, step) = plan.origin { return effects.append(.lesson(name, step: step)) }
        guard plan.isChosen(lecture.name) else { return }
        if let next = plan.part(after: lecture.name) {
            effects.append(.lesson(next.name, step: 1))
        } else {
            open(.summary)
        }
    }

    /// Starts a lesson. One outside the lecture is a detour, which returns to the step on the screen.
    mutating func visit(_ name: String) {
        if let lecture, lecture.ending == nil, !lecture.isSilent, lecture.name != name, !plan.isChosen(name) {
            plan.origin = plan.origin ?? (lecture.name, lecture.namedStep)
        }
        effects.append(.lesson(name, step: Lesson.firstStep(of: name)))
    }

    /// Tries a command at the earlier step on the screen. Running nodes can't go back, so fresh ones play up to there.
    mutating func tryAtShownStep(_ command: Command) {
        guard let lecture, let past else { return }
        whatIf = command
        effects.append(.lesson(lecture.name, step: lecture.isAtLatest ? lecture.step(at: past.index) : lecture.step))
    }

    /// Records the step for the summary.
    private mutating func record(_ slide: Slide, in lecture: Lecture) {
        // The audience chooses anew when the step is taken again.
        if case .question(let question, isAnswered: false) = slide, !question.commands.isEmpty {
            plan.story[votesOn: question] = nil
        }
        plan.story.show(LectureStory.Step(slide: slide, picture: lessonPicture), number: lecture.slides.count)
        recordVotes()
    }

    /// Shows the next slide. After the latest one, continues the lesson; after its end, starts the next lesson.
    mutating func turnForward() {
        guard var lecture else { return resumeLecture() }
        if !lecture.isAtLatest {
            let index = lecture.turn(by: 1)
            self.lecture = lecture
            if lecture.isAtLatest { returnToPresent() } else if let index { showMoment(after: index) }
            return
        }
        if past != nil { return returnToPresent() }
        if lecture.needsRestoring { return repeatStep() }
        if lecture.ending != nil {
            if lecture.isSilent { return endLecture() }
            if lecture.isAnswer { return listQuestions() }
            if let next = plan.part(after: lecture.name) { return effects.append(.lesson(next.name, step: 1)) }
            return open(.summary)
        }
        if lecture.isWorking, present.rate > 0 { effects.append(.hurry) }
        if let choice = chosenCommand {
            effects.append(.choose(choice))
            if let tie { notice = Notice(tie) }
        }
        effects.append(.turnPage)
    }

    /// Shows the previous slide, and the cluster as it was then. From the first slide, goes to the end of the previous
    /// lesson if the user chose several.
    mutating func turnBack() {
        if var lecture, let index = lecture.turn(by: -1) {
            self.lecture = lecture
            showMoment(after: index)
        } else if let lecture, past == nil, let before = plan.part(before: lecture.name) {
            effects.append(.lesson(before.name, step: .max))
        } else if lecture == nil, let continuation {
            notice = Notice("n goes back to \(continuation.title)")
        } else {
            notice = Notice("this is the first step of the lesson")
        }
    }

    /// Repeats the step on the screen, on a fresh cluster that is prepared for it.
    mutating func repeatStep() {
        guard let lecture else { return }
        // If the lesson never reached its first step, start with that step again.
        let leastStep = lecture.slides.count < lecture.firstStep ? lecture.firstStep : 1
        effects.append(.lesson(lecture.name, step: max(lecture.step, leastStep)))
    }

    /// The lesson and the step that Page Down starts after a lesson has ended: the next lesson, or the same step again.
    private var continuation: (name: String, step: Int, title: String)? {
        guard let ended, viewport.eventsBack == 0, past == nil, lecture == nil else { return nil }
        if let (name, step) = plan.origin { return (name, step, "step \(step) of \(name)") }
        if ended.isFinished, let next = plan.part(after: ended.name) { return (next.name, 1, "lesson \(next.name)") }
        return (ended.name, ended.step, "step \(ended.step) of \(ended.name)")
    }

    /// The warning before Page Down replaces a cluster that the user has changed.
    var continuationQuestion: String? {
        guard ended?.isClusterUsed == true, let continuation else { return nil }
        return "press the same key again for \(continuation.title), on a fresh cluster"
    }

    /// Leads on from the lesson that ended last, if there is one. Otherwise scrolls the events.
    private mutating func resumeLecture() {
        guard let continuation else {
            if viewport.eventsBack == 0, !isReplay {
                notice = Notice(
                    display.showsDetails ? "these are the latest events; s lists the lessons" : "s lists the lessons")
            }
            scrollEvents(by: -10)
            return
        }
        effects.append(.lesson(continuation.name, step: continuation.step))
    }

    /// Adapts the user's commands to the lesson on the screen. After the lesson's end, the first command that changes
    /// the cluster also undoes the lesson's faults, because the cluster may not work with them. During the lesson, such
    /// a command starts the clock again, and the step has to be repeated. A command that needs a leader changes nothing
    /// while there is none.
    mutating func adaptEffectsToLesson() {
        let (requested, hasLeader) = (effects, present.leader != nil)
        // Without `branch`, which undoes the lesson's faults itself.
        let commands = requested.compactMap { effect -> Command? in
            if case .perform(let command) = effect { command } else { nil }
        }
        let isChange = commands.contains {
            ![.clock, .steps].contains($0.capability) && (hasLeader || !$0.needsLeader)
        }
        if commands.contains(.thaw), lecture?.isPresenting == true { lecture?.wasThawed = true }
        guard isChange else { return }
        guard let lecture else {
            ended?.isClusterUsed = true
            return
        }
        let isOver = lecture.ending?.isTrouble == false
        if lecture.isSilent, !isOver { return }
        effects = []
        if isOver {
            endLecture()
            ended?.isClusterUsed = true
            effects += requested.filter {
                if case .perform(let command) = $0 { !command.isDoneByRestoring } else { true }
            }
            return
        }
        if lecture.isRestoring { return reject("wait a moment: the lesson prepares step \(lecture.firstStep)") }
        self.lecture?.isDisturbed = true
        if present.rate == 0 { effects.append(.perform(.thaw)) }
        // After a fault, the audience wants to see an election. Timers that the lesson holds would prevent it.
        let isFault = commands.contains { CommandDone(text: $0.description).isFault }
        if isFault, present.nodes.contains(where: { $0.isTimerHeld }) {
            effects.append(.perform(.nodes(.freeTimer, [])))
        }
        effects += requested
    }

    /// Ends the lesson, and undoes its faults. The final state of a saved script stays.
    mutating func endLecture() {
        // A saved script is played to reach its final state, so don't undo anything.
        let isKept = lecture.map { $0.isSilent && $0.ending != nil } ?? true
        if let lecture, !lecture.isSilent {
            let isFinished = lecture.ending?.isTrouble == false
            ended = EndedLesson(name: lecture.name, step: lecture.step, isFinished: isFinished)
        }
        (lecture, lectureEnd) = (nil, chronicle.timeline.endIndex)
        returnToPresent()
        if isKept { return effects.append(.endLesson) }
        let isDetour = plan.origin != nil
        let onward = continuation.map { isDetour ? "n goes back to \($0.title)" : "n: \($0.title)" }
        let parts = isDetour ? [onward, Lecture.farewell(present)] : [Lecture.farewell(present), onward]
        notice = Notice(parts.compactMap { $0 }.joined(separator: "; "))
        chronicle.log.add(Lecture.farewell(present), at: presentNow, weight: .normal)
        // The lesson may have frozen the clock, or slowed it down.
        effects += [.endLesson, .restore, .perform(.speed(speed))]
        if present.rate == 0 { effects.append(.perform(.thaw)) }
    }

    // MARK: - The list of lessons

    /// Opens the list of lessons, with the next lesson selected.
    mutating func listLessons() {
        let parts = plan.parts
        let next = lecture.flatMap { plan.part(after: $0.name) } ?? parts.first { !plan.isFinished($0) }
        mode = .lessons(parts.firstIndex { $0 == next } ?? 0)
    }

    /// Handles a key while the list of lessons is open.
    mutating func chooseLesson(_ key: Key, _ index: Int) {
        let parts = plan.parts
        switch key {
        case .up: mode = .lessons((index + parts.count - 1) % parts.count)
        case .down: mode = .lessons((index + 1) % parts.count)
        case .home: mode = .lessons(0)
        case .end: mode = .lessons(parts.count - 1)
        case .enter, .pageDown:
            mode = .watching
            plan.chosen.isEmpty ? effects.append(.lesson(parts[index].name, step: 1)) : visit(parts[index].name)
        case .escape, .character("s"), .character("q"): mode = .watching
        // Open the prompt. Otherwise the Enter after a typed command would start a lesson.
        case .character(":"): openPrompt()
        default: _ = beginsCommand(key)
        }
    }
}
