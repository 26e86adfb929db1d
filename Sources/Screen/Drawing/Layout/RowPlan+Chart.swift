// The heights of the parts while the screen has the chart of the pane Clients.

extension RowPlan {
    /// Returns the height of Clients with its lanes, and with so many rows above the time axis.
    func chartRows(_ plotRows: Int) -> Int { max(1, frameRows) + plotRows + (form == .lanes ? 0 : tableRows) }

    var chartRowsWithoutLanes: Int { chartRows(ChartPlace.heights.least) - (form == .lanes ? 0 : needs.nodes) }

    mutating func growPanesWithChart() {
        let heights = ChartPlace.heights
        grow(.clients, to: chartRowsWithoutLanes)
        if hasHistoryBelow { grow(.strip, to: 1 + keyRows) }
        if needs.prefersLogs { addLogs() }
        keepRingInPlace()
        grow(.text, to: min(needs.text.steadyRows, textRowsMax))
        if hasHistoryBelow { grow(.strip, to: RowPlan.historyRows - 1 + keyRows) }
        // The details are about events, and their table says most of what the lanes would.
        if hasHistoryBelow, needs.hasTable { grow(.strip, to: 2 * RowPlan.historyRows) }
        grow(.clients, to: chartRows(heights.good))
        if SizeClass(window) == .narrow, needs.headline == .needed { grow(.headline, to: 2) }
        if hasHistoryBelow { grow(.strip, to: RowPlan.historyRows + keyRows) }
        growRing { $0.good }
        grow(.clients, to: chartRows(heights.roomy))
        if needs.headline != .hidden, mayMoveRing { grow(.headline, to: 1) }
        growConsole()
        if hasHistoryBelow { grow(.strip, to: RowPlan.historyRows + 1 + keyRows) }
        addLogs()
        grow(.clients, to: chartRows(heights.most))
        growRing { $0.most }
        grow(partForRest, to: allRows)
    }

    private mutating func addLogs() {
        let isMissing = self[.logs] == 0 && form != .joinedRows
        if isMissing, spare >= logsRows { self[.logs] = logsRows }
    }
}
