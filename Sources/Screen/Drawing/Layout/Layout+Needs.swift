import ScreenContent

extension Layout {
    /// The things that ask for room on the screen.
    package struct Needs {
        package let nodes: Int
        package var content: Content = .panes
        /// The number of walls between the groups of a partition.
        package var walls: Int = 0
        package var text: Text = Text()
        package var headline: Urgency = .needed
        /// The height of the headline above an enlarged pane, if it must be shown whole.
        package var wholeHeadlineRows: Int = 0
        package var hasHistory: Bool = true

        package var hasTable: Bool = false
        package var hasClients: Bool = false
        /// True if Logs comes before the chart's lanes and waiting times.
        package var prefersLogs: Bool = false
        /// True if Logs needs only one row, which says that all logs are empty.
        package var hasEmptyLogs: Bool = false
        package var hasCounter: Bool = false
        package var hasConsole: Bool = false
        package var hasSecondKeyRow: Bool = false
        /// The width beyond which a store without a frame would take room from the logs in vain.
        package var storeWidthMax: Int = .max

        package init(nodes: Int) { self.nodes = nodes }
    }

    package enum Content: Hashable, Sendable {
        case panes
        case enlarged(Pane)
        case lens
    }

    package enum Urgency: Sendable { case hidden, ifRoom, needed }

    /// The lesson's text or the task's goals, with their title.
    package struct Text {
        /// The height of the step on the screen.
        package var rows: Int = 0
        /// The height of the lesson's longest step. The text keeps it if there is room, so that nothing below it moves.
        package var steadyRows: Int = 0
        package var leaves: Remainder = .someNodes

        package init() {}
    }

    /// The part of the picture that a long text must leave visible.
    package enum Remainder: Sendable { case nothing, someNodes, allNodes }
}
