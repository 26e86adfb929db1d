import Canvas
import ClusterControl
import DashboardState
import Futures
import RaftAudit
import RaftCore
import RaftEvents
import Script

/// The input of ``Model/update(_:)``.
package enum DashboardMessage: Sendable {
    /// A key that acts at once, whatever its timing.
    case key(Key)
    /// A button has triggered the action with this ID.
    case action(ActionID, argument: String = "")
    /// A key from a keyboard, with the real time in nanoseconds. It may wait for the next key, or for ``silence``.
    case typed(Key, at: Int64)
    case pointed(SceneInput)
    /// No key has come until ``Model/keyDeadline``.
    case silence
    /// New events, and the cluster's time.
    case events([Event], now: Instant)
    case resized(Size)
    /// A client command of the user has started. Its call has this number.
    case called(UInt64, by: Command)
    /// An action failed for this reason.
    case refused(CommandError)
    /// An action without an event succeeded, such as saving a file. The text describes it.
    case done(String)
    /// The replacement was carried out. Its successor has these traits, unless it is a task. The former cluster had
    /// these faults of the user.
    indirect case replaced(Replacement, ClusterTraits?, faults: Faults)
    case faultControl(FaultControl)
    /// The cluster has dropped its past up to the event with this number.
    case forgot(upTo: UInt64)
    /// The reason why the cluster can't continue from the earlier moment on the screen; `nil` if it can.
    case obstacle(PastObstacle?)
    /// The cluster continues an earlier run.
    indirect case resumed(Resumption)
    /// The nodes start with disks whose past is unknown.
    case foundDisks
    /// A task's script begins again. Its events replace all earlier ones.
    indirect case restarted(TaskState)
    /// A task continues with the moves of an earlier session.
    case foundMoves
    indirect case task(TaskState)
    /// Events of a task that aren't watched, and the cluster's time after them.
    case skipped([Event], now: Instant)
    /// The replay has skipped the rest of its trace.
    indirect case jumped(to: TraceEnd)
    /// The state of the audience's web page; `nil` if it is closed.
    case audience(AudienceStatus?)
    /// The lessons to present, in their order.
    indirect case planned(LecturePlan)
    /// A script starts on a fresh cluster. Its steps before the first shown one run without waiting for the presenter.
    indirect case presenting(Script, ActivityStart)
    indirect case progress(LessonProgress)
}

/// What a resumed cluster takes over from its earlier run, besides its disks and faults.
package struct Resumption: Sendable {
    package var console: ConsoleLog = ConsoleLog()
    /// The lesson that the run had left.
    package var ended: EndedLesson?
    package var hasOwnWrite: Bool = true
    package var hasChosenValue: Bool = true
    package var look: BoardLook?
    package var verdict: EarlierVerdict = .unknown

    package init() {}
}

/// A request for the program to carry out, returned by ``Model/update(_:)``.
package enum Effect: Equatable, Sendable {
    case perform(Command)
    /// Run steps of the frozen clock until one has changed the picture.
    case stepToChange
    /// Replace the cluster on the screen. The reply is ``DashboardMessage/replaced(_:_:faults:)``, or a refusal.
    indirect case replace(Replacement)
    /// Close the cluster with this number, which is set aside.
    case close(Int)
    /// Play a script on the cluster, which is new. With a pace, the script controls the clock.
    indirect case play(Script, ActivityStart, pace: Double?)
    /// Continue the lesson that waits for the presenter.
    case turnPage
    /// Play the rest of the lesson's step at full speed.
    case hurry
    /// Make this choice of the open question the audience's.
    case choose(Int)
    case endLesson
    /// Undo all faults except stopped nodes, end the load, and restore the settings that the cluster was started with.
    case restore
    /// Keep the moment after the event with this number in the cluster's past, and report its obstacle. The timeline
    /// begins at `first`.
    case holdMoment(UInt64, first: UInt64)
    case releaseMoment
    /// Return nodes, disks, links and options to this state. With `onlyRepairs`, no fault returns.
    case revert(Faults, onlyRepairs: Bool)
    case task(TaskOrder)
    case session(SessionEffect)

    package static let quit: Effect = .session(.quit)

    package static func screen(_ effect: ScreenEffect) -> Effect { .session(.screen(effect)) }

    var command: Command? { if case .perform(let command) = self { command } else { nil } }
    package var successor: Successor? {
        if case .replace(let replacement) = self { replacement.successor } else { nil }
    }
}

/// A student's request in a task.
package enum TaskOrder: Hashable, Sendable {
    /// The commands of one key. `thaw` lets a second pass, `undo` takes back a move, and `reset` all.
    case move([Command])
    /// Replace the script.
    case edit(String)
    /// Make one move of all those since the script had this text, because a key is held.
    case join(since: String)
    case hint
    /// Play an exercise's solution.
    case playSolution
    /// Finish the move that is playing.
    case hurry
    /// Play an exercise's moves again, with its rule on.
    case playWithRule
    /// Return to the state that had this ``TaskState/revision``.
    case revert(to: Int)
}

/// A request that a terminal and a browser carry out differently.
package enum SessionEffect: Hashable, Sendable {
    /// Save the commands so far to this file, as a script.
    case save(String)
    /// Let another phone take this node's seat.
    case freeSeat(NodeID)
    case jumpToEndOfTrace
    case quit
    case screen(ScreenEffect)
}

/// A request for the screen to carry out. It doesn't concern the cluster.
package enum ScreenEffect: Hashable, Sendable {
    /// Add a typed line to the history file.
    case remember(String)
    /// Store a line of the student's progress: the name of a finished item, or an answer to a test.
    case keepProgress(String)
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

/// A click or a tap in a browser's scene.
package enum SceneInput: Sendable {
    case node(NodeID)
    /// A button that carries out a command.
    case command(Command)
    /// A choice of the open question, counted from 1.
    case choice(Int)
    case lesson(String)
    /// An entry in the view of the futures, by its offset in a node's log.
    case entry(NodeID, offset: Int)
    /// The logs after an edit in that view.
    case logs(String)
    /// A place of the ``Ruler``.
    case moment(Int)
    /// A line of the history, by the timeline index of its event.
    case event(Int)
}
