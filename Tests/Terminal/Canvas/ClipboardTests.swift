import Canvas
import Terminal
import Testing

struct ClipboardTests {
    @Test("the clipboard's sequence follows OSC 52, and its content can't end it")
    func sequence() {
        #expect(Clipboard.sequence(for: "n1 → n2\u{7}\u{1b}\\") == "\u{1b}]52;c;bjEg4oaSIG4yBxtc\u{7}")
    }
}
