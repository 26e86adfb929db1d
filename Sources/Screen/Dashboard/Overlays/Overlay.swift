import Canvas
import DashboardState
import Drawing
import Lessons
import RaftCore

/// Something that opens over the cluster and gets the input first: the prompt, a list, a choice or a page.
///
/// An overlay is immutable, so that the model stays a value: to change, it replaces itself on the stack. It is a class
/// because Embedded Swift has `any` only for classes.
protocol Overlay: AnyObject, Sendable {
    var traits: OverlayTraits { get }
    /// The overlay after a key that works everywhere, which it doesn't get itself.
    var afterGlobalKey: any Overlay { get }

    /// Returns the overlay's own actions. Their labels for `.bar`, `.barEnd` and `.browser` appear in this order.
    func actions(at moment: Moment) -> [Action]
    /// Handles pasted lines, or a key that none of these actions has. Returns false to ignore it.
    func handle(_ key: Key, in model: inout Model) -> Bool

    /// Draws the overlay on the whole screen's canvas.
    func draw(_ moment: Moment, on canvas: inout Canvas)
    /// Returns the question that the next key answers, for the row of the prompt.
    func question(at moment: Moment) -> String?
    /// Returns the selected line, for copying and for screen readers.
    func chosenLine(at moment: Moment) -> String?

    /// Returns the index of the line at a cell of the screen.
    func line(row: Int, column: Int, at moment: Moment) -> Int?
    func click(_ target: MouseTarget?, in model: inout Model)
    /// Handles a step of the wheel over a line: -1 for up, 1 for down.
    func scroll(by step: Int, in model: inout Model)
}

extension Overlay {
    var afterGlobalKey: any Overlay { self }
    func handle(_ key: Key, in model: inout Model) -> Bool { false }
    func draw(_ moment: Moment, on canvas: inout Canvas) {}
    func question(at moment: Moment) -> String? { nil }
    func chosenLine(at moment: Moment) -> String? { nil }
    func line(row: Int, column: Int, at moment: Moment) -> Int? { nil }
    func click(_ target: MouseTarget?, in model: inout Model) {}
    func scroll(by step: Int, in model: inout Model) {}
}

/// The facts about an overlay that the rest of the screen depends on.
struct OverlayTraits: Sendable {
    /// The share of the screen's body that an overlay draws over.
    enum Cover { case nothing, part, body }

    /// The ignored keys that fall through to the table of actions.
    enum Passage {
        /// None, because letters are text or answers.
        case nothing
        /// Those whose reach is `everywhere`; and those whose reach is `pages`, too.
        case globalKeys, pageKeys
        /// All, and the overlay closes.
        case allKeys
    }

    /// An overlay's form in a browser: the terminal's cells, or a list that the browser draws itself.
    enum BrowserForm {
        case cells
        case lessons(chosen: Int)
        case questions([FrequentQuestion], chosen: Int)
        case report(CourseReport, chosen: Int)
    }

    var covers: Cover = .nothing
    var passes: Passage = .nothing
    /// The line that is being typed, with the sign before it, and its purpose in words.
    var field: (sign: String, purpose: String, line: LineEditor)?
    /// By default, a browser shows cells if the overlay covers anything.
    var browserForm: BrowserForm?
    /// True if nodes are chosen in the picture, so that a lens must give way to it.
    var choosesNodes: Bool = false
    /// The nodes that the picture shows as cut off.
    var plannedSide: NodeSet?
    /// While a link is chosen: the number of the node at its other end, and the real time at which the choice ends.
    var linkChoice: (node: Int?, closesAt: Int64?)?
    /// The message that the picture highlights.
    var pick: MessagePick?
    var page: Page?
    var prompt: Prompt?
    var isConsole: Bool = false
}

extension Action {
    /// Returns the overlay's action with a label at the end of the key bar and in a browser.
    func closing(as text: String = "close") -> Action { label(.barEnd, .browser, text: text) }

    /// Returns a label for the key bar that describes several keys, and does nothing itself.
    static func legend(_ keys: String, _ text: String) -> Action {
        Action(.legend, shownAs: keys) { _ in }.label(.bar, text: text)
    }
}
