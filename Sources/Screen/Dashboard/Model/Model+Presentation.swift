import ClusterControl
import Explanations
import Futures
import Lessons
import Moment
import Picture
import RaftAudit
import RaftEvents
import Script
import Views

// Presenting a lesson with a remote control: Page Down continues, Page Up shows the previous step and the cluster as it
// was then. If a command has changed the cluster, the lesson continues on a fresh one, because running nodes can't
// return to an earlier state.

extension Model {
    /// Starts a lesson on a fresh cluster, and discards earlier events.
    mutating func begin(_ script: Script, as activity: Activity, from step: Int) {
        let presentation = Presentation(activity, script: script, from: step)
        let keepsView = presentation.typed.map { run.viewport.lens == .futures || $0.given.brokenRule != nil } ?? false
        run = Run()
        run.boots = script.boots
        if keepsView { run.show(.futures) }
        run.presentation = presentation
        (setup.speed, setup.slowsTo) = (setup.slowsTo ?? setup.speed, nil)
        keyboard.forgetScreen()
        overlays.closeAllButPrompt()
        if classroom.passage?.activity != activity || classroom.passage?.step != step { classroom.passage = nil }
        guard let name = activity.name else { return }
        classroom.plan.begin(name)
        if !presentation.isSilent { classroom.plan.story.begin(name, title: presentation.title, from: step) }
    }

    /// Updates the lesson's progress.
    mutating func apply(_ progress: PresentationProgress) {
        guard var presentation = run.presentation else { return }
        if case .replay(let script, let isRestoring) = presentation.activity, let ending = progress.ending {
            let verdict = verdict(onReplayOf: script, ending: ending)
            if isRestoring { return endRestoring(with: verdict) }
            if verdict.isTrouble, !ending.isTrouble { show(verdict) }
        }
        // An earlier step stays on the screen.
        let follows = run.past == nil
        let index = max(run.chronicle.timeline.startIndex, run.chronicle.timeline.endIndex - 1)
        let before = presentation.slides.last?.slide
        // The news of a step is old when the next one begins.
        if presentation.work == nil, progress.work != nil { run.pace.clearSubtitles() }
        let isNew = presentation.apply(progress, follows: follows, index: index)
        run.presentation = presentation
        if let slide = presentation.slides.last?.slide, slide != before, !presentation.isRestoring,
            !presentation.activity.isDemonstration
        {
            record(slide, in: presentation)
        }
        if progress.ending?.isTrouble == false { finish(presentation) }
        if let command = classroom.whatIf, presentation.isPresenting, !presentation.isRestoring {
            classroom.whatIf = nil
            say("what if: \(command)")
            return perform(command)
        }
        if let passage = classroom.passage, presentation.isPresenting, !presentation.isRestoring {
            classroom.passage = nil
            effects += Array(repeating: .turnPage, count: passage.turns)
        }
        // A script that fails freezes the clock, but the presenter's experiment continues.
        if presentation.isAbandoned, run.audit.findings.isEmpty, present.rate > 0 { effects.append(.perform(.thaw)) }
        if presentation.ending?.isTrouble == true, !presentation.isSilent { recover(presentation) }
        guard isNew else { return }
        say(follows ? "" : "the lesson is at its next step: End shows it")
    }

    /// Prepares the step that a script has failed to reach, unless the script or the nodes may be at fault. Built-in
    /// lessons get two more attempts, because other clients or a busy computer can throw them off, too.
    private mutating func recover(_ presentation: Presentation) {
        let step = max(presentation.firstStep, presentation.slides.count + 1)
        if !presentation.isTouched {
            let count =
                classroom.failure.map { $0.activity == presentation.activity && $0.step == step ? $0.count : 0 } ?? 0
            guard Lesson(named: presentation.name) != nil || presentation.activity.isDemonstration, !present.isForeign,
                run.audit.findings.isEmpty, count < 2
            else {
                return
            }
            classroom.failure = (presentation.activity, step, count + 1)
        }
        effects.append(.start(presentation.activity, step: step))
    }

    /// Continues after a lesson's last step: back from a detour, to the lecture's next lesson, or to its summary.
    private mutating func finish(_ presentation: Presentation) {
        if case .story(let story) = presentation.activity, !story.keepsRule {
            let second = RuleStory(of: story.rule, keepsRule: true)
            return effects.append(.start(.story(second), step: second.firstStep))
        }
        if presentation.activity.isDemonstration { return leaveActivity() }
        guard presentation.typed == nil else { return }
        classroom.plan.finish(presentation.name)
        guard !presentation.isSilent else { return }
        if let (name, step) = classroom.plan.origin { return effects.append(.lesson(name, step: step)) }
        if presentation.activity.isAnswer, moment.hasOwnCluster { return leaveActivity() }
        guard classroom.plan.isChosen(presentation.name) else { return }
        continueLecture(after: presentation)
    }

    private mutating func continueLecture(after presentation: Presentation) {
        guard let next = classroom.plan.part(after: presentation.name) else { return overlays.open(.summary) }
        effects.append(.lesson(next.name, step: 1))
    }

    /// Starts a lesson. One outside the lecture is a detour, which returns to the step on the screen.
    mutating func visit(_ name: String) {
        if let left = classroom.stage.suspended[.questioned]?.bookmark ?? run.presentation?.bookmark,
            left.lesson != name, !classroom.plan.isChosen(name)
        {
            classroom.plan.origin = classroom.plan.origin ?? (left.lesson, left.number)
        }
        effects.append(.lesson(name, step: Lesson.firstStep(of: name)))
    }

    /// Tries a command at the earlier step on the screen. Running nodes can't go back, so fresh ones play up to there.
    mutating func tryAtShownStep(_ command: Command) {
        guard let presentation = run.presentation, let past = run.past else { return }
        classroom.whatIf = command
        effects.append(
            .start(
                presentation.activity,
                step: presentation.isAtLatest ? presentation.step(at: past.index) : presentation.step))
    }

    /// Records the step for the summary.
    private mutating func record(_ slide: Slide, in presentation: Presentation) {
        // The audience votes again when the step is repeated.
        if case .question(let question, isAnswered: false) = slide, !question.commands.isEmpty {
            classroom.plan.story[votesOn: question] = nil
        }
        classroom.plan.story.show(slide, picture: BodyView(moment).picture.svg, number: presentation.slides.count)
        recordVotes()
    }

    /// Shows the next slide. After the latest one, continues the lesson; after its end, starts the next lesson.
    mutating func turnForward() {
        guard var presentation = run.presentation else { return resumeLecture() }
        if !presentation.isAtLatest {
            let index = presentation.turn(by: 1)
            run.presentation = presentation
            if presentation.isAtLatest { run.returnToPresent() } else if let index { run.showMoment(after: index) }
            return
        }
        if run.past != nil { return run.returnToPresent() }
        if presentation.ending?.isTrouble == true { return repeatStep() }
        if presentation.typed != nil, classroom.plan.origin == nil {
            return say("\(moment.hint(forKey: "O")) shows the futures, and q q leaves these logs")
        }
        if presentation.ending != nil {
            if presentation.isSilent { return leaveActivity() }
            if presentation.activity.isAnswer { return listQuestions() }
            return continueLecture(after: presentation)
        }
        if classroom.whatIf != nil {
            (classroom.whatIf, classroom.passage) = (nil, (presentation.activity, presentation.firstStep, 1))
        }
        if presentation.isWorking, present.rate > 0 { effects.append(.hurry) }
        if let choice = moment.chosenCommand {
            effects.append(.choose(choice))
            if let tie = moment.tie { say(tie) }
        }
        // The answer to a question needs no cluster.
        guard presentation.isOffCourse, presentation.isAbandoned || !moment.isAsking else {
            return effects.append(.turnPage)
        }
        var turns = presentation.slides.isEmpty ? 0 : 1
        if case .question(_, isAnswered: true)? = presentation.slide { turns = 2 }
        classroom.passage = (presentation.activity, presentation.step, turns)
        effects.append(.start(presentation.activity, step: presentation.step))
    }

    /// Shows the previous slide, and the cluster as it was then. From the first slide, goes to the end of the previous
    /// lesson if the user chose several.
    mutating func turnBack() {
        if var presentation = run.presentation, let index = presentation.turn(by: -1) {
            run.presentation = presentation
            run.showMoment(after: index)
        } else if let presentation = run.presentation, run.past == nil,
            let before = classroom.plan.part(before: presentation.name)
        {
            effects.append(.lesson(before.name, step: .max))
        } else if run.presentation == nil, let continuation = moment.continuation {
            say("n goes back to \(continuation.title)")
        } else {
            say("this is the first step of the lesson")
        }
    }

    /// Repeats the step on the screen, on a fresh cluster that is prepared for it.
    mutating func repeatStep() {
        guard let presentation = run.presentation else { return }
        // If the lesson never reached its first step, start with that step again.
        let leastStep = presentation.slides.count < presentation.firstStep ? presentation.firstStep : 1
        effects.append(.start(presentation.activity, step: max(presentation.step, leastStep)))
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

    /// Leaves the activity. If no other cluster returns, the lesson's faults are undone.
    mutating func leaveActivity() {
        switch moment.exit {
        case .quit: effects.append(.quit)
        case .suspended(let slot): effects.append(.bringBack(slot))
        case .lesson(let step): effects.append(.lesson(step.lesson, step: step.number))
        case .freeUse: beginFreeUse()
        }
    }

    private mutating func beginFreeUse() {
        // A saved script is played to reach its final state, so don't undo anything.
        let isKept = run.presentation.map { $0.isSilent && $0.ending != nil && $0.typed == nil } ?? true
        closePresentation(at: run.chronicle.timeline.endIndex)
        run.returnToPresent()
        if isKept { return effects.append(.endLesson) }
        let isDetour = classroom.plan.origin != nil
        let onward = (setup.display.hasButtons ? nil : moment.continuation).map {
            moment.hint(forKey: "n") + (isDetour ? " goes back to " : ": ") + $0.title
        }
        let parts = isDetour ? [onward, Presentation.farewell(present)] : [Presentation.farewell(present), onward]
        say(parts.compactMap { $0 }.joined(separator: "; "))
        run.chronicle.log.add(Presentation.farewell(present), at: run.presentNow, weight: .normal)
        undoLessonFaults()
    }

    mutating func undoLessonFaults() {
        // The lesson may have frozen the clock, or slowed it down.
        effects += [.endLesson, .restore, .perform(.speed(setup.speed))]
        if present.rate == 0 { effects.append(.perform(.thaw)) }
    }

    /// Removes the lesson from the screen at a timeline index, and remembers its step.
    mutating func closePresentation(at index: Int) {
        if let presentation = run.presentation, !presentation.isSilent { run.ended = EndedLesson(presentation) }
        (run.presentation, run.presentationEnd) = (nil, index)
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
