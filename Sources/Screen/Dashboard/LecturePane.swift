import Canvas
import Painter
import RaftEvents
import Script

// The lesson's pane below the status line, and the list of lessons.

extension Model {
    /// The height of the lesson's pane: its title and its text; 0 without a lesson. It is the same for all steps if
    /// there is room for that, and always for a question and its answer, so that nothing below it moves.
    var lectureRows: Int {
        guard let lecture else { return 0 }
        let most = mostLectureLines
        let longest = lecture.allSlides.map { lineCount(of: $0) }.max() ?? 1
        let own = lecture.slide.map { lineCount(of: $0) } ?? 1
        let isSteady = longest <= most || size.columns >= Model.fullSize.columns && size.rows >= Model.fullSize.rows
        let lines = max(isSteady ? longest : own, lectureLines(columns: size.columns - 2).count)
        return 1 + min(lines, max(2, body.rows - 5))
    }

    /// The number of lines that leaves the picture enough room for its ring.
    var mostLectureLines: Int {
        let count = clusterState.nodes.count
        let network = isNarrow ? 13 : count <= 3 ? 9 : 10
        return max(3, body.rows - 1 - network - (count + 1) - max(1, counterRows))
    }

    private func lineCount(of slide: Slide) -> Int {
        let columns = size.columns - 2
        switch slide {
        // After a sentence, a row shows the script line that is running.
        case .sentence: return lines(of: slide, columns: columns).count + 1
        case .question(let question, _):
            let hasOutcome = question.answer == nil && question.commands.isEmpty
            return lines(of: .question(question, isAnswered: false), columns: columns).count
                + (hasOutcome ? (columns < 70 ? 2 : 1) : 0)
        }
    }

    func lecturePane(_ pane: Size) -> Canvas {
        var canvas = Canvas(pane)
        guard let lecture else { return canvas }
        let note =
            pane.columns < 70
            ? (lecture.isSilent ? nil : lecture.progress)
            : voteLine ?? (lecture.isSilent && lecture.ending == nil ? "plays by itself, q: end" : nil)
        let end = pane.columns - (note.map { Glyph.width(of: $0) + 3 } ?? 0)
        canvas.fill(symbols.barLine, row: 0, columns: 0..<pane.columns, style: .faint)
        canvas.write(" \(lectureTitle(lecture)) ", row: 0, column: 0, style: .faint, limit: end, cutMark: "… ")
        if let note { canvas.write(" \(note) ", row: 0, column: end, style: .plain) }
        let lines = lectureLines(columns: pane.columns - 2)
        for (index, line) in lines.prefix(pane.rows - 1).enumerated() {
            canvas.write(line, row: 1 + index, column: 1, limit: pane.columns - 1)
        }
        if lines.count >= pane.rows {
            canvas.writeRight(" \(symbols.ellipsis)", row: pane.rows - 1, before: pane.columns, style: .plain.bold)
        }
        return canvas
    }

    /// Returns the lesson's title, its number in the lecture, and the number of the step on the screen.
    func lectureTitle(_ lecture: Lecture) -> String {
        [
            plan.progress(at: lecture.name), lecture.title,
            lecture.isSilent || size.columns < 70 ? nil : lecture.progress,
        ].compactMap { $0 }
            .joined(separator: " \(symbols.separator) ")
    }

    private static func wrapped(_ text: String, columns: Int, _ style: Style) -> [StyledText] {
        Glyph.wrapped(text, columns: columns).map { [($0, style)] }
    }

    /// Returns the lines of the lesson's pane, wrapped to `columns`: the slide, and what the lesson does or how it
    /// ended.
    func lectureLines(columns: Int) -> [StyledText] {
        guard let lecture else { return [] }
        func lines(_ text: String, _ style: Style) -> [StyledText] { Model.wrapped(text, columns: columns, style) }
        if lecture.isRestoring {
            return lines("\(symbols.ellipsis) preparing step \(lecture.place.number) on a fresh cluster", .faint)
                + lines(missingPhones ?? "", .plain)
        }
        if lecture.isAtLatest, let ending = lecture.ending {
            return lines(ending.text, ending.isTrouble ? .fault : .plain.bold)
                + lines(afterEnding(of: lecture), .faint)
        }
        let work =
            lecture.isAtLatest && lecture.isDisturbed
            ? lines("You changed the cluster. n: take this step again, on a fresh one.", .plain)
            : lecture.isWorking
                ? missingPhones.map { lines($0, .plain) } ?? lines(workLine(of: lecture), .faint) : []
        return (lecture.slide.map { self.lines(of: $0, columns: columns) } ?? []) + work
    }

    private func lines(of slide: Slide, columns: Int) -> [StyledText] {
        switch slide {
        case .sentence(let text): Model.wrapped(text, columns: columns, .plain.bold)
        case .question(let question, let isAnswered):
            Model.wrapped(question.sentence, columns: columns, .plain.bold)
                + lines(ofChoicesOf: question, isAnswered: isAnswered, columns: columns)
                + Model.wrapped(isAnswered ? outcome(of: question) ?? "" : "", columns: columns, .plain.bold)
        }
    }

    private func workLine(of lecture: Lecture) -> String {
        present.rate == 0
            ? "The clock is frozen. n or Space lets it run." : "\(symbols.ellipsis) \(lecture.work ?? "")"
    }

    /// Returns what the user can do after the lesson has ended.
    private func afterEnding(of lecture: Lecture) -> String {
        if lecture.ending?.isTrouble == true { return "n: take this step again, on a fresh cluster." }
        if lecture.isSilent { return "n closes the lesson. The cluster keeps running." }
        if lecture.isAnswer { return "n: more questions. Any command: use this cluster freely." }
        let next = plan.part(after: lecture.name).map { "n: next lesson, \"\($0.title)\"." }
        return (next ?? "n: what happened in this room.") + " Any command: use this cluster freely."
    }

    /// The height of a lesson in the list. On a narrow screen, its title needs two rows, and so does a finger.
    var rowsForLesson: Int { isNarrow ? 2 : 1 }

    /// Returns the indices of the visible lessons in their list.
    func visibleLessons(chosen: Int) -> Range<Int> {
        let (room, count) = ((body.rows - 2) / rowsForLesson, plan.parts.count)
        let top = max(0, min(chosen - room + 1, count - room))
        return top..<min(count, top + room)
    }

    func lessonsPane(_ pane: Size, chosen: Int) -> Canvas {
        var canvas = framed(nil, pane, title: "Lessons")
        let parts = plan.parts
        for (place, index) in visibleLessons(chosen: chosen).enumerated() {
            let (row, part) = (1 + place * rowsForLesson, parts[index])
            let style: Style = index == chosen ? .plain.reversed : .plain
            for row in row..<row + rowsForLesson { canvas.fill(row: row, columns: 1..<pane.columns - 1, style: style) }
            if plan.isFinished(part) { canvas.write(symbols.tick, row: row, column: 1, style: style) }
            canvas.write(isNarrow ? "\(index + 1)" : part.name, row: row, column: 3, style: style.bold, limit: 21)
            let start = isNarrow ? 6 : 25
            let room = pane.columns - start - 2
            let lines = isNarrow ? Glyph.wrapped(part.title, columns: room) : [part.title]
            for (offset, line) in lines.prefix(rowsForLesson).enumerated() {
                canvas.write(
                    line, row: row + offset, column: start, style: style, limit: room, cutMark: symbols.ellipsis)
            }
        }
        return canvas
    }
}
