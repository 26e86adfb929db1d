/// A command was executed.
///
/// Traces and streams store only its text, so a decoded event is a remark at first. Their readers parse it once, with
/// `Event.parsingCommand` of the module `Script`. It then equals the live event, apart from what concerns chaos.
package struct CommandDone: Hashable, Sendable {
    /// `nil` for a remark, which is text that isn't a command: a sentence about etcd, or a command of a later version.
    package let command: Command?
    private let remark: String
    /// The text of the command that this one undid; `nil` unless this one is `undo`.
    package let takesBack: String?
    /// The fault that chaos owns after the command.
    package var chaosFault: ChaosFault = ChaosFault()
    /// The commands that have the same effect in a script, where chaos's faults are ordinary commands; `nil` if the
    /// command itself has.
    package var equivalent: [Command]?

    package init(_ command: Command, takesBack: String? = nil) {
        // The text doesn't show the client's patience and timeout, so a replay couldn't restore them.
        self.command = command.withClient(timeout: nil, isPatient: false)
        remark = ""
        self.takesBack = takesBack
    }

    package init(remark: String, takesBack: String? = nil) {
        command = nil
        self.remark = remark
        self.takesBack = takesBack
    }

    /// The remark, or the command in its standard spelling, which can differ from what was typed.
    package var text: String { command?.description ?? remark }

    package var name: CommandName? { command?.name }
    package var isFault: Bool { command?.isFault == true }
    /// True for a fault of the user that has covered or replaced one of chaos.
    package var takesOverChaos: Bool { isFault && equivalent != nil }

    package func has(_ trait: CommandName.Trait) -> Bool { command?.has(trait) == true }
}
