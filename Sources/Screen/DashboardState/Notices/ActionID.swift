/// The name of something that the user can do. A browser's script uses the raw values.
package enum ActionID: String, Sendable, CaseIterable {
    // Nodes
    case select, kill, revive, power, wipe, pause, elect, resize
    case killLeader = "kill-leader"
    case reviveAll = "revive-all"

    // Links
    case partition, cut, isolate, heal, message

    // Clients
    case write, read, traffic, chaos, clients
    case closeClients = "close-clients"
    case writeHere = "write-here"
    case readHere = "read-here"

    // Time
    case freeze, again, slower, faster, earlier, later, history, first, now
    case freezeInConsole = "freeze-in-console"
    case earlierSentence = "earlier-sentence"
    case laterSentence = "later-sentence"

    // Views
    case diagram, checks, futures
    case nodeView = "node-view"
    case nextEntry = "next-entry"
    case previousEntry = "previous-entry"
    case showMe = "show-me"
    case showCommit = "show-commit"
    case editLogs = "edit-logs"
    case showHistory = "show-history"

    // Pages
    case explain, inspect, rules, options, mode

    // Lessons
    case lessons, questions, next, back, hint, solution, answer, guess, audience, phones, vote
    case makeMove = "make-move"
    case offerLessons = "offer-lessons"
    case continueLesson = "continue-lesson"
    case repeatStep = "repeat-step"
    case endLesson = "end-lesson"

    // Screen
    case zoom, filter, leave, picture, details, sentence, theme, copy, mouse, redraw
    case nextPane = "next-pane"
    case previousPane = "previous-pane"
    case enlargeLogs = "enlarge-logs"
    case enlargeStore = "enlarge-store"
    case previousNode = "previous-node"
    case nextNode = "next-node"
    case copyPage = "copy-page"

    // Session
    case console, command, undo, reset, help, quit
    case oldCluster = "old-cluster"

    // In any pane, page or list
    case close, accept, up, down, left, right, top, bottom, search
    case pageUp = "page-up"
    case pageDown = "page-down"
    case nextSection = "next-section"

    // On a message
    case drop, deliver, duplicate
    case nextMessage = "next-message"
    case previousMessage = "previous-message"
    case cutLink = "cut-link"
    case holdLink = "hold-link"

    // In one overlay
    case watchRule = "watch-rule"
    case switchRule = "switch-rule"
    case audienceUse = "audience-use"
    case audienceText = "audience-text"
    case audienceClose = "audience-close"
    case discardLine = "discard-line"
    case goOn = "go-on"

    // The items of an overlay. They share an ID, and differ in their argument.
    case link, move, size, suggestion, complete, legend
}

extension ActionID {
    /// The names of the action's keys, such as `x` or `Page Down`; `r r` for a key that is always pressed twice.
    package var keys: [String] {
        switch self {
        case .kill: ["x"]
        case .killLeader: ["X"]
        case .power: ["P"]
        case .wipe: ["w"]
        case .pause: ["z"]
        case .elect: ["t"]
        case .resize: ["#"]
        case .partition: ["|"]
        case .cut: ["c"]
        case .isolate: ["i"]
        case .heal: ["H"]
        case .message: ["*"]
        case .write: ["="]
        case .writeHere: ["@"]
        case .readHere: ["<"]
        case .traffic: ["&"]
        case .chaos: ["%"]
        case .clients: ["a"]
        case .freeze: ["Space", "."]
        case .freezeInConsole: ["Ctrl-S"]
        case .again: ["R"]
        case .slower: ["["]
        case .faster: ["]"]
        case .earlier: ["Left"]
        case .later: ["Right"]
        case .earlierSentence: ["Shift-Left", "("]
        case .laterSentence: ["Shift-Right", ")"]
        case .history: ["L"]
        case .first: ["Home"]
        case .now: ["End"]
        case .diagram: ["D"]
        case .nodeView: ["V"]
        case .checks: ["C"]
        case .futures: ["O"]
        case .nextEntry: ["Tab"]
        case .previousEntry: ["Shift-Tab"]
        case .showMe: ["Enter"]
        case .showCommit: ["+"]
        case .editLogs: ["E"]
        case .showHistory: ["B"]
        case .explain: ["e"]
        case .inspect: ["Enter"]
        case .rules: ["!"]
        case .options: ["o"]
        case .mode: ["M"]
        case .lessons: ["s"]
        case .questions: ["F"]
        case .next: ["Page Down", "n"]
        case .back: ["Page Up", "p"]
        case .hint: ["h"]
        case .solution: ["G"]
        case .audience: ["A"]
        case .phones: ["N N"]
        case .vote: ["v"]
        case .repeatStep: ["r r"]
        case .endLesson: ["q q"]
        case .nextPane: ["Tab"]
        case .previousPane: ["Shift-Tab"]
        case .zoom: ["+"]
        case .previousNode: ["Up"]
        case .nextNode: ["Down"]
        case .filter: ["/"]
        case .leave: ["Esc"]
        case .picture: ["b"]
        case .sentence: ["S"]
        case .theme: ["T"]
        case .copy: ["y"]
        case .copyPage: ["Y"]
        case .mouse: ["m"]
        case .redraw: ["Ctrl-L"]
        case .console: [">"]
        case .command: [":"]
        case .undo: ["u"]
        case .reset: ["r r"]
        case .help: ["?"]
        case .quit, .closeClients: ["q"]
        case .close: ["Esc"]
        case .accept: ["Enter"]
        case .up: ["Up"]
        case .down: ["Down"]
        case .left: ["Left"]
        case .right: ["Right"]
        case .top: ["Home"]
        case .bottom: ["End"]
        case .pageUp: ["Page Up"]
        case .pageDown: ["Page Down"]
        case .search: ["/"]
        case .nextSection: ["Tab"]
        case .nextMessage: ["*", "Tab", "Down"]
        case .previousMessage: ["Shift-Tab", "Up"]
        case .drop: ["x"]
        case .deliver: ["d"]
        case .duplicate: ["D"]
        case .cutLink: ["c"]
        case .holdLink: ["h"]
        case .watchRule: ["w"]
        case .switchRule: ["x"]
        case .audienceUse: ["u"]
        case .audienceText: ["f"]
        case .audienceClose: ["x"]
        case .discardLine: ["Ctrl-C"]
        case .goOn: ["Space"]
        case .select, .revive, .reviveAll, .read, .answer, .guess, .makeMove, .continueLesson, .offerLessons,
            .enlargeLogs, .enlargeStore, .details, .oldCluster, .link, .move, .size, .suggestion, .complete, .legend:
            []
        }
    }

    /// The key as the screen names it; empty if there is none.
    package var key: String { ActionID.name(among: keys) ?? "" }

    /// Returns the key that stands for all keys of an action. Many laptops have no Page Down.
    package static func name(among keys: [String]) -> String? { keys.first { !$0.hasPrefix("Page ") } ?? keys.first }
}
