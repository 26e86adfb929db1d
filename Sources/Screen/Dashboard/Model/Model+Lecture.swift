import Explanations
import Lessons
import Picture
import RaftAudit

// Presenting a lesson with a remote control: Page Down continues, Page Up shows the previous step and the cluster as it
// was then. If a command has changed the cluster, the lesson continues on a fresh one, because running nodes can't
// return to an earlier state.

extension Model {
    /// Starts a lesson on a fresh cluster, and discards earlier events.
    mutating func begin(_ script: Script, named name: String, from step: Int) {
        let lecture = Lecture(name: name, script: script, from: step)
        let keepsView = lecture.typed != nil && run.viewport.lens == .futures
        run = Run()
        run.boots = script.boots
        if keepsView { run.show(.futures) }
        run.lecture = lecture
        (setup.speed, setup.slowsTo) = (setup.slowsTo ?? setup.speed, nil)
        keyboard.forgetScreen()
        overlays.closeAllButPrompt()
        if classroom.passage?.lesson != name || classroom.passage?.step != step { classroom.passage = nil }
        guard !lecture.isDemonstration else { return }
        classroom.plan.begin(name)
        if !lecture.isSilent { classroom.plan.story.begin(name, title: lecture.title, from: step) }
    }

    /// Updates the lesson's progress.
    mutating func apply(_ progress: LectureProgress) {
        guard var lecture = run.lecture else { return }
        // An earlier step stays on the screen.
        let follows = run.past == nil
        let index = max(run.chronicle.timeline.startIndex, run.chronicle.timeline.endIndex - 1)
        let before = lecture.slides.last?.slide
        // The news of a step is old when the next one begins.
        if lecture.work == nil, progress.work != nil { run.pace.clearSubtitles() }
        let isNew = lecture.apply(progress, follows: follows, index: index)
        run.lecture = lecture
        if let slide = lecture.slides.last?.slide, slide != before, !lecture.isRestoring, !lecture.isDemonstration {
            record(slide, in: lecture)
        }
        if progress.ending?.isTrouble == false { finish(lecture) }
        if let command = classroom.whatIf, lecture.isPresenting, !lecture.isRestoring {
            classroom.whatIf = nil
            say("what if: \(command)")
            perform(command)
            return adaptEffectsToLesson()
        }
        if let passage = classroom.passage, lecture.isPresenting, !lecture.isRestoring {
            classroom.passage = nil
            effects += Array(repeating: .turnPage, count: passage.turns)
        }
        // A script that fails freezes the clock, but the presenter's experiment continues.
        if lecture.isAbandoned, run.audit.findings.isEmpty, present.rate > 0 { effects.append(.perform(.thaw)) }
        if lecture.ending?.isTrouble == true, !lecture.isSilent { recover(lecture) }
        guard isNew else { return }
        say(follows ? "" : "the lesson is at its next step: End shows it")
    }

    /// Prepares the step that a script has failed to reach, unless the script or the nodes may be at fault. Built-in
    /// lessons get two more attempts, because other clients or a busy computer can throw them off, too.
    private mutating func recover(_ lecture: Lecture) {
        let step = max(lecture.firstStep, lecture.slides.count + 1)
        if !lecture.isTouched {
            let count = classroom.failure.map { $0.lesson == lecture.name && $0.step == step ? $0.count : 0 } ?? 0
            guard Lesson(named: lecture.name) != nil || lecture.isDemonstration, !present.isForeign,
                run.audit.findings.isEmpty, count < 2
            else {
                return
            }
            classroom.failure = (lecture.name, step, count + 1)
        }
        effects.append(.lesson(lecture.name, step: step))
    }

    /// Continues after a lesson's last step: back from a detour, to the lecture's next lesson, or to its summary.
    private mutating func finish(_ lecture: Lecture) {
        if lecture.isDemonstration { return endLecture() }
        guard lecture.typed == nil else { return }
        classroom.plan.finish(lecture.name)
        if lecture.name == Lecture.resumedName {
            run.isUsed = true
            endLecture()
            run.pace = Pace()
            return say("your commands were repeated on new nodes, so elections may differ")
        }
        guard !lecture.isSilent else { return }
        if let (name, step) = classroom.plan.origin { return effects.append(.lesson(name, step: step)) }
        if lecture.isAnswer, moment.hasOwnCluster { return endLecture() }
        guard classroom.plan.isChosen(lecture.name) else { return }
        continueLecture(after: lecture)
    }

    private mutating func continueLecture(after lecture: Lecture) {
        guard let next = classroom.plan.part(after: lecture.name) else { return overlays.open(.summary) }
        effects.append(.lesson(next.name, step: 1))
    }

    /// Starts a lesson. One outside the lecture is a detour, which returns to the step on the screen.
    mutating func visit(_ name: String) {
        if let lecture = (classroom.shelves[.questioned]?.run ?? run).lecture, lecture.ending == nil, !lecture.isSilent,
            lecture.name != name,
            !classroom.plan.isChosen(name), !lecture.isAnswer
        {
            classroom.plan.origin = classroom.plan.origin ?? (lecture.name, lecture.namedStep)
        }
        effects.append(.lesson(name, step: Lesson.firstStep(of: name)))
    }

    /// Tries a command at the earlier step on the screen. Running nodes can't go back, so fresh ones play up to there.
    mutating func tryAtShownStep(_ command: Command) {
        guard let lecture = run.lecture, let past = run.past else { return }
        classroom.whatIf = command
        effects.append(.lesson(lecture.name, step: lecture.isAtLatest ? lecture.step(at: past.index) : lecture.step))
    }

    /// Records the step for the summary.
    private mutating func record(_ slide: Slide, in lecture: Lecture) {
        // The audience votes again when the step is repeated.
        if case .question(let question, isAnswered: false) = slide, !question.commands.isEmpty {
            classroom.plan.story[votesOn: question] = nil
        }
        classroom.plan.story.show(slide, picture: BodyView(moment).picture.svg, number: lecture.slides.count)
        recordVotes()
    }

    /// Shows the next slide. After the latest one, continues the lesson; after its end, starts the next lesson.
    mutating func turnForward() {
        guard var lecture = run.lecture else { return resumeLecture() }
        if !lecture.isAtLatest {
            let index = lecture.turn(by: 1)
            run.lecture = lecture
            if lecture.isAtLatest { run.returnToPresent() } else if let index { run.showMoment(after: index) }
            return
        }
        if run.past != nil { return run.returnToPresent() }
        if lecture.ending?.isTrouble == true { return repeatStep() }
        if lecture.typed != nil, classroom.plan.origin == nil {
            return say("O shows the futures, and q q leaves these logs")
        }
        if lecture.ending != nil {
            if lecture.isSilent { return endLecture() }
            if lecture.isAnswer { return listQuestions() }
            return continueLecture(after: lecture)
        }
        if classroom.whatIf != nil {
            (classroom.whatIf, classroom.passage) = (nil, (lecture.name, lecture.firstStep, 1))
        }
        if lecture.isWorking, present.rate > 0 { effects.append(.hurry) }
        if let choice = moment.chosenCommand {
            effects.append(.choose(choice))
            if let tie = moment.tie { say(tie) }
        }
        // The answer to a question needs no cluster.
        guard lecture.isOffCourse, lecture.isAbandoned || !moment.isAsking else { return effects.append(.turnPage) }
        var turns = lecture.slides.isEmpty ? 0 : 1
        if case .question(_, isAnswered: true)? = lecture.slide { turns = 2 }
        classroom.passage = (lecture.name, lecture.step, turns)
        effects.append(.lesson(lecture.name, step: lecture.step))
    }

    /// Shows the previous slide, and the cluster as it was then. From the first slide, goes to the end of the previous
    /// lesson if the user chose several.
    mutating func turnBack() {
        if var lecture = run.lecture, let index = lecture.turn(by: -1) {
            run.lecture = lecture
            run.showMoment(after: index)
        } else if let lecture = run.lecture, run.past == nil, let before = classroom.plan.part(before: lecture.name) {
            effects.append(.lesson(before.name, step: .max))
        } else if run.lecture == nil, let continuation = moment.continuation {
            say("n goes back to \(continuation.title)")
        } else {
            say("this is the first step of the lesson")
        }
    }

    /// Repeats the step on the screen, on a fresh cluster that is prepared for it.
    mutating func repeatStep() {
        guard let lecture = run.lecture else { return }
        // If the lesson never reached its first step, start with that step again.
        let leastStep = lecture.slides.count < lecture.firstStep ? lecture.firstStep : 1
        effects.append(.lesson(lecture.name, step: max(lecture.step, leastStep)))
    }

    /// Leads on from the lesson that ended last, if there is one. Otherwise scrolls the events.
    private mutating func resumeLecture() {
        guard let continuation = moment.continuation else {
            if run.viewport.eventsBack == 0, !setup.isReplay {
                say(
                    setup.display.showsDetails
                        ? "these are the latest events; s lists the lessons" : "s lists the lessons")
            }
            scrollEvents(by: -10)
            return
        }
        effects.append(.lesson(continuation.name, step: continuation.step))
    }

    /// Adapts the user's commands to the lesson on the screen. After the lesson's end, the first command that changes
    /// the cluster also undoes the lesson's faults, because the cluster may not work with them. During the lesson, such
    /// a command starts the clock again, and the next step needs a fresh cluster. A command that needs a leader changes nothing
    /// while there is none.
    mutating func adaptEffectsToLesson() {
        let (requested, hasLeader) = (effects, present.leader != nil)
        // Without `branch`, which undoes the lesson's faults itself.
        let commands = requested.compactMap { $0.command }
        let isChange = commands.contains {
            ![.clock, .steps].contains($0.capability) && (hasLeader || !$0.needsLeader)
        }
        if !commands.isEmpty { run.lecture?.isTouched = true }
        // Other programs take long to start, so their lesson continues until a line fails.
        let passesTime = commands.contains { $0 == .thaw || $0.capability == .steps }
        if passesTime, !present.isForeign, run.lecture?.isPresenting == true { run.lecture?.wasThawed = true }
        guard isChange else { return }
        guard let lecture = run.lecture else {
            // A mere look at a new cluster must not replace the last run.
            run.isUsed = run.isUsed || commands.contains { $0.leavesMark }
            return
        }
        let isOver = lecture.ending?.isTrouble == false
        // Typed logs keep their held timers and their options.
        if lecture.typed != nil { return run.isUsed = true }
        if lecture.isSilent, !isOver { return }
        effects = []
        if isOver, !run.isUsed {
            // While the user's own cluster waits, the lesson's last words stay and name the way back.
            if moment.hasOwnCluster { undoLessonFaults() } else { endLecture() }
            run.isUsed = true
            effects += requested.filter { lecture.isSilent || $0.command?.isDoneByRestoring != true }
            return
        }
        if isOver { return effects = requested }
        if lecture.isRestoring { return reject("wait a moment: the lesson prepares step \(lecture.firstStep)") }
        run.lecture?.isDisturbed = true
        if present.rate == 0 { effects.append(.perform(.thaw)) }
        // After a fault, the audience wants to see an election. Timers that the lesson holds would prevent it.
        let isFault = commands.contains { CommandDone(text: $0.description).isFault }
        if isFault, present.nodes.contains(where: { $0.isTimerHeld }) {
            effects.append(.perform(.nodes(.freeTimer, [])))
        }
        effects += requested
    }

    /// Ends the lesson. The user's own cluster returns, or else the lesson's faults are undone.
    mutating func endLecture() {
        if run.lecture?.isDemonstration == true { return effects.append(.bringBack(.questioned)) }
        if run.lecture?.typed != nil, let (name, step) = classroom.plan.origin {
            return effects.append(.lesson(name, step: step))
        }
        if let lecture = run.lecture, moment.hasOwnCluster {
            if !lecture.isAnswer && lecture.typed == nil || classroom.plan.origin != nil {
                classroom.shelves[.own]?.run.ended = EndedLesson(lecture)
            }
            return effects.append(.bringBack(.own))
        }
        // A saved script is played to reach its final state, so don't undo anything.
        let isKept = run.lecture.map { $0.isSilent && $0.ending != nil && $0.typed == nil } ?? true
        closeLecture(at: run.chronicle.timeline.endIndex)
        run.returnToPresent()
        if isKept { return effects.append(.endLesson) }
        let isDetour = classroom.plan.origin != nil
        let onward = (setup.display.hasButtons ? nil : moment.continuation).map {
            isDetour ? "n goes back to \($0.title)" : "n: \($0.title)"
        }
        let parts = isDetour ? [onward, Lecture.farewell(present)] : [Lecture.farewell(present), onward]
        say(parts.compactMap { $0 }.joined(separator: "; "))
        run.chronicle.log.add(Lecture.farewell(present), at: run.presentNow, weight: .normal)
        undoLessonFaults()
    }

    private mutating func undoLessonFaults() {
        // The lesson may have frozen the clock, or slowed it down.
        effects += [.endLesson, .restore, .perform(.speed(setup.speed))]
        if present.rate == 0 { effects.append(.perform(.thaw)) }
    }

    /// Removes the lesson from the screen at a timeline index, and remembers its step.
    mutating func closeLecture(at index: Int) {
        if let lecture = run.lecture, !lecture.isSilent { run.ended = EndedLesson(lecture) }
        (run.lecture, run.lectureEnd) = (nil, index)
    }

    /// Opens the frequent questions with these words as its filter. A question's number plays its answer at once.
    mutating func listQuestions(matching text: String = "") {
        guard !setup.isReplay, classroom.plan.hasAnswers else {
            return reject("the answers need raft-tui's own nodes: start raft-tui")
        }
        if let question = FrequentQuestion.all.first(where: { $0.number == Int(text) }) {
            return visit(question.answer.name)
        }
        overlays.show(QuestionList(LineEditor(text)))
    }
}
