import ClusterControl
import DashboardState
import Drawing
import Explanations
import Futures
import Lessons
import RaftAudit
import RaftEvents
import ScreenContent
import Script
import ScriptPlayer

// Presenting a lesson with a remote control: Page Down continues, Page Up shows the previous step and the cluster as it
// was then. If a command has changed the cluster, the lesson continues on a fresh one, because running nodes can't
// return to an earlier state.

extension Model {
    /// Starts a script on the cluster, which is new.
    mutating func present(_ script: Script, from start: ActivityStart) {
        let activeLesson = ActiveLesson(classroom.plan.continuing(start, of: script), script: script)
        // The script sets the clock from its first line on, and needs the place of the notice.
        if run.awaitsFirstLeader { run.speedOverride = nil }
        run.notice = Notice("")
        effects.append(.play(script, activeLesson.start, pace: speed.rate))
        run.derived.transcript.origin = Transcript.Origin(activeLesson.script)
        run.derived.transcript.origin.wholeScript = activeLesson.subject.demonstration
        if activeLesson.typed?.given.brokenRule != nil { run.show(.futures) }
        run.activity = .script(activeLesson)
        guard let name = activeLesson.subject.name else { return }
        beginAttempt(at: activeLesson)
        classroom.plan.begin(name)
        if !activeLesson.isSilent {
            classroom.plan.story.begin(name, title: activeLesson.title, from: activeLesson.start.step)
        }
    }

    /// Updates the lesson's progress.
    mutating func apply(_ progress: LessonProgress) {
        guard var activeLesson = run.activeLesson else { return }
        if let ending = progress.phase.ending, activeLesson.subject.name == nil, !activeLesson.subject.isDemonstration {
            let verdict = verdict(onReplayOf: activeLesson.script, ending: ending)
            if activeLesson.subject.isRestoring { return endRestoring(with: verdict) }
            if verdict.isTrouble, !ending.isTrouble { show(verdict) }
        }
        // An earlier step stays on the screen.
        let follows = run.past == nil
        let index = max(run.derived.timeline.startIndex, run.derived.timeline.endIndex - 1)
        let before = activeLesson.slides.last?.slide
        let isNew = activeLesson.apply(progress, follows: follows, index: index)
        run.activeLesson = activeLesson
        if let slide = activeLesson.slides.last?.slide, slide != before, !activeLesson.isPreparing,
            !activeLesson.subject.isDemonstration
        {
            record(slide, in: activeLesson)
        }
        if isNew, !activeLesson.isPreparing {
            selectNodeOfStep()
            noteProgress(in: activeLesson)
        }
        if activeLesson.phase == .passed { finish(activeLesson) }
        if let sequel = activeLesson.start.sequel, activeLesson.isPresenting {
            run.activeLesson?.start.sequel = nil
            switch sequel {
            case .turns(let count): effects += Array(repeating: .turnPage, count: count)
            case .commands(let commands):
                say("what if: " + commands.map { $0.description }.joined(separator: "; "))
                return perform(all: commands)
            }
        }
        // A script that fails freezes the clock, but the presenter's experiment continues.
        if activeLesson.phase == .abandoned, run.audit.findings.isEmpty, present.rate > 0 {
            effects.append(.perform(.thaw))
        }
        if activeLesson.phase.hasFailed, !activeLesson.isSilent { recover(activeLesson) }
        // The first step leaves a notice on the command line's options in place.
        let isUntouchedOpening =
            activeLesson.interference == .none && activeLesson.slides.count <= activeLesson.start.step
        guard isNew, !isUntouchedOpening else { return }
        say(follows ? "" : "the lesson is at its next step: End or Esc shows it")
    }

    /// Prepares the step that a script has failed to reach, unless the script or the nodes may be at fault. Built-in
    /// lessons get two more attempts, because other clients or a busy computer can throw them off, too.
    private mutating func recover(_ activeLesson: ActiveLesson) {
        let step = max(activeLesson.start.step, activeLesson.slides.count + 1)
        var start =
            step == activeLesson.start.step ? activeLesson.start : ActivityStart(activeLesson.subject, step: step)
        if activeLesson.interference == .none {
            guard Lesson(named: activeLesson.name) != nil || activeLesson.subject.isDemonstration,
                present.shows(.algorithm),
                run.audit.findings.isEmpty, start.failures < 2
            else { return }
            start.failures += 1
        }
        replaceCluster(by: .start(start))
    }

    /// Continues after a lesson's last step: back from a detour, to a test's result, or on in the lecture.
    private mutating func finish(_ activeLesson: ActiveLesson) {
        if case .story(let story, let isInCourse) = activeLesson.subject {
            guard story.keepsRule else {
                let second = RuleStory(of: story.rule, keepsRule: true)
                return replaceCluster(
                    by: .start(ActivityStart(.story(second, isInCourse: isInCourse), step: second.firstStep)))
            }
            noteFinished(Course.name(ofStory: story.rule))
            if isInCourse { return }
        }
        if activeLesson.subject.isDemonstration { return leaveActivity() }
        if let typed = activeLesson.typed { return open(typed, after: activeLesson.script) }
        noteFinished(activeLesson.name)
        guard !activeLesson.isSilent else { return }
        if let test = moment.test { return showResult(of: test) }
        if let left = classroom.plan.origin { return replaceCluster(by: .lesson(left)) }
        if activeLesson.subject.isAnswer, moment.hasOwnCluster { return leaveActivity() }
        guard classroom.plan.isChosen(activeLesson.name) else { return }
        continueLecture()
    }

    private mutating func continueLecture() {
        if moment.endsCore { return overlays.show(ReportList(CourseReport(ofCoreIn: classroom.plan))) }
        guard let next = moment.nextItem else { return overlays.open(.summary) }
        open(next)
    }

    /// Starts a lesson. One outside the lecture is a detour, which returns to the step on the screen.
    mutating func visit(_ name: String) {
        if let left = classroom.suspendedRuns[.questioned]?.activeLesson?.bookmark ?? run.activeLesson?.bookmark,
            left.lesson != name, !ActivitySubject(named: name).isInCourseOnly, !classroom.plan.isChosen(name)
        {
            classroom.plan.origin = classroom.plan.origin ?? left
        }
        replaceCluster(by: .lesson(name, step: Lesson.firstStep(of: name)))
    }

    /// Tries commands at the earlier step on the screen. Running nodes can't go back, so fresh ones play up to there.
    mutating func tryAtShownStep(_ commands: [Command]) {
        guard let activeLesson = run.activeLesson, let past = run.past else { return }
        let step = activeLesson.isAtLatest ? activeLesson.step(at: past.index) : activeLesson.step
        replaceCluster(by: .start(ActivityStart(activeLesson.subject, step: step, then: .commands(commands))))
    }

    /// Records the step for the summary.
    private mutating func record(_ slide: Slide, in activeLesson: ActiveLesson) {
        // The audience votes again when the step is repeated.
        if case .question(let question, isAnswered: false) = slide, !question.commands.isEmpty {
            classroom.plan.story[votesOn: question] = nil
        }
        if case .question(let question, isAnswered: true) = slide, question.isPrediction {
            noteAnswer(to: question, in: activeLesson)
        }
        classroom.plan.story.show(slide, picture: BodyView(moment).picture.svg, number: activeLesson.slides.count)
        recordVotes()
    }

    /// Shows the next slide. After the latest one, continues the lesson; after its end, starts the next lesson.
    mutating func turnForward() {
        if let task = run.activity.task { return leaveTask(task) }
        guard var activeLesson = run.activeLesson else { return resumeLecture() }
        if !activeLesson.isAtLatest {
            let index = activeLesson.turn(by: 1)
            run.activeLesson = activeLesson
            if activeLesson.isAtLatest { run.returnToPresent() } else if let index { run.showMoment(after: index) }
            return selectNodeOfStep()
        }
        if run.past != nil { return run.returnToPresent() }
        switch activeLesson.phase {
        case .failed: repeatStep()
        case _ where activeLesson.typed != nil && classroom.plan.origin == nil:
            let left = run.isWhatIf ? "the what-if" : "these logs"
            advise("\(moment.recipe(for: .futures)) shows the futures, and \(moment.recipe(for: .exit)) leaves \(left)")
        case .passed: leadOn(from: activeLesson)
        case .preparing, .playing, .waitingForPresenter, .abandoned: playOn(activeLesson)
        }
    }

    /// Goes to what follows a lesson that has ended.
    private mutating func leadOn(from activeLesson: ActiveLesson) {
        if activeLesson.isSilent { return leaveActivity() }
        if activeLesson.subject.isAnswer { return listQuestions() }
        if let test = moment.test { return showResult(of: test) }
        continueLecture()
    }

    /// Continues the script, on a fresh cluster if the user has spoilt this one.
    private mutating func playOn(_ activeLesson: ActiveLesson) {
        if case .commands = activeLesson.start.sequel { run.activeLesson?.start.sequel = .turns(1) }
        if activeLesson.isWorking, present.rate > 0 { effects.append(.hurry) }
        if let choice = moment.chosenCommand {
            effects.append(.choose(choice))
            if let tie = moment.tie { say(tie) }
        }
        // The answer to a question needs no cluster.
        guard activeLesson.isOffCourse, activeLesson.phase == .abandoned || !moment.isAsking else {
            return effects.append(.turnPage)
        }
        var turns = activeLesson.slides.isEmpty ? 0 : 1
        if case .question(_, isAnswered: true)? = activeLesson.slide { turns = 2 }
        replaceCluster(by: .start(ActivityStart(activeLesson.subject, step: activeLesson.step, then: .turns(turns))))
    }

    /// Shows the previous slide, and the cluster as it was then. From the first slide, goes to the end of the previous
    /// lesson if the user chose several.
    mutating func turnBack() {
        if var activeLesson = run.activeLesson, let index = activeLesson.turn(by: -1) {
            run.activeLesson = activeLesson
            run.showMoment(after: index)
            selectNodeOfStep()
        } else if let activeLesson = run.activeLesson, run.past == nil,
            let before = classroom.plan.part(before: activeLesson.name)
        {
            replaceCluster(by: .lesson(before.name, step: .max))
        } else if !run.activity.isScript, let continuation = moment.continuation {
            advise("\(moment.recipe(for: .nextLesson)) goes back to \(continuation.title)")
        } else if !run.activity.isScript {
            say("there is no lesson to go back in: \(ActionID.earlier.key) goes back in time")
        } else {
            say("this is the first step of the lesson")
        }
    }

    /// Repeats the step on the screen, on a fresh cluster that is prepared for it.
    mutating func repeatStep() {
        guard let activeLesson = run.activeLesson else { return }
        // If the lesson never reached its first step, start with that step again.
        let leastStep = activeLesson.slides.count < activeLesson.start.step ? activeLesson.start.step : 1
        replaceCluster(by: .start(ActivityStart(activeLesson.subject, step: max(activeLesson.step, leastStep))))
    }

    /// Leads on from the lesson that ended last, if there is one.
    private mutating func resumeLecture() {
        guard let continuation = moment.continuation else {
            if !run.activity.isTrace { advise("\(moment.recipe(for: .course)) lists the course") }
            return
        }
        replaceCluster(by: .lesson(continuation.place))
    }

    /// Leaves the activity. If no other cluster returns, the lesson's faults are undone.
    mutating func leaveActivity() {
        switch moment.exit {
        case .quit: effects.append(.quit)
        case .suspended(let slot): bringBack(slot)
        case .lesson(let step): replaceCluster(by: .lesson(step))
        case .newCluster: replaceCluster(by: .newCluster(present.nodes.count))
        case .freeUse: beginFreeUse()
        }
    }

    mutating func beginFreeUse(runsClock: Bool = true) {
        // A saved script is played to reach its final state, so don't undo anything.
        let isKept = run.activeLesson.map { $0.isSilent && $0.phase.hasEnded && $0.typed == nil } ?? true
        let farewell =
            run.activeLesson?.typed == nil ? ActiveLesson.farewell(present) : "these nodes now run freely"
        closeLesson(at: run.derived.timeline.endIndex)
        run.returnToPresent()
        if isKept { return effects.append(.endLesson) }
        let isDetour = classroom.plan.origin != nil
        if let next = moment.continuation, !setup.display.hasButtons {
            let way = moment.recipe(for: .nextLesson)
            advise(isDetour ? "\(way) goes back to \(next.title); \(farewell)" : "\(farewell); \(way): \(next.title)")
        } else {
            say(farewell)
        }
        run.derived.log.add(farewell, at: run.presentNow, weight: .normal)
        undoLessonFaults(runsClock: runsClock)
    }

    mutating func undoLessonFaults(runsClock: Bool) {
        // The lesson may have frozen the clock, or slowed it down.
        effects += [.endLesson, .restore, .perform(.speed(speed.rate))]
        if runsClock { runClock() }
    }

    /// Removes the lesson from the screen at a timeline index, and remembers its step.
    mutating func closeLesson(at index: Int) {
        run.ended = run.endedAfterClosing
        (run.activity, run.lessonEnd) = (.freeUse, index)
    }

    /// Opens the frequent questions with these words as its filter. A question's number plays its answer at once.
    mutating func listQuestions(matching text: String = "") {
        guard moment.hasOwnNodes else { return reject("the answers need raft-tui's own nodes: start raft-tui") }
        if let question = FrequentQuestion.all.first(where: { $0.number == Int(text) }) {
            return visit(question.answer.name)
        }
        overlays.show(QuestionList(LineEditor(text)))
    }
}
