import Canvas
import Moment
import Picture

/// The line in which the events' filter is typed.
final class EventFilter: Overlay {
    private let line: LineEditor

    init(_ line: LineEditor) { self.line = line }

    var traits: OverlayTraits { OverlayTraits(field: ("/", "a word in the events", line), browserForm: .cells) }

    func actions(at moment: Moment) -> [Action] {
        [
            Action("close", keys: "Esc") {
                $0.run.viewport.filter = ""
                if !$0.run.viewport.isZoomed { $0.run.viewport.focus = .cluster }
                $0.overlays.pop()
            }
            .label(.barEnd, text: "show all events").label(.browser, text: "show all"),
            Action("accept", keys: "Enter") { $0.overlays.pop() }
                .label(.bar, text: "keep the filter").label(.browser, text: "keep"),
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        guard let line = line.edited(by: key) else { return false }
        model.run.viewport.filter = line.line
        model.run.viewport.eventsBack = 0
        model.overlays.replaceTop(by: EventFilter(line))
        return true
    }
}
