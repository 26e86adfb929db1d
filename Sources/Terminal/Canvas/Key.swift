/// A key press or a mouse event, as reported by the terminal.
package enum Key: Hashable, Sendable {
    case character(Character)
    /// A letter together with Control.
    case control(Character)
    /// A letter together with Alt.
    case alt(Character)
    /// A key that arrived together with an escape character, and that also has a meaning with Alt or AltGr. The bytes
    /// are the same as for Esc and then this key, so the receiver decides.
    indirect case escaped(Key)
    case enter
    case escape
    case tab
    /// Tab together with Shift.
    case backTab
    /// Deletes the letter before the cursor.
    case backspace
    /// Deletes the letter at the cursor.
    case delete
    case up
    case down
    case left
    case right
    case shiftLeft
    case shiftRight
    case home
    case end
    case pageUp
    case pageDown
    /// Text that was pasted. Its lines may end in any way.
    case paste(String)
    /// More text was pasted than the program takes, 1 MiB.
    case pasteTooLong
    /// A mouse event. Terminals send them among the keys.
    case mouse(Mouse)
}

extension Key {
    /// The key with a name such as `x`, `Page Down` or `Ctrl-L`; `nil` if no key has it.
    package init?(named name: String) {
        guard let last = name.last else { return nil }
        if name.count == 1 {
            self = .character(last)
        } else if name.dropLast() == "Ctrl-", let letter = last.lowercased().first {
            self = .control(letter)
        } else if let key = Key.names[name] {
            self = key
        } else {
            return nil
        }
    }

    static let names: [String: Key] = [
        "Space": .character(" "), "Left": .left, "Right": .right, "Up": .up, "Down": .down, "Home": .home, "End": .end,
        "Page Up": .pageUp, "Page Down": .pageDown, "Enter": .enter, "Esc": .escape, "Tab": .tab,
        "Shift-Tab": .backTab, "Backspace": .backspace, "Delete": .delete, "Shift-Left": .shiftLeft,
        "Shift-Right": .shiftRight,
    ]
}
