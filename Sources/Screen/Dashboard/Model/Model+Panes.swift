import Moment
import Painter
import Picture
import Views

// Scrolling the panes, and opening what they show.

extension Moment {
    /// False while Page Up and Page Down are the keys of a presenter's clicker.
    var scrollsByPages: Bool {
        guard !activity.isScript else { return isInClients && presentation?.isSilent == true }
        return plan.origin == nil || run.viewport.focus != .cluster
    }

    /// True while the store is enlarged.
    var listsKeys: Bool { lens == nil && layout.enlarged == .store }

    /// The calls in the enlarged pane Clients; `nil` unless the screen shows them.
    var callList: CallList? { isInClients ? BodyView(self).picture.clients?.calls : nil }
}

extension Model {
    /// Scrolls a pane by entries, keys or lines. A negative step leads to older entries and lines.
    mutating func scroll(_ pane: Pane, by step: Int) {
        run.viewport.show(nil)
        run.viewport.focus = pane == .cluster ? .history : pane
        switch pane {
        case .logs: run.scrollLogs(by: step)
        case .store:
            // Only the enlarged pane has all keys.
            guard let list = BodyView(moment).picture.keyList else { return run.viewport.enlarge(.store) }
            run.viewport.keyList = list.position(after: step)
        case .cluster, .history: scrollHistory(by: step)
        case .clients:
            let last = (moment.callList?.count ?? 0) - 1
            run.viewport.chosenCall = max(0, min(run.viewport.chosenCall + step, last))
        }
    }

    mutating func scrollPage(by step: Int) {
        let pane = run.viewport.focus
        guard pane != .clients else { return zoomChart(by: step) }
        scroll(pane, by: step * (BodyView(moment).picture.pageLength(of: pane) ?? 10))
    }

    private mutating func scrollHistory(by step: Int) {
        if moment.showsEvents { return run.viewport.scrollEvents(by: -step, count: run.shownLines.count) }
        guard let chosen = moment.chosenLine else { return }
        let history = moment.history
        let all = history.allLines
        let line = all[max(0, min(chosen + step, all.count - 1))]
        run.viewport.chosenLine = line == history.lines.last ? nil : line
    }

    /// Opens what the pane with the focus shows.
    mutating func inspect() {
        switch run.viewport.focus {
        case .cluster where run.viewport.isOnMessages: overlays.open(.messages)
        case .cluster, .store:
            let key = moment.listsKeys ? BodyView(moment).picture.keyList?.chosenKey : nil
            overlays.open(key.map { .key($0) } ?? .node(run.viewport.selected))
        case .logs: overlays.open(.entries)
        case .clients:
            guard let calls = moment.callList else { return run.viewport.enlarge(.clients) }
            guard let index = calls.chosenEvent else { return say("there is no call to explain: = writes a value") }
            guard run.chronicle.timeline.indices.contains(index) else { return say("the cause is no longer kept") }
            overlays.open(.why(WhyPage(moment).causes(of: index)))
        case .history where moment.showsEvents: explain()
        case .history: if let line = moment.chosenHistoryLine { showLine(at: line.index) }
        }
    }
}
