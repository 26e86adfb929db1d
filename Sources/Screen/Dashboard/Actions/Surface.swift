import Canvas
import ClusterControl
import DashboardState
import Drawing
import ScreenContent
import Script

/// A place that offers actions. Each action has its own labels, and this file has their order.
package enum Surface: Hashable, Sendable, CaseIterable {
    /// The last row of the terminal, which shows as many as fit; and its right end, which is always shown.
    case bar, barEnd
    /// The row above it: before the keys that the last row has no room for; and after a node was selected.
    case upperBar, nodeBar
    /// The frame of the view, or of the pane that has the focus.
    case frame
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
        let scope = KeyScope.at(moment)
        return ids(at: moment).compactMap { scope.button(for: $0, on: self, at: moment) }
    }

    /// False for a browser's buttons, which don't press a key.
    var namesKeys: Bool { [.bar, .barEnd, .upperBar, .nodeBar, .frame, .help].contains(self) }

    /// Returns the IDs of the actions in their order.
    func ids(at moment: Moment) -> [ActionID] {
        guard moment.run.activity.acceptsInput else { return self == .barEnd || self == .lesson ? [.quit] : [] }
        return switch self {
        // The labels of what-ifs would change with each kill and each election.
        case .bar where moment.run.isPlaying: [.freeze, .slower, .faster, .again, moment.lens == nil ? .leave : .now]
        case .bar where moment.lens != nil: Surface.viewBar
        case .bar where moment.activity.isTask:
            // "Hurry" comes and goes with each move, and must not shift the keys of moves.
            moment.activity.task?.isOver == true
                ? [.next] + Surface.taskMoves + Surface.taskRest : Surface.taskMoves + [.next] + Surface.taskRest
        case .bar where moment.hasKeySlots: Surface.slots(at: moment)
        case .bar where moment.isPast: Surface.pastBar(at: moment)
        case .bar: Surface.usualBar(at: moment)
        // A view and the pane Clients have their own action for q, which takes the place of these.
        case .barEnd: [.help, .endLesson, .quit]
        case .frame: moment.showsFrameKeys ? KeyScope.at(moment).frame : []
        case .upperBar: [.nextNode]
        case .nodeBar: [.kill, .pause, .isolate, .elect, .writeHere, .readHere, .cut, .inspect]
        case .statusLine: [.now, .next, .freeze]
        case .help: Surface.helpKeys(at: moment).needed + Surface.helpKeys(at: moment).optional
        case .browser:
            [
                .write, .read, .traffic, .console, .killLeader, .reviveAll, .partition, .heal, .oldCluster,
                .continueLesson,
            ]
        case .futures: [.futures, .nextEntry, .showMe, .showCommit, .editLogs, .showHistory]
        case .task: Surface.taskButtons(for: moment.activity.task)
        case .lesson: [.quit, .endLesson, .back, .repeatStep, .questions, .lessons, .next]
        case .clock: [.freeze, .slower, .faster, .earlier, .later, .now, .again]
        case .views: [.picture, .diagram, .nodeView, .checks, .futures, .details]
        case .nodeMenu:
            [.kill, .pause, .isolate, .elect, .writeHere, .readHere, .wipe, .nodeView, .inspect]
        case .wallMenu: [.heal]
        }
    }

    /// Returns the action in each slot of the key bar in free use.
    private static func slots(at moment: Moment) -> [ActionID] {
        let hasRevival = moment.nodeToRevive != nil
        let nodeKeys: [ActionID] =
            moment.sizeClass >= .wide
            ? [.write, .killLeader, hasRevival ? .revive : .kill]
            : [hasRevival ? .revive : .write, .killLeader]
        let hasChaos = moment.run.faultControl.hasChaos
        var load: ActionID = hasChaos && !moment.run.hasTraffic ? .chaos : .traffic
        if moment.isFrozen, !moment.run.hasTraffic, moment.run.limits[.messages] == nil { load = .message }
        let rest: [ActionID] = [.freeze, .again, .earlier, .explain, .lessons, load == .chaos ? .traffic : .chaos]
        return [.console] + nodeKeys + [moment.hasCutLink ? .heal : .partition, load] + rest
    }

    /// The keys of lessons, scripts, replays and the past.
    private static func usualBar(at moment: Moment) -> [ActionID] {
        let ofTypedLogs: [ActionID] = moment.activeLesson?.typed == nil ? [] : [.futures, .showHistory]
        return [.repeatStep, .answer, .makeMove, .next, .back, .revive] + ofTypedLogs + [
            .console, .write, .kill, .partition, .heal, .traffic, .cut, .lessons, .mode, .freeze, .earlier, .later,
            .first, moment.isPast ? .leave : .now, .again, .earlierSentence, .chaos, .picture, .diagram, .slower,
            .faster, .resize, .nodeView, .checks, .reset, .filter, .undo, .command,
        ]
    }

    private static func pastBar(at moment: Moment) -> [ActionID] {
        let ofLesson: [ActionID] = moment.isStaged ? [.answer, .makeMove, .next, .back] : []
        let ofWhatIf: [ActionID] = [.killLeader, .kill, .earlier, .later, .message, .earlierSentence]
        let first = ofLesson + [.freeze] + (moment.isOpenPast ? ofWhatIf : [])
        return first + usualBar(at: moment).filter { !first.contains($0) }
    }

    private static let taskMoves: [ActionID] = [
        .hint, .undo, .elect, .write, .kill, .revive, .readHere, .wipe, .partition, .heal, .isolate, .freeze,
    ]
    private static let taskRest: [ActionID] = [.writeHere, .explain, .console, .lessons, .earlier, .later, .leave]

    private static func taskButtons(for task: TaskState?) -> [ActionID] {
        if task?.isOver == true { return [.undo, .next] }
        if task?.showing != nil { return task?.canHurry == true ? [.undo, .next] : [.undo] }
        return [.elect, .kill, .write, .readHere, .partition, .heal, .freeze, .undo, .hint]
    }

    /// None of these labels reveals a fault, which a node's own view must hide.
    private static let viewBar: [ActionID] = [
        .repeatStep, .answer, .makeMove, .next, .back, .showHistory, .earlier, .later, .freeze, .diagram, .nodeView,
        .checks, .futures, .now, .write, .again, .console, .slower, .faster,
    ]

    /// The keys that a lecture needs. The README teaches the same ones.
    private static let lectureKeys: [ActionID] = [
        .write, .traffic, .console, .nextNode, .kill, .killLeader, .partition, .heal, .mode, .freeze,
        .again, .earlier, .explain, .lessons,
    ]
    /// The keys that answer a student's question.
    static let raisedHand: [ActionID] = [.diagram, .checks, .futures, .questions, .message, .inspect]

    private static let notInLessons: [ActionID] = [.traffic, .chaos, .mode, .resize, .freeze, .slower, .earlier]

    /// Returns the keys that the help's first page always has, and those that it has if there is room.
    static func helpKeys(at moment: Moment) -> (needed: [ActionID], optional: [ActionID]) {
        var ids: [ActionID] = !moment.activity.isScript ? [] : [.next, .back, .repeatStep]
        var ifRoom: [ActionID] = []
        if moment.isPast {
            if moment.controlsPast { ids += [.freeze, .slower] }
            ids += [.again, .now, .earlier, .later, .earlierSentence, .first]
            if moment.isOpenPast { ids += [.killLeader, .message] }
        } else if moment.activity.isTask {
            ids += [
                .hint, .nextNode, .elect, .write, .writeHere, .readHere, .console, .kill, .partition, .heal, .freeze,
                .undo, .reset,
            ]
            ifRoom = [.solution]
        } else if moment.activity.isTrace {
            ids += [.freeze, .again, .later, .earlier, .now, .reset]
        } else {
            let isLesson = moment.activity.isScript
            ids += (lectureKeys + [.cut, .isolate, .resize, .slower, .nextPane]).filter {
                !isLesson || !notInLessons.contains($0)
            }
            if !isLesson { ids += raisedHand.filter { $0 != .inspect } }
            // The key bar offers this key when it matters: with two leaders, and after a node was selected.
            ifRoom = [.writeHere] + (isLesson ? [] : [.chaos, .readHere])
        }
        let others = [.explain, .lessons] + raisedHand + [.history, .nodeView, .picture]
        return (ids + [.endLesson, .quit], others.filter { !ids.contains($0) } + ifRoom)
    }
}

extension Moment {
    /// False in the console, where the keys are text, and on the usual screen, whose keys are in the key bar.
    fileprivate var showsFrameKeys: Bool {
        guard !hasConsole else { return false }
        guard lens == nil else { return !display.hasButtons }
        return run.viewport.focus != .cluster || run.viewport.isOnMessages || layout.enlarged != nil
    }
}
