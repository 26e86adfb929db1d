import Canvas
import ClusterControl
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// The dashboard's state, as a value. ``update(_:)`` changes it, and ``view()`` draws it.
package struct Model: Sendable {
    /// The terminal's size.
    package internal(set) var size: Size
    /// Whether to draw with ASCII characters only.
    package let isASCII: Bool
    package var display: DisplaySettings
    /// Whether a recorded trace is replayed. Commands can't change its nodes, only the clock.
    package let isReplay: Bool
    /// The capabilities that the cluster lacks, each with the reason.
    var limits: [Capability: String]
    /// The clock rate of the ordinary nodes while phones replace them; `nil` without phones.
    var speedWithoutPhones: Double?
    /// Encodes a message of this program's own nodes, to show its bytes; `nil` to show none.
    let frameBytes: FrameBytes?
    /// Everything that is derived from the cluster's events.
    package internal(set) var chronicle = Chronicle()
    /// The number of the audit's findings that were already reported to the user.
    var reportedFindings = 0
    /// The first and the latest reads that have returned old values, each with the number of its answer's event.
    var staleReads: [(call: UInt64, sequence: UInt64)] = []
    /// The timeline index of the first skip of a rule, until the user has opened the checks.
    var unseenSkip: Int?
    /// The earlier moment that the screen shows; `nil` while it shows the present.
    var past: Past?
    /// The cluster's current time, also while the screen shows an earlier moment.
    var presentNow = Instant.zero
    /// The focus, the selected node and the scroll positions of the panes.
    var viewport = Viewport()
    /// The order of the cards at the last drawing, and their way there.
    var seats: [NodeID] = []
    var glide: Glide?
    /// The lesson on the screen; `nil` if there is none.
    package internal(set) var lecture: Lecture?
    /// The lesson that ended last. Page Down leads on from there.
    var ended: EndedLesson?
    /// The command to try as soon as the lesson has prepared its step.
    var whatIf: Command?
    /// The state of the audience's web page; `nil` while it is closed.
    var audience: AudienceStatus?
    var plan = LecturePlan()
    /// The timeline index at which the latest lesson ended. Earlier events belong to a cluster with the lesson's faults
    /// and settings.
    var lectureEnd = 0
    /// The page (see ``Page``) to reopen when the prompt closes.
    var pageBehind: Page?
    var mode = Mode.watching
    /// The lines that were typed at the prompt, also in earlier sessions, the latest last.
    var history: [String]
    /// The actions that the current ``update(_:)`` requests.
    var effects: [Effect] = []
    /// The message to the user, shown below the panes.
    package internal(set) var notice = Notice("")
    /// The key that is being carried out.
    var pressed = Key.escape
    /// The last key, if it takes effect only when it is pressed twice in a row; otherwise `nil`.
    var unconfirmed: Key?
    var keyboard = Keyboard()
    /// Whether a node was selected by the last key or click, so that its actions are offered.
    var showsNodeActions = false
    /// The letter that has chosen an action in the help. With a second letter, it becomes a search.
    var typedInActions = ""
    /// The number that a key has written last.
    var lastWritten: Int64 = 0
    var lastClick: Click?
    /// Why the cluster must keep its nodes, although it could be replaced; `nil` if it needn't.
    package var sizeLimit: String?
    /// The client command that was typed last, and the number of its call; `nil` once it has its result.
    var openCall: (call: UInt64, line: String)?
    /// The clock rate that the user chose, in seconds of cluster time per second of real time. It stays the same while
    /// the clock is frozen or a lesson slows it down.
    package internal(set) var speed: Double
    /// The clock rate to switch to when the first leader is elected.
    package var slowsTo: Double?
    /// False if the user has fixed the rate. Lessons have slow motion anyway.
    package var hasAutomaticPace: Bool = false
    var pace = Pace()

    /// - Parameter history: The lines that were typed in earlier sessions, the latest last.
    package init(
        size: Size, isASCII: Bool, history: [String] = [], speed: Double, slowsTo: Double? = nil,
        isReplay: Bool = false, limits: [Capability: String] = [:], display: DisplaySettings = DisplaySettings(),
        frameBytes: FrameBytes? = nil
    ) {
        self.frameBytes = frameBytes
        self.limits = limits
        self.size = size
        self.display = display
        self.isReplay = isReplay
        self.isASCII = isASCII
        self.history = history
        self.speed = speed
        self.slowsTo = slowsTo
    }

    /// The cluster's current state, and the audit of its events.
    package var auditedState: AuditedState { chronicle.auditedState }
    /// Whether the cluster can return to an earlier moment and continue differently from there.
    var canBranch: Bool { limits[.goingBack] == nil && !display.isWriting }

    /// The cluster's state at the moment on the screen.
    package var clusterState: ClusterState { past?.clusterState ?? auditedState.clusterState }
    /// The clients' calls and the availability at the moment on the screen.
    var shownService: Service { past?.service ?? chronicle.service }
    var shownRecent: RecentEvents { past?.recent ?? chronicle.recent }
    /// The cluster's current state.
    package var present: ClusterState { auditedState.clusterState }
    /// The cluster's time at the moment on the screen.
    var now: Instant { past?.clusterState.now ?? presentNow }
    /// The audit of Raft's safety properties and of the clients' results.
    package var audit: Audit { auditedState.audit }

    var symbols: Symbols { Symbols(isASCII: isASCII) }

    /// The panes, in the order in which Tab visits them.
    enum Pane: Int, CaseIterable, Sendable {
        case nodes
        case logs
        case store
        case events
        case cluster
    }

    /// An earlier moment that the screen shows.
    struct Past: Sendable {
        /// The timeline index of the last event that had happened by then.
        var index: Int
        var clusterState: ClusterState
        var service: Service
        var recent: RecentEvents
    }

    /// The view or line editor that receives the keys.
    enum Mode: Sendable {
        /// Keys are commands.
        case watching
        /// A command is typed at the prompt.
        case prompt(Prompt)
        /// The events' filter is typed.
        case filter(LineEditor)
        /// The first page of the help is open, with the index of the chosen action.
        case actions(Int?)
        /// The whole help is open, with its filter and its first visible row.
        case help(LineEditor, top: Int)
        /// `c` was pressed. A digit cuts or restores the selected node's link to the node with this number.
        case link
        /// A partition that cuts these nodes off is previewed.
        case partition(NodeSet)
        /// A new cluster is offered: of this size, or of any.
        case size(Int?)
        /// A page, which is a list about one subject, is open over the panes.
        case page(Page)
        /// The list of lessons is open, with the lesson at this index selected.
        case lessons(Int)
        /// The list of frequent questions is open, with its filter and the index of the chosen one among the matches.
        case questions(LineEditor, chosen: Int)
    }
}

/// A message to the user.
package struct Notice: Hashable, Sendable {
    package let text: String
    /// Whether something has failed.
    package let isTrouble: Bool

    package init(_ text: String, isTrouble: Bool = false) {
        self.text = text
        self.isTrouble = isTrouble
    }
}

/// The input of ``Model/update(_:)``.
package enum DashboardMessage: Sendable {
    /// A key that acts at once, such as that of a button.
    case key(Key)
    /// A key from a keyboard, with the real time in nanoseconds. It may wait for the next key, or for ``silence``.
    case typed(Key, at: Int64)
    case pointed(SceneInput)
    /// No key has come until ``Model/keyDeadline``.
    case silence
    /// New events, and the cluster's time.
    case events([Event], now: Instant)
    case resized(Size)
    /// A client command of the user has started. Its call has this number.
    case called(UInt64, line: String)
    /// An action failed for this reason.
    case refused(String)
    /// An action without an event succeeded, such as saving a file. The text describes it.
    case done(String)
    /// The cluster has returned to the moment on the screen, and continues from there.
    case branched
    /// Phones have replaced the nodes, or ordinary nodes the phones. The new cluster lacks these capabilities.
    case phones(Bool, limits: [Capability: String])
    /// A cluster of another size has replaced the nodes. It lacks these capabilities.
    case newCluster(limits: [Capability: String])
    /// The cluster begins again. Its events replace all earlier ones.
    case restarted
    /// The state of the audience's web page; `nil` if it is closed.
    case audience(AudienceStatus?)
    /// The lessons to present, in their order.
    case planned(LecturePlan)
    /// A script starts on a fresh cluster. Its steps before this one run first, without waiting for the presenter.
    case presenting(Script, name: String, step: Int)
    case progress(LectureProgress)
}

/// An action for the program to carry out, returned by ``Model/update(_:)``.
package enum Effect: Hashable, Sendable {
    case perform(Command)
    /// Save the commands so far to this file, as a script.
    case save(String)
    /// Start the lesson with this name on a fresh cluster, at this step. A step beyond the last means the last.
    case lesson(String, step: Int)
    /// Continue the lesson that waits for the presenter.
    case turnPage
    /// Play the rest of the lesson's step at full speed.
    case hurry
    /// Replace the cluster by a new one of this size.
    case newCluster(Int)
    /// Replace the nodes by phones, and open their seats.
    case openSeats
    /// Let another phone take this node's seat.
    case freeSeat(NodeID)
    /// Make this choice of the open question the audience's.
    case choose(Int)
    case endLesson
    /// Undo all faults except stopped nodes, end the load, and restore the settings that the cluster was started with.
    case restore
    /// Return to the moment after the event with this sequence number, undo the lesson's faults if `restoring`, and
    /// carry out a command there.
    case branch(after: UInt64, restoring: Bool, then: Command)
    case quit
    case screen(ScreenEffect)
}

/// An action for the screen to carry out. It doesn't concern the cluster.
package enum ScreenEffect: Hashable, Sendable {
    /// Add a typed line to the history file.
    case remember(String)
    /// Save the screen to this file.
    case screenshot(String)
    /// Save the summary of the lecture to this file, as a web page.
    case summary(String)
    /// Copy a text to the terminal's clipboard.
    case copy(String)
    /// Start to record the screen to this file; `nil` stops the recording.
    case record(String?)
    case audience(AudienceOrder)
    case redraw
}
