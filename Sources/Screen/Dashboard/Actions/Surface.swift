import Canvas
import ClusterControl
import Moment
import Painter
import Script
import Views

/// A place that offers actions. Each action has its own labels, and this file has their order.
package enum Surface: Hashable, Sendable, CaseIterable {
    /// The last row of the terminal, which shows as many as fit; and its right end, which is always shown.
    case bar, barEnd
    /// The row above it: before the keys that the last row has no room for; and after a node was selected.
    case upperBar, nodeBar
    /// The end of the first line.
    case statusLine
    /// The first page of the help.
    case help
    /// A browser's main row of buttons: in free play or for an overlay, in a task, and in a lesson.
    case browser, task, lesson
    /// A browser's buttons for the view of the futures, in a row above those.
    case futures
    /// A browser's buttons beside the ruler, and those that switch the view.
    case clock, views
    /// A browser's menus for a node, and for the wall of a partition.
    case nodeMenu, wallMenu

    package func buttons(at moment: Moment) -> [Button] {
        ids(at: moment).compactMap { Action.byID[$0]?.button(on: self, at: moment) }
    }

    /// Returns the IDs of the actions in their order.
    func ids(at moment: Moment) -> [String] {
        guard moment.run.activity.acceptsInput else { return self == .barEnd || self == .lesson ? ["quit"] : [] }
        return switch self {
        case .bar where moment.lens == .futures:
            ["next"] + Surface.futuresBar + ["picture"]
        case .bar where moment.activity.isTask && moment.lens == nil:
            // "Hurry" comes and goes with each move, and must not shift the keys of moves.
            moment.activity.task?.isOver == true
                ? ["next"] + Surface.taskMoves + Surface.taskRest : Surface.taskMoves + ["next"] + Surface.taskRest
        case .bar where moment.hasKeySlots: Surface.slots(at: moment)
        case .bar where moment.lens == nil && moment.isOpenPast:
            Surface.pastBar + Surface.usualBar.filter { !Surface.pastBar.contains($0) }
        case .bar where moment.lens == nil: Surface.usualBar
        case .bar: Surface.lensBar
        case .barEnd: ["help", "close-clients", "end-lesson", "quit"]
        case .upperBar: ["next-node"]
        case .nodeBar: ["kill", "pause", "isolate", "elect", "write-here", "read-here", "cut", "inspect"]
        case .statusLine: ["now", "next", "freeze"]
        case .help: Surface.helpKeys(at: moment).needed + Surface.helpKeys(at: moment).optional
        case .browser:
            [
                "write", "read", "traffic", "console", "kill-leader", "revive-all", "partition", "heal", "old-cluster",
                "continue-lesson",
            ]
        case .futures: ["futures"] + Surface.futuresBar
        case .task: Surface.taskButtons(for: moment.activity.task)
        case .lesson: ["quit", "end-lesson", "back", "questions", "lessons", "next"]
        case .clock: ["freeze", "slower", "faster", "earlier", "later", "now"]
        case .views: ["picture", "diagram", "node-view", "checks", "futures", "details"]
        case .nodeMenu:
            ["kill", "pause", "isolate", "elect", "write-here", "read-here", "wipe", "node-view", "inspect"]
        case .wallMenu: ["heal"]
        }
    }

    /// Returns the action in each slot of the key bar in free use.
    private static func slots(at moment: Moment) -> [String] {
        let hasRevival = moment.nodeToRevive != nil
        let nodeKeys =
            moment.sizeClass >= .wide
            ? ["write", "kill-leader", hasRevival ? "revive" : "kill"]
            : [hasRevival ? "revive" : "write", "kill-leader"]
        let hasChaos = moment.run.faultControl.hasChaos
        var load = hasChaos && !moment.run.hasTraffic ? "chaos" : "traffic"
        if moment.isFrozen, !moment.run.hasTraffic, moment.run.limits[.messages] == nil { load = "message" }
        let rest = ["freeze", "earlier", "explain", "lessons", load == "chaos" ? "traffic" : "chaos"]
        return ["console"] + nodeKeys + [moment.hasCutLink ? "heal" : "partition", load] + rest
    }

    /// The keys of lessons, scripts, replays and the past.
    private static let usualBar = [
        "answer", "next", "back", "revive", "futures", "show-history", "console", "write", "kill", "partition", "heal",
        "traffic", "cut", "lessons", "mode", "freeze", "earlier", "later", "first", "now", "earlier-sentence", "chaos",
        "picture", "diagram", "slower", "faster", "resize", "node-view", "checks", "reset", "filter", "undo", "command",
    ]

    private static let pastBar = ["kill-leader", "kill", "earlier", "later", "message", "earlier-sentence"]
    private static let taskMoves = [
        "hint", "undo", "elect", "write", "kill", "revive", "read-here", "wipe", "partition", "heal", "isolate",
        "freeze",
    ]
    private static let taskRest = ["write-here", "explain", "console", "lessons", "earlier", "later", "now"]

    private static func taskButtons(for task: TaskState?) -> [String] {
        if task?.isOver == true { return ["undo", "next"] }
        if task?.showing != nil { return task?.canHurry == true ? ["undo", "next"] : ["undo"] }
        return ["elect", "kill", "write", "read-here", "partition", "heal", "freeze", "undo", "hint"]
    }

    private static let futuresBar = ["next-entry", "show-me", "show-commit", "edit-logs", "show-history"]

    /// None of these labels reveals a fault, which a node's own view must hide.
    private static let lensBar = [
        "next", "picture", "earlier", "later", "now", "diagram", "node-view", "checks", "freeze", "write", "console",
        "slower", "faster",
    ]

    /// The keys that a lecture needs. The README teaches the same ones.
    private static let lectureKeys = [
        "write", "traffic", "console", "next-node", "kill", "kill-leader", "partition", "heal", "mode", "freeze",
        "earlier", "explain", "lessons",
    ]
    private static let notInLessons = ["traffic", "chaos", "mode", "resize", "freeze", "slower", "earlier"]

    /// Returns the keys that the help's first page always has, and those that it has if there is room.
    static func helpKeys(at moment: Moment) -> (needed: [String], optional: [String]) {
        var ids = !moment.activity.isScript ? [] : ["next", "back", "repeat"]
        var ifRoom: [String] = []
        if moment.isPast {
            ids += ["now", "earlier", "later", "earlier-sentence", "first"]
            if moment.isOpenPast { ids += ["kill-leader", "message"] }
        } else if moment.activity.isTask {
            ids += [
                "hint", "next-node", "elect", "write", "write-here", "read-here", "console", "kill", "partition",
                "heal", "freeze",
                "undo", "reset",
            ]
            ifRoom = ["solution"]
        } else if moment.activity.isTrace {
            ids += ["freeze", "later", "earlier", "now", "reset"]
        } else {
            let isLesson = moment.activity.isScript
            ids += (lectureKeys + ["cut", "isolate", "resize", "slower", "next-pane"]).filter {
                !isLesson || !notInLessons.contains($0)
            }
            if moment.isFrozen, !moment.isStaged { ids.append("message") }
            // The key bar offers this key when it matters: with two leaders, and after a node was selected.
            ifRoom = ["write-here"] + (isLesson ? [] : ["chaos", "read-here"])
        }
        let others = [
            "explain", "lessons", "futures", "questions", "diagram", "history", "node-view", "checks", "picture",
        ]
        return (ids + ["end-lesson", "quit"], others.filter { !ids.contains($0) } + ifRoom)
    }
}

extension Action {
    /// The table of all actions outside overlays, in the order of the help and the manual.
    static let groups: [(title: String, actions: [Action])] = [
        ("Nodes", nodes), ("Links", links), ("Writes", writes), ("Clients", clients), ("Time", time), ("Why", lenses),
        ("Futures", futures),
        ("Pages", pages),
        ("Lessons", lessons), ("Screen", screen), ("Session", session),
    ]
    static let all: [Action] = groups.flatMap { $0.actions }
    static let byID: [String: Action] = all.reduce(into: [:]) { $0[$1.id] = $1 }

    static func bound(to key: Key, at moment: Moment) -> Action? {
        all.first { $0.keys.contains(key) && $0.exists(moment) }
    }
}
