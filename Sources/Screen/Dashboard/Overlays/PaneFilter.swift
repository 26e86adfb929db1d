import Canvas
import DashboardState
import ScreenContent

/// The line in which the filter of the events, or of the enlarged store's keys, is typed.
final class PaneFilter: Overlay {
    enum Subject: String {
        case events, keys
    }

    private let subject: Subject
    private let line: LineEditor

    init(of subject: Subject, _ line: LineEditor) {
        self.subject = subject
        self.line = line
    }

    var traits: OverlayTraits {
        let example = subject == .events ? "a word in the events" : "a part of a key"
        return OverlayTraits(field: ("/", example, line), browserForm: .cells)
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.close, body: close)
                .label(.barEnd, text: "show all \(subject.rawValue)").label(.browser, text: "show all"),
            Action(.accept) { $0.overlays.pop() }
                .label(.bar, text: "keep the filter").label(.browser, text: "keep"),
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        guard let line = line.edited(by: key) else { return false }
        switch subject {
        case .events:
            model.run.viewport.filter = line.line
            model.run.viewport.eventsBack = 0
        case .keys: model.run.viewport.keyList = KeyListPosition(filter: line.line)
        }
        model.overlays.replaceTop(by: PaneFilter(of: subject, line))
        return true
    }

    private func close(in model: inout Model) {
        switch subject {
        case .events:
            model.run.viewport.filter = ""
            if !model.run.viewport.isZoomed { model.run.viewport.focus = .cluster }
        case .keys: model.run.viewport.keyList.filter = ""
        }
        model.overlays.pop()
    }
}
