import DashboardState
import Drawing
import ScreenContent

extension KeyScope {
    static let store = KeyScope(
        "In the enlarged Store", sharing: Action.inPanes,
        frame: [.leave, .down, .inspect, .search, .bottom, .zoom, .nextPane],
        [
            onKeys(.up, shownAs: "Up or Down", does: "Choose a key.") { $0.scrollStore(by: -1) },
            onKeys(.down) { $0.scrollStore(by: 1) }.label(.frame, text: "next key"),
            onKeys(.top, shownAs: "Home or End", does: "Go to the first or the last key.") {
                $0.scrollStore(by: .min / 2)
            }
            .label(.help, text: "Go to the first key"),
            onKeys(.bottom) { $0.scrollStore(by: .max / 2) }
                .label(.frame, text: "last")
                .label(.help, text: "Go to the last key"),
            Action.pagingUp(does: "Outside a lesson: scroll back by a page. Page Down scrolls on.") {
                $0.scrollStore(byPages: -1)
            },
            Action(.pageDown, while: { !$0.activity.isScript }) { $0.scrollStore(byPages: 1) },
            onKeys(.inspect, does: "Show the chosen key's whole value.") { $0.openChosenKey() }
                .label(.frame, text: "show whole")
                .label(.help, text: "Show the key's whole value"),
            onKeys(.search) { $0.overlays.show(PaneFilter(of: .keys, LineEditor($0.run.viewport.keyList.filter))) }
                .label(.frame, text: "filter"),
        ])

    /// Returns an action on the list of keys, which only the enlarged pane has.
    private static func onKeys(
        _ id: ActionID, shownAs form: String? = nil, does sentence: String = "", body: @escaping Action.Body
    ) -> Action {
        Action(id, shownAs: form, does: sentence, while: { $0.layout.enlarged == .store }, body: body)
    }
}

extension Model {
    /// Chooses another key. The usual pane is enlarged instead, because it hasn't all keys.
    mutating func scrollStore(by step: Int) {
        run.viewport.focus = .store
        guard let list = BodyView(moment).picture.keyList else { return run.viewport.enlarge(.store) }
        run.viewport.keyList = list.position(after: step)
    }

    fileprivate mutating func scrollStore(byPages step: Int) {
        scrollStore(by: step * moment.pageLength(of: .store))
    }

    mutating func openChosenKey() {
        let key = BodyView(moment).picture.keyList?.chosenKey
        overlays.open(key.map { .key($0) } ?? .node(run.viewport.selected))
    }
}
