import Canvas
import Moment
import Picture

/// The line in which the filter of the enlarged store is typed.
final class KeyFilter: Overlay {
    private let line: LineEditor

    init(_ line: LineEditor) { self.line = line }

    var traits: OverlayTraits { OverlayTraits(field: ("/", "a part of a key", line), browserForm: .cells) }

    func actions(at moment: Moment) -> [Action] {
        [
            Action("close", keys: "Esc") {
                $0.run.viewport.keyList.filter = ""
                $0.overlays.pop()
            }
            .label(.barEnd, text: "show all keys").label(.browser, text: "show all"),
            Action("accept", keys: "Enter") { $0.overlays.pop() }
                .label(.bar, text: "keep the filter").label(.browser, text: "keep"),
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        guard let line = line.edited(by: key) else { return false }
        model.run.viewport.keyList = KeyListPosition(filter: line.line)
        model.overlays.replaceTop(by: KeyFilter(line))
        return true
    }
}
