import Canvas
import Moment
import Painter
import Picture
import RaftEvents

// The room that each pane asks for.
extension Moment {
    private var hasLessonText: Bool { presentation.map { !$0.isSilent } ?? false }

    /// True while the user chooses a side or a message, which only the ring shows.
    var needsRing: Bool { plannedSide != nil || chosenMessage != nil }

    func needs(in size: Size) -> Layout.Needs {
        var needs = Layout.Needs(nodes: clusterState.nodes.count)
        needs.hasTable = display.showsDetails && !needsRing
        // A lesson's own sentence comes first where there is room for only one, and so does the table's last row.
        let isCrowded = hasLessonText && size.rows < 26 || needs.hasTable && size.rows == 2 * needs.nodes + 3
        needs.hasHeadline = display.hasSentence && !isCrowded
        needs.history = historyShare
        needs.hasClients = run.viewport.showsClients
        needs.storeWidthMax = storeWidthMax
        return needs
    }

    /// Lessons, tasks and typed logs have few keys, and need the room for their entries.
    var storeWidthMax: Int {
        let keys = run.shownRecent.changedKeys.keys
        let isLong = run.longestLog >= run.firstEntry + UInt64(size.columns / 8)
        if run.look != nil {
            guard keys.isEmpty else { return 13 }
            return isLong ? 0 : 7
        }
        if hasLessonText, keys.isEmpty, isLong { return 7 }
        let hasShortKeys = keys.count <= 2 && keys.allSatisfy { $0.count == 1 }
        return hasShortKeys && (hasLessonText || activity.isTask) ? 13 : .max
    }

    /// Lessons, tasks and many nodes need the room for their cards.
    var historyShare: Layout.HistoryShare {
        if showsEvents { return .full }
        guard display.hasSentence else { return .none }
        if !hasLessonText, !activity.isTask, clusterState.nodes.count <= 5 { return .full }
        // The console and the counter have the answers, and some lessons have no calls.
        let needsAnswers = consoleRows == 0 && counterRows == 0 && (!hasLessonText || presentation?.hasCalls == true)
        return .spare(rowsMin: needsAnswers ? 1 : 0)
    }

    /// Returns the height of the whole headline, which is shown above the enlarged history.
    func wholeHeadlineRows(in size: Size) -> Int {
        guard display.hasSentence, !hidesWords, let text = headline.versions.first?.whole else { return 0 }
        return min(Glyph.wrapped(text, columns: size.columns - 2).count, size.rows - 3)
    }
}
