import Canvas
import DashboardState
import RaftCore
import RaftEvents
import ScreenContent
import Script
import TextColumns

// The room that each part of the screen asks for.

extension Moment {
    package var sizeClass: SizeClass { SizeClass(size) }

    package var layout: Layout {
        var needs = needs
        let (lesson, goals) = (LessonText(self).needs, GoalsView(self).rows)
        needs.text = lesson
        needs.text.rows += goals
        needs.text.steadyRows += goals
        if lens != nil { return Layout(size, needs) }
        var usual = Layout(size, needs)
        let viewport = run.viewport
        // In a small window, the chart gives way while the user chooses something on the ring.
        if needs.hasClients, !usual.hasRing, needsRing {
            needs.hasClients = false
            usual = Layout(size, needs)
        }
        let isEnlarged = viewport.isZoomed || !usual.hasPlace(for: viewport.focus)
        guard isEnlarged, !needsRing || viewport.focus == .cluster else { return usual }
        needs.content = .enlarged(viewport.focus)
        if viewport.focus == .history { needs.wholeHeadlineRows = wholeHeadlineRows }
        return Layout(size, needs)
    }

    /// The size of the area that a list covers.
    package var body: Size { layout.body.size }

    /// True if the keys need two rows, as a task's moves do.
    package var hasSecondKeyRow: Bool { !display.hasButtons && activity.isTask && lens == nil }

    /// True if the screen has the console. A browser draws the console itself.
    package var showsConsole: Bool { hasConsole && !display.hasButtons }

    /// The needs of everything but the lesson's text.
    var needs: Layout.Needs {
        var needs = Layout.Needs(nodes: clusterState.nodes.count)
        needs.content = lens == nil ? .panes : .lens
        needs.hasTable = display.showsDetails && !needsRing
        needs.hasClients = run.viewport.showsClients
        needs.prefersLogs = isPast && !isStaged
        needs.hasEmptyLogs = isStaged && !needs.hasClients && clusterState.nodes.allSatisfy { $0.log.last == .zero }
        needs.walls = max(0, clusterState.groups(cuttingOff: plannedSide).count - 1)
        // A lesson's sentence, or a task's result, comes first where there is room for only one.
        needs.headline = hasLessonText || activity.task?.isSolved == true ? .ifRoom : .needed
        if !display.hasSentence { needs.headline = .hidden }
        needs.hasHistory = showsEvents || display.hasSentence
        needs.hasCounter = activeLesson?.acknowledgedWrites != nil && !display.showsDetails
        needs.hasConsole = showsConsole
        needs.hasSecondKeyRow = hasSecondKeyRow
        needs.storeWidthMax = storeWidthMax
        return needs
    }

    private var hasLessonText: Bool { activeLesson.map { !$0.isSilent } ?? false }

    /// True while the user chooses a side or a message, which the table doesn't show.
    private var needsRing: Bool { plannedSide != nil || chosenMessage != nil }

    /// Lessons, tasks and typed logs have few keys, and need the room for their entries.
    var storeWidthMax: Int {
        let (titleWidth, shortKeysWidth) = (7, 13)
        let keys = run.shownRecent.changedKeys.keys
        let isLong = run.longestLog >= run.firstEntry + UInt64(size.columns / 8)
        if run.look != nil {
            guard keys.isEmpty else { return shortKeysWidth }
            return isLong ? 0 : titleWidth
        }
        if hasLessonText, keys.isEmpty, isLong { return titleWidth }
        let hasShortKeys = keys.count <= 2 && keys.allSatisfy { $0.count == 1 }
        return hasShortKeys && (hasLessonText || activity.isTask) ? shortKeysWidth : .max
    }

    /// The height of the whole headline, which is shown above the enlarged history.
    private var wholeHeadlineRows: Int {
        guard display.hasSentence, !hidesWords, let text = headline.versions.first?.whole else { return 0 }
        return Glyph.wrapped(text, columns: size.columns - 2).count
    }
}
