import Essentials

/// The clipboard of the user's terminal, also over SSH. A control sequence (OSC 52) writes to it.
package enum Clipboard {
    /// Returns the sequence that copies `text` to the clipboard.
    package static func sequence(for text: String) -> String {
        "\u{1b}]52;c;\(Data(text.utf8).base64EncodedString())\u{7}"
    }
}
