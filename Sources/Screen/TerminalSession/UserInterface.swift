import ClusterControl
import CommandLineIO
import Dashboard
import EffectRunner
import RaftAudit
import RaftEvents
import ScriptPlayer

/// The input and output of a ``TerminalSession``: the dashboard, or lines of text.
@MainActor
protocol UserInterface: AnyObject {
    /// The cluster's current state, and the audit of its events.
    var auditedState: AuditedState { get }
    /// The commands since the cluster's start or last reset.
    var transcript: Transcript { get }
    /// The dashboard's state; `nil` without a screen.
    var dashboard: Model? { get }
    /// The state of `--plain` to save; `nil` with a screen, and if the input comes from a file or a program, whose runs
    /// must not replace the user's.
    var attendedPlain: Plain? { get }
    /// The port of the audience's page; `nil` unless that is open.
    var audiencePort: Int? { get }
    /// The reason why the last picture, summary or recording wasn't written; `nil` if it was.
    var writeError: WriteError? { get }

    /// The descriptors to wait for. The first one is standard input, or -1 while it isn't read.
    var descriptors: [Int32] { get }
    /// Nanoseconds until the next call of ``takeInput(_:in:)``, even without input; `nil` if it needs input.
    var delay: Int64? { get }

    /// Shows a message. Returns the actions to carry out.
    func update(_ message: DashboardMessage) -> [Effect]
    /// Returns the effect that leads to this cluster.
    func effect(for successor: Successor) throws(CommandError) -> Effect
    /// Brings the automatic pace up to date. Returns the number by which it divides the clock's rate.
    func keepPace() -> Int
    /// Draws or prints what has changed.
    func show() throws
    /// Returns the input since the last call.
    ///
    /// - Parameter standardInput: What `poll` has reported about standard input.
    func takeInput(_ standardInput: Int16, in situation: InputContext) throws -> [UserInput]
    /// Returns the effects of the signals since the last call, or throws an ``Interruption``.
    func takeSignals() throws -> [UserInput]
    /// Carries out an action that concerns only the screen.
    func carryOut(_ effect: ScreenEffect) throws
    /// Ends the output. Returns true if the program must exit with status 1.
    func finish() -> Bool
    func close()
}

/// An input that a user interface returns to its session.
enum UserInput {
    /// A key, or another change that the dashboard has to know.
    case message(DashboardMessage)
    case effect(Effect)
    /// A closure that suspends this process, and returns a message when it continues.
    case suspension(() -> DashboardMessage)
}

/// The parts of a session on which the input depends.
struct InputContext {
    /// `nil` during a task.
    let cluster: (any RunningCluster)?
    let lessonDriver: LessonDriver?
    /// True while the first nodes are starting.
    let isStarting: Bool
}
