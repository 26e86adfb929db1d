import RaftCore
import ScreenContent

// The history at the moment on the screen.
extension Moment {
    /// True while the headline and the history would give away the answer to a question, or a typed board's setup.
    package var hidesWords: Bool { keepsSecrets || activeLesson?.isBeforeQuestion == true }

    /// True while the history has no lines. They stay hidden at a question's answer, unless the user asks for them:
    /// nothing has happened since the question, so its old lines would look like the answer's events.
    package var hidesHistory: Bool {
        hidesWords || (activeLesson?.restsAtQuestion == true && run.viewport.focus != .history)
    }

    /// The lines that the screen shows beside the picture. The automatic pace may still hold back the newest ones.
    package var history: ShownHistory { shown(display.hasSentence ? pacedHistory : History()) }

    /// The last answer that a client has got, in a lesson whose newest line is another. Its steps often speak of it.
    package var answerOfLesson: String? {
        guard isStaged, activeLesson?.acknowledgedWrites == nil else { return nil }
        if case .answered? = history.lines.last?.news { return nil }
        return headline.latestAnswer
    }

    /// The position of the chosen line among the history's lines and later lines; `nil` unless they have the focus.
    /// If the chosen line has folded, the line after it takes its place.
    package var chosenLine: Int? {
        guard run.viewport.focus == .history, !showsEvents else { return nil }
        let history = history
        guard !history.lines.isEmpty else { return nil }
        guard let chosen = run.viewport.chosenLine else { return history.lines.count - 1 }
        let all = history.allLines
        return all.firstIndex(of: chosen) ?? all.firstIndex { $0.index >= chosen.index } ?? all.count - 1
    }

    package var chosenHistoryLine: History.Line? { chosenLine.map { history.allLines[$0] } }

    var pacedHistory: History { run.shownPace?.heldHistory ?? run.shownHistory }

    private func shown(_ history: History) -> ShownHistory {
        let lines = hidesHistory ? [] : visible(history.lines)
        // A lesson's later lines would answer its questions.
        let showsLater = run.isStoppedInPast && !isStaged && !lines.isEmpty
        let later =
            showsLater ? visible(run.derived.historyBuilder.history.lines).filter { $0.index > run.shownIndex } : []
        return ShownHistory(lines, later: later, names: run.spokenNames, staleReads: run.staleReads.map { $0.call })
    }

    /// Removes the lines from the setup of a typed board or a resumed cluster, and those on a lesson's staging. In a
    /// lesson, it also removes the lines on whether a write survived, because the lesson may ask that question.
    private func visible(_ lines: [History.Line]) -> [History.Line] {
        let (first, isStaged) = (max(run.prologueEnd, run.derived.resumeEnd), isStaged)
        guard first > 0 || isStaged || run.scriptedEnd > 0 else { return lines }
        return lines.filter { line in
            line.index >= first && !isStaging(line) && !(isStaged && line.news.isFate)
        }
    }

    private func isStaging(_ line: History.Line) -> Bool {
        guard line.index >= run.scriptedEnd else { return line.news.isStaging }
        guard case .fault(.timers(_, areHeld: false)) = line.news else { return false }
        return run.scriptedEnd > 0 && !run.hasFreedTimers
    }
}
