import Canvas
import ClusterControl
import DashboardState
import RaftEvents
import ScreenContent
import Script

/// Something that the user can do, with its keys, its condition, its effect, and its label on each ``Surface``.
struct Action: Sendable {
    typealias Body = @Sendable (inout Model) -> Void
    typealias Reading<Value> = @Sendable (Moment) -> Value

    /// The places in which an action's keys work.
    enum Reach: Hashable, Sendable {
        /// Over the picture, the lenses and the panes.
        case cluster
        /// There, and on pages. The action may close them.
        case pages(areClosed: Bool)
        /// Everywhere, unless the key is a character and text is being typed.
        case everywhere
    }

    /// The name by which surfaces and buttons refer to the action.
    let id: ActionID
    /// Distinguishes actions that share an ID, such as the digits that select nodes.
    let argument: String
    let keys: [Key]
    /// The key as buttons name it; empty if there is none.
    let name: String
    /// The row in the help and the manual. An action without a sentence isn't listed.
    private(set) var help: HelpEntry
    let reach: Reach
    /// The condition under which the action exists. Of the actions that share a key, the first that exists gets it.
    let exists: Reading<Bool>
    /// The notice after the first press, if the action needs two in a row now.
    let warning: Reading<Advice?>
    private var body: Body
    private(set) var labels: [Surface: Reading<Button?>] = [:]
    /// The command that the action gives. A task that forbids it doesn't offer the action.
    private var command: Reading<Command>?

    /// - Parameters:
    ///   - own: The names of keys that replace those of the ID, and `further` those that come in addition.
    ///   - form: The keys as the help shows them, if that differs.
    init(
        _ id: ActionID, _ argument: String = "", keys own: [String]? = nil, also further: [String] = [],
        shownAs form: String? = nil, needs capability: Capability? = nil,
        in reach: Reach = .cluster, does sentence: String = "", while exists: @escaping Reading<Bool> = { _ in true },
        warning: @escaping Reading<Advice?> = { _ in nil }, body: @escaping Body
    ) {
        let keys = (own ?? id.keys) + further
        self.keys = keys.compactMap { Key(named: $0) ?? Key(named: String($0.prefix(1))) }
        name = ActionID.name(among: keys) ?? form ?? ""
        help = HelpEntry(form ?? keys.joined(separator: " or "), needs: capability, does: sentence)
        self.id = id
        self.argument = argument
        self.reach = reach
        self.exists = exists
        self.warning = warning
        self.body = body
    }

    var namedKey: Key? { Key(named: name) ?? keys.first }

    /// True for a name such as `r r`.
    var isDouble: Bool { name.dropFirst().first == " " }

    /// Returns why the cluster lacks what the action needs; `nil` if it has it.
    func refusal(in run: Run) -> String? {
        // The past has a clock of its own.
        if help.capability == .clock, run.past != nil { return nil }
        return help.capability.flatMap { run.limits[$0] }
    }

    /// Runs the action, or shows its refusal.
    func attempt(in model: inout Model) {
        if let reason = refusal(in: model.run) { model.reject(reason) } else { body(&model) }
    }

    /// Returns a global action for a pane or view that changes it. It keeps its labels, and has no row in the help.
    static func changing(_ id: ActionID, body: Body? = nil) -> Action {
        guard let original = global.first(where: { $0.id == id }) else {
            preconditionFailure("the action isn't global")
        }
        var action = original.described(as: original.help.form, "")
        action.body = body ?? action.body
        return action
    }

    /// Returns the action with this row in the help.
    func described(as form: String, _ sentence: String) -> Action {
        var action = self
        action.help = HelpEntry(form, needs: help.capability, does: sentence)
        return action
    }

    // MARK: - Labels

    /// Returns the action with a label on these surfaces; `nil` hides it there.
    func label(_ surfaces: Surface..., text: String?, isPrimary: Bool = false) -> Action {
        surfaces.reduce(self) { $0.button($1) { _ in text.map { Button($0, isPrimary: isPrimary) } } }
    }

    /// Returns the action with a label that depends on the moment.
    func label(_ surface: Surface, _ text: @escaping Reading<String?>) -> Action {
        button(surface) { text($0).map { Button($0) } }
    }

    /// Returns the action with a button that has more than a label, such as a condition that enables it.
    func button(_ surface: Surface, _ button: @escaping Reading<Button?>) -> Action {
        var action = self
        action.labels[surface] = button
        return action
    }

    /// Returns the action without its labels on these surfaces.
    func hidden(on surfaces: Surface...) -> Action {
        var action = self
        for surface in surfaces { action.labels[surface] = nil }
        return action
    }

    /// Returns the action with the command that it gives.
    func giving(_ command: @escaping Reading<Command>) -> Action {
        var action = self
        action.command = command
        return action
    }

    /// Returns the button that a surface shows for the action; `nil` if it shows none now.
    func button(on surface: Surface, at moment: Moment) -> Button? {
        guard var button = labels[surface]?(moment), exists(moment), refusal(in: moment.run) == nil else {
            return nil
        }
        // The clock's buttons have fixed places, and a task hides its own.
        if let command, surface != .clock, !moment.allows(command(moment)) { return nil }
        let names = moment.run.spokenNames
        if !names.isEmpty { button.effect = names.put(into: button.effect, keeping: [moment.offeredReadText]) }
        guard button.command == nil else { return button }
        if button.name.isEmpty { button.name = name }
        // The button of the view on the screen would close that view.
        if surface != .views || !button.isPrimary { (button.action, button.argument) = (id, argument) }
        return button
    }
}
