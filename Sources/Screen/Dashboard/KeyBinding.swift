import RaftCore
import Canvas
import ClusterControl
import Script

/// A key of the dashboard: its help, where it works, what it needs, and what it does.
struct KeyBinding: Sendable {
    /// The places in which a key works.
    enum Reach: Hashable, Sendable {
        /// Over the picture and the panes.
        case panes
        /// There, and on pages. It may close the page.
        case pages(areClosed: Bool)
        /// Everywhere, unless it is a character and text is being typed.
        case everywhere
    }

    let help: HelpEntry
    let keys: [Key]
    /// The keys to press, without those that choose something afterwards.
    let shortForm: String
    let reach: Reach
    /// True if the key acts on a pane, so that it opens the details.
    let isForPanes: Bool
    /// Whether the key has this meaning now. Two bindings can share a key, and the first one that holds acts.
    let holds: @Sendable (Model) -> Bool
    /// The key's effect in one or two words, for the last line of the screen; `nil` while it isn't worth the room.
    let hint: @Sendable (Model) -> String?
    /// The warning after the first press, if the key takes effect only when it is pressed twice in a row.
    let question: @Sendable (Model) -> String?
    let action: @Sendable (inout Model) -> Void

    init(
        _ forms: String..., needs capability: Capability? = nil, in reach: Reach = .panes, isForPanes: Bool = false,
        does sentence: String,
        while holds: @escaping @Sendable (Model) -> Bool = { _ in true },
        hint: @escaping @Sendable (Model) -> String? = { _ in nil },
        question: @escaping @Sendable (Model) -> String? = { _ in nil },
        action: @escaping @Sendable (inout Model) -> Void
    ) {
        help = HelpEntry(forms.joined(separator: " or "), needs: capability, does: sentence)
        self.isForPanes = isForPanes
        // Many laptops have no Page Down.
        let form = forms.first { !$0.hasPrefix("Page ") } ?? forms[0]
        shortForm = form.replacing(" 1-9", with: "").replacing("| |", with: "|")
        keys = forms.flatMap(KeyBinding.keys)
        (self.reach, self.holds, self.hint, self.question, self.action) = (reach, holds, hint, question, action)
    }

    /// The bindings of each key, in the order of the help. Every frame asks for those of the key bar.
    fileprivate static let byKey: [Key: [KeyBinding]] = groups.flatMap { $0.bindings }.reduce(into: [:]) {
        all, binding in
        for key in binding.keys { all[key, default: []].append(binding) }
    }

    /// Returns the keys that a form such as `x`, `r r` or `Page Down` begins with.
    private static func keys(of form: String) -> [Key] {
        if let key = Key(named: form) { return [key] }
        if form == "1-9" { return (1...9).map { .character(Character("\($0)")) } }
        return form.first.map { [.character($0)] } ?? []
    }
}

extension Model {
    /// The binding of a key at this moment.
    func binding(of key: Key) -> KeyBinding? {
        KeyBinding.byKey[key]?.first { $0.holds(self) }
    }

    /// Why the cluster lacks what a key needs; `nil` if it has it.
    func limit(on capability: Capability?) -> String? { capability.flatMap { limits[$0] } }

    /// Carries out a key, unless the cluster lacks what it needs, or it must be pressed once more.
    mutating func press(_ key: Key) {
        notice = Notice("")
        let isConfirmed = unconfirmed == key
        unconfirmed = nil
        showsNodeActions = false
        if beginsCommand(key) { return }
        guard let binding = binding(of: key) else {
            if case .character(let letter) = key { reject("unknown key '\(letter)': ? lists the keys") }
            return
        }
        if let reason = limit(on: binding.help.capability) { return reject(reason) }
        if !isConfirmed, let question = binding.question(self) {
            (notice, unconfirmed) = (Notice(question), key)
            return
        }
        pressed = key
        if binding.isForPanes {
            display.showsDetails = true
            viewport.show(nil)
        }
        binding.action(&self)
    }
}
