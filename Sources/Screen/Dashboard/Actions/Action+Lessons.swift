// The actions of a lesson, and of its audience.

extension Action {
    static let lessons: [Action] = steps + guesses + room

    private static let steps: [Action] = [
        opening("lessons", key: "s", does: "List the lessons.") {
            $0.moment.hasLessons ? $0.overlays.show(LessonList(at: $0.moment)) : $0.reject("there are no lessons here")
        }
        .label(.bar) { $0.isLive && $0.hasLessons ? "lessons" : nil }
        .label(.help) { $0.lecture == nil && $0.hasLessons ? "Take a lesson" : nil }
        .button(.lesson) { $0.wayOn == .lessons ? Button("all lessons", isPrimary: true) : nil },
        opening(
            "questions", key: "F",
            does: "List the questions that learners keep asking. After an answer, your cluster or lesson returns."
        ) { $0.listQuestions() }
        .label(.help) { $0.isLive && $0.plan.hasAnswers ? "Answer a frequent question" : nil }
        .button(.lesson) { $0.wayOn == .questions ? Button("more questions", isPrimary: true) : nil },
        Action(
            "next", keys: "Page Down", "n",
            does: "Go to the next step, show the answer, or begin the next lesson. Hurry a step that is playing.",
            warning: { moment in
                guard moment.run.isUsed else { return nil }
                return moment.continuation.map { "press the same key again for \($0.title), on a fresh cluster" }
            }
        ) {
            let isAtEndOfReplay = $0.setup.isReplay && $0.run.viewport.eventsBack == 0 && !$0.moment.isPast
            isAtEndOfReplay ? $0.perform(.step(1_000)) : $0.turnForward()
        }
        .label(.bar) {
            guard let lecture = $0.lecture else { return $0.isReplay && !$0.isPast ? "1,000 events on" : nil }
            return lecture.typed != nil ? nil : lecture.isWorking ? "hurry" : "next"
        }
        .label(.statusLine) { $0.isFrozen && $0.lecture?.isPresenting == true ? "next" : nil }
        .label(.help) { $0.lecture?.isWorking == true ? "Hurry to the end of this step" : "Go to the next step" }
        .button(.lesson) { $0.wayOn == .step ? Button($0.effectOfNext, name: "Page Down", isPrimary: true) : nil },
        Action("continue-lesson", shownAs: "n") {
            if let way = $0.moment.wayBack { $0.effects.append(.lesson(way.name, step: way.step)) }
        }
        .label(.browser) { $0.wayBack.map { $0.step > 1 ? "back to step \($0.step)" : "continue learning" } },
        Action("back", keys: "Page Up", "p", does: "Go back one step, and restore the cluster as it was then.") {
            $0.run.lecture == nil && $0.classroom.plan.origin == nil ? $0.scrollEvents(by: 10) : $0.turnBack()
        }
        .label(.bar) { $0.lecture == nil || $0.lecture?.typed != nil ? nil : "back" }
        .label(.help, text: "Go back by a step")
        .button(.lesson) {
            guard let lecture = $0.lecture, !lecture.isSilent else { return nil }
            return Button("back", name: "Page Up", isEnabled: lecture.place.number > 1 && !lecture.isRestoring)
        },
    ]

    private static let guesses: [Action] = digits(
        "guess", does: "Mark the audience's guess while a question is open, and select that node.",
        while: { $0.isAsking })

    private static let room: [Action] = [
        Action(
            "audience", keys: "A",
            does: "Open a page for phones in the room, to follow and to vote, and check that they reach it."
        ) { $0.openAudience() },
        Action(
            "phones", keys: "N N",
            does: "Let five phones be the nodes. Once they are: free the node's seat for another phone.",
            warning: {
                $0.setup.hasPhones
                    ? "press N again to free the seat of \($0.selected) for another phone"
                    : "press N again to replace this cluster: five phones become its nodes"
            }
        ) {
            let isOpen = $0.classroom.audience != nil
            if !isOpen { $0.openAudience() }
            if $0.setup.isReplay { return }
            $0.effects.append(.session($0.setup.hasPhones && isOpen ? .freeSeat($0.run.viewport.selected) : .openSeats))
        },
        Action(
            "vote", keys: "v",
            does: "End the vote in 20 seconds, or start a second vote. At a spoken question, open a vote."
        ) { $0.advanceVote() },
        Action(
            "repeat", keys: "r r", does: "Replay the current step on a fresh cluster.", while: { $0.lecture != nil },
            warning: { _ in "press r again to take this step again, on a fresh cluster" }
        ) { $0.repeatStep() }
        .label(.help, text: "Take this step again"),
        Action(
            "end-lesson", keys: "q q",
            does: "End the lesson, and use your cluster again, or else the lesson's. n returns to the lesson.",
            while: { $0.lecture != nil },
            warning: {
                if $0.lecture?.isDemonstration == true { return "press q again to return to the futures" }
                if $0.lecture?.typed != nil, $0.plan.origin != nil { return "press q again to return to the lesson" }
                if $0.lecture?.typed != nil, !$0.hasOwnCluster { return "press q again to use these nodes freely" }
                if $0.hasOwnCluster { return "press q again to return to your cluster" }
                return $0.plan.origin == nil
                    ? "press q again to end the lesson; the cluster keeps running"
                    : "press q again to leave this detour; n then returns to the lecture"
            }
        ) { $0.endLecture() }
        .label(.barEnd) { $0.wayOut ?? ($0.lecture?.typed == nil ? "end the lesson" : "leave") }
        .label(.help) { $0.hasOwnCluster ? "Return to your cluster" : "End the lesson" }
        .label(.lesson) { $0.wayOut ?? "play freely" },
    ]
}

extension Moment {
    fileprivate enum WayOn { case step, questions, lessons }

    /// The label of the way to a cluster that is set aside.
    fileprivate var wayOut: String? {
        lecture?.isDemonstration == true ? "return" : hasOwnCluster ? "your cluster" : nil
    }

    fileprivate var hasLessons: Bool { !isReplay && setup.limits[.clock] == nil }

    /// The destination of a lesson's primary button; `nil` after a script that plays by itself.
    fileprivate var wayOn: WayOn? {
        guard let lecture, !lecture.isSilent || lecture.ending == nil else { return nil }
        guard lecture.isAtLatest, lecture.ending?.isTrouble == false else { return .step }
        return lecture.isAnswer ? .questions : plan.part(after: lecture.name) == nil ? .lessons : .step
    }

    fileprivate var effectOfNext: String {
        guard let lecture, lecture.isAtLatest, !isPast else { return "next" }
        if lecture.ending?.isTrouble == true { return "repeat the step" }
        if lecture.ending != nil { return "next lesson" }
        if lecture.isWorking { return isFrozen ? "continue" : "skip ahead" }
        return isAsking && chosenCommand == nil ? "show the answer" : "next"
    }
}
