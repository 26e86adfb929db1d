import Canvas
import ClusterControl
import DashboardState
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent
import TextColumns

/// A list of lines about one subject. Each drawing computes them again, from the moment on the screen.
package enum Page: Hashable, Sendable {
    case node(NodeID)
    /// All messages in flight.
    case messages
    /// A message, field by field. `sentAt` is its event's timeline index; `nil` if the event is no longer kept.
    case message(UInt64, sentAt: Int?)
    /// The entries of all logs, and the nodes that have them.
    case entries
    /// The keys of the store that a client listed last.
    case keys
    /// A key and its value on each node, whole.
    case key(Bytes)
    /// The options of the protocol.
    case options
    /// The rules of the protocol, and the last use of each.
    case rules
    /// The audience's web page: its address, and what the audience may do.
    case audience
    /// The summary of this lecture's lessons.
    case summary
    /// The timeline indices of an event and of its causes, the latest first.
    case why([Int])
    /// The same for a line of the history, in the history's words.
    case reasons(History.Line, [Int])

    package struct Line: Sendable {
        package var pieces: StyledText
        /// The effect of Enter; `nil` if Enter does nothing.
        package var link: Link?
        package var isHeading: Bool = false
        /// The text below the page while the line is chosen. A line that has one is cut instead of wrapped.
        package var detail: String?

        init(_ text: String, _ style: Style = .plain, link: Link? = nil) {
            pieces = [(text, style)]
            self.link = link
        }

        init(_ pieces: StyledText, link: Link? = nil) {
            self.pieces = pieces
            self.link = link
        }

        /// The line without styles and trailing blanks.
        package var text: String { pieces.map { $0.text }.joined().withoutTrailingSpaces }

        static func heading(_ text: String) -> Line {
            var line = Line(text, .faint)
            line.isHeading = true
            return line
        }

        /// Returns a line with a name and its value.
        static func fact(_ name: String, _ value: String, _ style: Style = .plain, link: Link? = nil) -> Line {
            Line([(name.padded(to: 18, gap: 1), .faint), (value, style)], link: link)
        }
    }

    /// The effect of Enter on a line.
    package enum Link: Hashable, Sendable {
        case open(Page)
        /// Open the page of the message with this number.
        case inspect(UInt64)
        /// Explain the event at this timeline index.
        case explain(Int)
        /// Show the checks to which the event at this timeline index belongs.
        case showChecks(Int)
        /// Show the moment after the event at this timeline index.
        case showMoment(Int)
        case perform(Command)
        /// Open the prompt with this unfinished line.
        case type(String)
        case audience(AudienceOrder)
        case lesson(String)
    }

    package func lines(at moment: Moment, columns: Int) -> [Line] {
        switch self {
        case .node(let node): NodePage(moment: moment).lines(of: node)
        case .messages: MessagePages(moment: moment).list
        case .message(let number, let index):
            MessagePages(moment: moment).lines(of: number, sentAt: index, columns: columns)
        case .entries: EntriesPage(moment: moment).lines
        case .keys: KeysPage(moment: moment).lines
        case .key(let key): ValuePage(moment: moment, key: key, columns: columns).lines
        case .options:
            (moment.run.limits[.options].map { [Line($0, .faint)] } ?? []) + OptionsPage(moment: moment).lines
        case .rules: RulesPage(moment: moment).lines(columns: columns)
        case .audience: AudiencePage(moment: moment).lines(columns: columns)
        case .summary: SummaryPage(moment).lines(columns: columns)
        case .why(let indices): WhyPage(moment).lines(of: indices, columns: columns)
        case .reasons(let line, let indices): WhyPage(moment).lines(of: indices, columns: columns, explaining: line)
        }
    }

    /// Returns the picture above the lines; `nil` if the page has none.
    package func header(at moment: Moment) -> Canvas? {
        guard case .node(let node) = self, moment.sizeClass >= .standard, let view = moment.viewpoint(of: node) else {
            return nil
        }
        return ViewpointPainter(view, sizeClass: moment.sizeClass, isASCII: moment.symbols.isASCII)
            .paintTileAndLog(columns: moment.size.columns)
    }

    package func title(at moment: Moment) -> String {
        switch self {
        case .node(let node): "The state of \(node)"
        case .messages: "Messages in flight"
        case .message(let number, let index): MessagePages(moment: moment).title(of: number, sentAt: index)
        case .entries: "Entries"
        case .keys: "Keys"
        case .key: "Key and value"
        case .options: "Options"
        case .rules: "Rules"
        case .audience: "Audience"
        case .summary: "The end of the lecture"
        case .why, .reasons: "Why"
        }
    }

    /// The effect of Enter on a line of the page; `nil` if it has none.
    package var effectOfEnter: String? {
        switch self {
        case .node, .key: "open"
        case .messages: "fields"
        case .message: "open"
        case .keys: "read its value"
        case .options: "change"
        case .rules: "last use"
        case .why, .reasons: "go to that moment"
        case .summary: "do it"
        case .entries, .audience: nil
        }
    }
}
