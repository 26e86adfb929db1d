import Canvas
import DashboardState
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import Script

// Tasks, and the student's progress through the course.

extension Model {
    /// Discards the events, which the task's script repeats.
    mutating func restart(_ task: TaskState) {
        if task.showing != run.activity.task?.showing {
            run.console = ConsoleLog()
            if task.showing != nil { say("") }
        }
        run.restart(task)
    }

    mutating func apply(_ task: TaskState) {
        if task.script != run.activity.task?.script { run.console.follow(script: task.script) }
        run.activity = .task(task)
        if task.isSolved, let item = task.item { noteFinished(item.name) }
    }

    /// Applies events without pacing the history. During a replay, it also discards their notices.
    mutating func skip(_ events: [Event], to now: Instant) {
        let notice = run.notice
        apply(events, at: now)
        run.pace = Pace()
        if run.activity.task?.progress.phase == .replaying { run.notice = notice }
    }

    mutating func showHint() {
        guard let task = run.activity.task else {
            return reject(with: "only exercises and tasks have hints: \(moment.recipe(for: .course)) lists the course")
        }
        run.returnToPresent()
        effects.append(.task(.hint))
        overlays.closeAll()
        if !setup.display.hasButtons { overlays.show(TaskSheet(top: .max)) }
        if !task.hasHint { say("there is no further hint here") }
    }

    private var offerOfHint: Advice { "\(moment.recipe(for: .taskHint)) gives a hint" }

    mutating func playSolution() {
        guard let task = run.activity.task else {
            return reject(
                with: "only an exercise can play its solution: \(moment.recipe(for: .course)) lists the course")
        }
        guard task.kind == .exercise else {
            return reject(with: "only an exercise can play its solution: \(offerOfHint)")
        }
        run.returnToPresent()
        overlays.closeAll()
        effects.append(.task(.playSolution))
    }

    /// Joins the repeats of a held key into one move. A held `u` takes back one move after the other.
    mutating func joinMoves(ofHeld key: Key, at time: Int64) {
        guard let task = run.activity.task else { return }
        heldKey.note(key, at: time, script: task.script)
        guard let start = heldKey.scriptBefore, start != task.script, key.narrowed != .character("u") else { return }
        effects.append(.task(.join(since: start)))
    }

    /// Leads on from a solved task.
    mutating func leaveTask(_ task: TaskState) {
        if task.canHurry { return effects.append(.task(.hurry)) }
        guard task.isOver else {
            let course = moment.recipe(for: .course)
            return advise("the \(task.kind.rawValue) isn't solved yet: \(offerOfHint), and \(course) lists the course")
        }
        if task.hasRuleOff, task.showing == nil { return effects.append(.task(.playWithRule)) }
        guard let next = moment.nextItem else { return overlays.show(LessonList(at: moment, isOffered: true)) }
        open(next)
    }

    /// Starts an item: at the step that a review points to, or else where the student has left it.
    mutating func open(_ part: LecturePlan.Part) {
        if let step = part.step {
            replaceCluster(by: .lesson(part.name, step: step))
        } else {
            open(itemNamed: part.name)
        }
    }

    mutating func open(itemNamed name: String) {
        replaceCluster(by: .lesson(name, step: classroom.plan.leftStep(in: name) ?? 1))
    }

    mutating func selectNodeOfStep() { if let node = moment.nodeOfStep { run.viewport.point(at: node) } }

    /// Records the step that a student has got to. One who leaves at the last step has seen all of the lesson.
    mutating func noteProgress(in activeLesson: ActiveLesson) {
        guard case .lesson(let name) = activeLesson.subject, classroom.plan.chosen.isEmpty else { return }
        let isLast = activeLesson.slides.count == activeLesson.allSlides.count
        let line =
            isLast ? classroom.plan.endVisit(to: name) : classroom.plan.reach(step: activeLesson.slides.count, in: name)
        if let line { effects.append(.screen(.keepProgress(line))) }
        if isLast { noteFinished(name) }
    }

    /// Records that an item has reached its end. A test is finished only if it is passed.
    mutating func noteFinished(_ name: String) {
        if let test = classroom.plan.test(named: name), !classroom.plan.hasPassed(test) { return }
        if classroom.plan.finish(name) { effects.append(.screen(.keepProgress(name))) }
    }

    // MARK: - Answers

    /// In a lecture, the digit also selects its node, so that a lecturer who tries a what-if with `3 x` kills n3.
    mutating func pressDigit(atQuestion number: Int) {
        guard !moment.isForStudent, run.clusterState[NodeID(number)] != nil else { return guess(number) }
        select(NodeID(number))
        run.activeLesson?.guess(number)
    }

    /// Marks a choice of the open question. A test doesn't accept a second answer.
    mutating func guess(_ number: Int) {
        guard case .question(let question, isAnswered: false)? = run.activeLesson?.slide else { return }
        guard moment.test == nil || moment.earlierAnswer == nil else {
            return reject("you have seen this answer already, and only your first try counts")
        }
        guard number <= question.choices.count else {
            return reject("the choices are 1-\(question.choices.count): press the digit in front of your answer")
        }
        say("")
        run.activeLesson?.guess(number)
    }

    /// Begins a new attempt at a lesson that starts before its first question. An unfinished test continues instead.
    mutating func beginAttempt(at activeLesson: ActiveLesson) {
        if let test = moment.test, classroom.plan.openQuestion(in: test) != nil { return }
        // After an experiment, the lesson goes on where it was.
        guard activeLesson.start.sequel == nil, activeLesson.start.step <= activeLesson.script.step(ofQuestion: 1)
        else { return }
        classroom.plan.book.beginAttempt(at: activeLesson.name)
    }

    /// Records the student's answer to the latest question, whose solution is now shown.
    mutating func noteAnswer(to question: Question, in activeLesson: ActiveLesson) {
        let answer = AnswerBook.Answer(choice: activeLesson.guess, isRight: activeLesson.guess == question.answer)
        let number = activeLesson.numberOfQuestion(at: activeLesson.slides.count)
        guard let line = classroom.plan.book.note(answer, to: number, in: activeLesson.name), let test = moment.test
        else { return }
        effects.append(.screen(.keepProgress(line)))
        if number == test.topics.count { noteFinished(test.name) }
    }

    mutating func showResult(of test: ChapterTest) {
        classroom.plan.origin = nil
        overlays.show(ReportList(CourseReport(of: test, in: classroom.plan)))
    }
}
