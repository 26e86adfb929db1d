import Canvas
import DashboardState
import Futures
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import Script
import TextColumns

/// The lesson's title and its sentence or question, below the status line.
package struct LessonText: View {
    package let moment: Moment

    package init(_ moment: Moment) { self.moment = moment }

    /// The height of the title and the text. It is the same for a question and its answer, so that nothing moves.
    var needs: Layout.Text {
        var needs = Layout.Text()
        guard let activeLesson, !activeLesson.isIntroductionOver else { return needs }
        let own = activeLesson.slide.map { lineCount(of: $0, at: activeLesson.step) } ?? 1
        needs.rows = 1 + max(own, lines(columns: moment.size.columns - 2).count)
        // On a phone, the longest step would leave the others too little of the picture.
        let longest = 1 + (zip(activeLesson.allSlides, 1...).map { lineCount(of: $0, at: $1) }.max() ?? 1)
        if moment.sizeClass > .narrow || longest <= linesMax + 1 { needs.steadyRows = longest }
        // A test can't be answered without its choices, so the picture gives way to them.
        if activeLesson.isAtTestQuestion { needs.leaves = .nothing }
        if activeLesson.typed != nil { needs.leaves = .allNodes }
        return needs
    }

    /// The number of lines that leaves the picture enough room for its ring.
    var linesMax: Int { Layout.lessonLines(in: moment.size, moment.needs) }

    private func lineCount(of slide: Slide, at step: Int) -> Int {
        let columns = moment.size.columns - 2
        switch slide {
        // After a sentence, a row shows the script line that is running.
        case .sentence: return lines(of: slide, columns: columns).count + 1
        case .question(let question, _):
            let hasOutcome = question.answer == nil && question.commands.isEmpty
            let hasMove = moment.isForStudent && activeLesson?.moves[step] != nil
            return lines(of: .question(question, isAnswered: false), columns: columns).count
                + (hasOutcome ? (moment.sizeClass == .narrow ? 2 : 1) : 0) + (hasMove ? 1 : 0)
        }
    }

    func draw(_ pane: Size) -> Canvas {
        var canvas = Canvas(pane)
        guard let activeLesson, pane.rows > 0 else { return canvas }
        let note =
            moment.sizeClass == .narrow
            ? (activeLesson.isSilent ? nil : activeLesson.progress)
            : voteLine ?? (activeLesson.isSilent && !activeLesson.phase.hasEnded ? "plays by itself" : nil)
        let end = pane.columns - (note.map { Glyph.width(of: $0) + 3 } ?? 0)
        canvas.fill(symbols.barLine, row: 0, columns: 0..<pane.columns, style: Style(.shade))
        canvas.write(" \(title(of: activeLesson)) ", row: 0, column: 0, style: .faint, limit: end, cutMark: "… ")
        if let note { canvas.write(" \(note) ", row: 0, column: end, style: .plain) }
        let lines = lines(columns: pane.columns - 2)
        for (index, line) in lines.prefix(pane.rows - 1).enumerated() {
            canvas.write(line, row: 1 + index, column: 1, limit: pane.columns - 1)
        }
        if lines.count >= pane.rows {
            canvas.writeRight(" \(symbols.ellipsis)", row: pane.rows - 1, before: pane.columns, style: .plain.bold)
        }
        return canvas
    }

    /// Returns the lesson's title, its number in the lecture, and the number of the step on the screen.
    package func title(of activeLesson: ActiveLesson) -> String {
        [
            moment.plan.progress(at: activeLesson.name), activeLesson.heading,
            activeLesson.isSilent || moment.sizeClass == .narrow ? nil : activeLesson.progress,
        ].compactMap { $0 }
            .joined(separator: " \(symbols.separator) ")
    }

    private static func wrapped(_ text: String, columns: Int, _ style: Style) -> [StyledText] {
        Glyph.wrapped(text, columns: columns).map { [($0, style)] }
    }

    /// Returns the lines of the view, wrapped to `columns`: the slide, and what the lesson does or how it
    /// ended.
    package func lines(columns: Int) -> [StyledText] {
        guard let activeLesson else { return [] }
        func lines(_ text: String, _ style: Style) -> [StyledText] { Self.wrapped(text, columns: columns, style) }
        if activeLesson.isPreparing {
            return lines("\(symbols.ellipsis) preparing step \(activeLesson.place.number) on a fresh cluster", .faint)
                + lines(missingPhones ?? "", .plain)
        }
        if activeLesson.isAtLatest, let ending = activeLesson.ending {
            let score = ending.isTrouble ? nil : moment.plan.score(in: activeLesson.name)
            return lines(
                moment.run.spokenNames.put(into: ending.text) + (score.map { " " + $0 } ?? ""),
                ending.isTrouble ? .fault : .plain.bold)
                + lines(afterEnding(of: activeLesson), .faint)
        }
        return (activeLesson.slide.map { self.lines(of: $0, columns: columns) } ?? [])
            + remark(on: activeLesson, columns: columns)
    }

    /// Returns the lines below the slide: the way back to the step, the student's move, or what the script waits for.
    private func remark(on activeLesson: ActiveLesson, columns: Int) -> [StyledText] {
        if let way = moment.wayBackToStep { return Self.wrapped(way, columns: columns, .plain) }
        if let move = moment.move, !moment.hasConsole {
            let keys = moment.keysOfMove.flatMap { [Self.chip($0), (" ", .plain)] }
            let whole: StyledText = [("Your move: press ", .plain)] + keys + [("to \(move.words).", .plain)]
            return [whole.width <= columns ? whole : keys + [(move.words, .plain)]]
        }
        guard activeLesson.isWorking else { return [] }
        return missingPhones.map { Self.wrapped($0, columns: columns, .plain) }
            ?? Self.wrapped(workLine(of: activeLesson), columns: columns, .faint)
    }

    /// Returns a key that the reader is to press.
    static func chip(_ key: String) -> (text: String, style: Style) { (" \(key) ", .plain.bold.filled) }

    private func lines(of slide: Slide, columns: Int) -> [StyledText] {
        switch slide {
        case .sentence(let text): Self.wrapped(moment.run.spokenNames.put(into: text), columns: columns, .plain.bold)
        case .question(let question, let isAnswered):
            Self.wrapped(question.sentence, columns: columns, .plain.bold)
                + lines(ofChoicesOf: question, isAnswered: isAnswered, columns: columns)
                + Self.wrapped(isAnswered ? moment.outcome(of: question) ?? "" : "", columns: columns, .plain.bold)
        }
    }

    private func workLine(of activeLesson: ActiveLesson) -> String {
        moment.isFrozen
            ? "The clock is frozen. \(moment.hasConsole ? "Ctrl-S" : "n or Space") lets it run."
            : "\(symbols.ellipsis) \(activeLesson.phase.awaited ?? "")"
    }

    /// Returns what the user can do after the lesson has ended.
    private func afterEnding(of activeLesson: ActiveLesson) -> String {
        if activeLesson.phase.hasFailed { return "\(moment.keyOfNext): take this step again, on a fresh cluster." }
        if let typed = activeLesson.typed {
            guard moment.lens != .futures else { return "" }
            guard typed.isLed else {
                return "\(moment.recipe(for: .futures).words) shows who can win, and what is safe."
            }
            return moment.hasConsole
                ? "Enter step for the next message, or press Ctrl-S to run the clock."
                : "Right goes to the next change, and Space runs the clock."
        }
        if activeLesson.isSilent { return "\(moment.keyOfNext) closes the script. The cluster keeps running." }
        if activeLesson.subject.isAnswer {
            return "\(moment.keyOfNext): more questions. Any command: use this cluster freely."
        }
        if moment.test != nil { return "\(moment.keyOfNext): your result, and what to review." }
        if moment.endsCore { return "\(moment.keyOfNext): finish the core of the course." }
        let next = moment.nextItem.map { "\(moment.keyOfNext): next \($0.noun), \"\($0.title)\"." }
        if activeLesson.subject.isDemonstration {
            return (next ?? "") + " \(moment.recipe(for: .exit).words): leave the story."
        }
        let wayOut =
            moment.hasOwnCluster
            ? " \(moment.recipe(for: .exit).words): back to your cluster." : " Any command: use this cluster freely."
        let summary = moment.isForStudent ? "a summary" : "what happened in this room"
        return (next ?? "\(moment.keyOfNext): \(summary).") + wayOut
    }

    /// The phones that the lesson waits for, as a sentence; `nil` if it waits for something else.
    var missingPhones: String? {
        guard moment.run.traits.hasPhones, moment.run.present.rate > 0, activeLesson?.phase.awaited?.isEmpty == false
        else {
            return nil
        }
        let paused = moment.run.present.nodes.filter { $0.isPaused }
        let absent = paused.filter { $0.term == .zero }.map { "\($0.id)" }.joined(separator: ", ")
        if !absent.isEmpty { return "Waiting for \(absent): unlock the phone, or tap \"be a node\"." }
        return 2 * paused.count > moment.run.present.nodes.count
            ? "Waiting for a majority: wake the phones that fell asleep." : nil
    }

    /// The number of votes and the time left; `nil` if the audience's page is closed or no question is open.
    var voteLine: String? {
        if moment.audience != nil, moment.poll == nil, moment.isAsking, activeLesson?.isAtLatest == true {
            return "ask aloud (v: vote)"
        }
        guard let audience = moment.audience, moment.poll?.isAnswered == false else { return nil }
        let state =
            !audience.isVoting ? "v: vote again" : audience.endsIn.map { "\($0) s left" } ?? "v: 20 seconds more"
        return "\(audience.votes.reduce(0, +)) of \(audience.present) have voted (\(state))"
    }
}
