import ClusterControl
import DashboardState
import Lessons
import RaftEvents
import Script

// The actions of a lesson, and of its audience.

extension Action {
    static let lessons: [Action] = steps + guesses + room

    /// The keys that continue a student's lesson. They come before the keys of each pane and view.
    static let ofStudent: [Action] = [enter] + moves

    private static let enter = Action(
        .next, "enter", keys: ["Enter"], while: { $0.isEnterNext }, warning: { $0.warningOfNext }
    ) { $0.turnForward() }

    private static let moves: [Action] = Move.Key.allCases.map { key in
        Action(.makeMove, key.rawValue, keys: [key.rawValue], while: { $0.keysOfMove == [key.rawValue] }) {
            $0.turnForward()
        }
    }

    private static let steps: [Action] = [
        opening(.lessons, does: "List the course: its lessons, exercises, stories and tasks.") {
            $0.moment.hasLessons ? $0.overlays.show(LessonList(at: $0.moment)) : $0.reject("there are no lessons here")
        }
        .label(.bar) { !$0.isLive || !$0.hasLessons ? nil : $0.plan.hasAnswers ? "course" : "lessons" }
        .label(.help) {
            !$0.activity.isScript && $0.hasLessons ? "Open the course" : nil
        }
        .button(.lesson) { $0.wayOn == .lessons ? Button("the course", isPrimary: true) : nil },
        opening(
            .questions,
            does: "List the questions that learners keep asking. After an answer, your cluster or lesson returns."
        ) { $0.listQuestions() }
        .label(.help) { $0.isLive && $0.plan.hasAnswers ? "Answer a frequent question" : nil }
        .button(.lesson) { $0.wayOn == .questions ? Button("more questions", isPrimary: true) : nil },
        Action(
            .next,
            does:
                "Go to the next step, show the answer, or begin the next lesson. Hurry a step that is playing. Outside a lecture, Enter does the same.",
            warning: { $0.warningOfNext }
        ) {
            let isAtEndOfReplay = $0.run.activity.isTrace && !$0.moment.isPast
            isAtEndOfReplay ? $0.perform(.step(1_000)) : $0.turnForward()
        }
        .button(.task) { Button($0.activity.task?.canHurry == true ? "skip ahead" : "next", isPrimary: true) }
        .label(.bar) {
            if let task = $0.activity.task { return task.canHurry ? "hurry" : task.isOver ? "next" : nil }
            guard let activeLesson = $0.activeLesson else {
                return $0.activity.isTrace && !$0.isPast ? "1,000 events on" : nil
            }
            if $0.wouldSkipQuestion { return "skip" }
            if $0.isAsking, activeLesson.guess != nil, $0.chosenCommand == nil { return "show the answer" }
            guard activeLesson.typed == nil else { return nil }
            return activeLesson.isWorking ? "hurry" : "next"
        }
        .label(.statusLine) { $0.isFrozen && $0.activeLesson?.isPresenting == true ? "next" : nil }
        .label(.help) { $0.activeLesson?.isWorking == true ? "Hurry to the end of this step" : "Go to the next step" }
        .button(.lesson) { $0.wayOn == .step ? Button($0.effectOfNext, name: "Page Down", isPrimary: true) : nil },
        Action(.makeMove, while: { $0.move != nil }) { $0.turnForward() }
            .button(.bar) { moment in
                moment.move.map { Button($0.label, name: moment.keysOfMove.joined(separator: " ")) }
            },
        Action(
            .hint, does: "In a task: show its text, with a guiding question. Again: the keys to press.",
            while: { $0.activity.isTask }
        ) { $0.showHint() }
        .label(.bar) { $0.activity.task?.hintLabel ?? "text" }
        .button(.task) { Button($0.activity.task?.hintLabel ?? "hint", isEnabled: $0.activity.task?.hintLabel != nil) }
        .label(.help, text: "Show the task, and a hint"),
        Action(
            .solution, does: "In an exercise: give up, and watch a solution.", while: { $0.activity.isTask }
        ) {
            $0.playSolution()
        }
        .label(.help) { $0.activity.task?.solutionLabel.map { _ in "Give up, and watch a solution" } },
        Action(.offerLessons) { $0.overlays.show(LessonList(at: $0.moment, isOffered: true)) },
        Action(.answer) { _ in }.button(.bar) { moment in
            guard case .question(let question, isAnswered: false)? = moment.activeLesson?.slide,
                question.isPrediction || !question.commands.isEmpty, moment.plan.chosen.isEmpty
            else { return nil }
            return Button("answer", name: "1-\(question.choices.count)")
        },
        Action(.continueLesson, shownAs: ActionID.next.key) {
            if let way = $0.moment.wayBack { $0.replaceCluster(by: .lesson(way.place)) }
        }
        .label(.browser) {
            $0.wayBack.map { $0.place.number > 1 ? "back to step \($0.place.number)" : "continue learning" }
        },
        Action(
            .back,
            does: "Go back one step, and restore the cluster as it was then."
        ) {
            $0.turnBack()
        }
        .label(.bar) { !$0.activity.isScript || $0.activeLesson?.typed != nil ? nil : "back" }
        .label(.help, text: "Go back by a step")
        .button(.lesson) {
            guard let activeLesson = $0.activeLesson, !activeLesson.isSilent, !$0.offersRestoring else { return nil }
            return Button(
                "back", name: "Page Up", isEnabled: activeLesson.place.number > 1 && !activeLesson.isPreparing)
        },
    ]

    private static let guesses: [Action] = digits(
        .guess, does: "Mark the answer while a question is open. In a lecture, also select that node.",
        while: { $0.isAsking }
    ) { $0.pressDigit(atQuestion: $1) }

    private static let room: [Action] = [
        Action(
            .audience,
            does: "Open a page for phones in the room, to follow and to vote, and check that they reach it."
        ) { $0.openAudience() },
        Action(
            .phones,
            does: "Let five phones be the nodes. Once they are: free the node's seat for another phone.",
            warning: {
                $0.run.traits.hasPhones
                    ? "press N again to free the seat of \($0.run.name(of: $0.selected)) for another phone"
                    : "press N again to replace this cluster: five phones become its nodes"
            }
        ) {
            let isOpen = $0.classroom.audience != nil
            if !isOpen { $0.openAudience() }
            if $0.run.activity.isTrace { return }
            guard $0.run.traits.hasPhones, isOpen else { return $0.replaceCluster(by: .phones) }
            $0.effects.append(.session(.freeSeat($0.run.viewport.selected)))
        },
        Action(
            .vote,
            does: "End the vote in 20 seconds, or start a second vote. At a spoken question, open a vote."
        ) { $0.advanceVote() },
        Action(
            .repeatStep, does: "Replay the current step on a fresh cluster.",
            while: { $0.activity.isScript },
            warning: {
                $0.run.isWhatIf
                    ? "press r again to end the what-if, and start these logs again"
                    : "press r again to take this step again, on a fresh cluster"
            }
        ) { $0.repeatStep() }
        .label(.bar) { $0.activeLesson?.isOffCourse == true ? "restore" : nil }
        .label(.lesson) { $0.offersRestoring ? "restore" : nil }
        .label(.help, text: "Take this step again"),
        Action(
            .endLesson,
            does:
                "End a what-if or a lesson. Your earlier cluster returns, if you had one. n resumes the lesson.",
            while: { $0.exit != .quit },
            warning: {
                if $0.exit == .newCluster { return "press q again to leave the task; s returns to it" }
                if $0.exit != .freeUse { return "press q again to return to \($0.destination)" }
                if $0.activeLesson?.typed != nil { return "press q again to use these nodes freely" }
                return $0.plan.origin == nil
                    ? "press q again to end the lesson; the cluster keeps running"
                    : "press q again to leave this detour; n then returns to the lecture"
            }
        ) { $0.leaveActivity() }
        .label(.barEnd) { $0.exit == .freeUse ? "end" : $0.wayOut }
        .label(.help) {
            if $0.run.isWhatIf { return "Return to the real nodes" }
            return $0.exit == .freeUse
                ? "End the lesson" : $0.exit == .newCluster ? "Leave the task" : "Return to \($0.destination)"
        }
        .label(.lesson) { $0.wayOut },
    ]
}

extension Moment {
    fileprivate enum WayOn { case step, questions, lessons }

    /// True if the next step would show the answer to a test's question that the student hasn't answered.
    fileprivate var wouldSkipQuestion: Bool {
        guard test != nil, isAsking, !isPast, activeLesson?.isPreparing == false else { return false }
        return earlierAnswer == nil && markedChoice == nil
    }

    /// True if a browser's button restores the step. It takes the place of "back", because a phone has room for three.
    fileprivate var offersRestoring: Bool { activeLesson.map { $0.isOffCourse && $0.isAtLatest } ?? false }

    fileprivate var warningOfNext: Advice? {
        if wouldSkipQuestion { return "you haven't answered: press a digit, or this key again to skip the question" }
        guard run.isUsed else { return nil }
        return continuation.map { "press the same key again for \($0.title), on a fresh cluster" }
    }

    /// The place to which `q` returns, in words.
    fileprivate var destination: String {
        switch exit {
        case .lesson: "the lesson"
        case .suspended(.real): "the real nodes"
        case .suspended(.questioned):
            if case .story = activeLesson?.subject, suspendedRuns.has(.real) {
                "the what-if"
            } else if case .story = activeLesson?.subject {
                suspendedRuns[.questioned]?.activeLesson?.bookmark == nil ? "your cluster" : "the lesson"
            } else {
                "the futures"
            }
        default: "your cluster"
        }
    }

    fileprivate var wayOut: String {
        if exit == .suspended(.real) { return "end what-if" }
        return activity.isTask
            ? "leave" : exit == .freeUse ? "play freely" : exit == .suspended(.own) ? destination : "to \(destination)"
    }

    /// The destination of a lesson's primary button; `nil` after a script that plays by itself.
    fileprivate var wayOn: WayOn? {
        guard let activeLesson, activeLesson.typed == nil, !activeLesson.isSilent || !activeLesson.phase.hasEnded else {
            return nil
        }
        guard activeLesson.isAtLatest, activeLesson.phase == .passed else { return .step }
        if activeLesson.subject.isAnswer { return .questions }
        return nextItem == nil && test == nil ? .lessons : .step
    }

    fileprivate var effectOfNext: String {
        guard let activeLesson, activeLesson.isAtLatest, !isPast else { return "next" }
        if activeLesson.phase.hasFailed { return "repeat the step" }
        if activeLesson.phase == .passed, test != nil { return "your result" }
        if activeLesson.phase == .passed, endsCore { return "finish" }
        if activeLesson.phase == .passed { return "next \(nextItem?.noun ?? "lesson")" }
        if activeLesson.isWorking { return isFrozen ? "continue" : "skip ahead" }
        if wouldSkipQuestion { return "skip" }
        if let move { return move.label }
        return isAsking && chosenCommand == nil ? "show the answer" : "next"
    }
}

extension TaskState {
    /// `nil` if no hint is left.
    package var hintLabel: String? { hasHint ? "hint" : nil }
    var solutionLabel: String? { offersSolution ? "play a solution" : nil }
}
