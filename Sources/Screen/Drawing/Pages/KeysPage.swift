import Canvas
import DashboardState
import KeyValue
import RaftEvents

/// The keys that a client listed last.
struct KeysPage: View {
    let moment: Moment

    var lines: [Page.Line] {
        for operation in moment.run.shownCalls.operations.reversed() {
            guard case .keys(let keys)? = operation.answer?.result else { continue }
            return keys.map { key in
                // The last element can be a note about keys that were left out.
                let isNote = key.starts(with: "…[".utf8)
                let request = isNote ? operation.call.request : .get(key: key, .readindex)
                return Page.Line(
                    isNote ? String(decoding: key, as: UTF8.self) : Word.shown(key), isNote ? .faint : .plain,
                    link: .perform(.client(ClientCommand(request))))
            }
        }
        return []
    }
}
