import Canvas
import ScreenContent
import TextColumns

extension Picture.Client {
    /// The width of a short request, such as `set x 1`, which a long answer must leave.
    private static let requestWidthMin = 7

    /// The width of a tab that shows everything.
    var tabWidth: Int { "client: \(request) \(words[0])".width + 2 }

    /// Returns the client's tab in exactly this width: its request on the left, and the outcome on the right.
    func tab(columns: Int) -> StyledText {
        let inside = columns - 2
        let roomBesideRequest = inside - min(request.width, Self.requestWidthMin) - 1
        let hasRequest = roomBesideRequest >= "waits".count
        let answer = answer(columns: hasRequest ? roomBesideRequest : inside)
        let left = hasRequest ? shortRequest(columns: inside - answer.width - 1) : ""

        return [(" " + left.padded(to: inside - answer.width), style), (answer + " ", style.bold)]
    }

    private var style: Style {
        switch outcome {
        case .waiting, .answered, .redirected: Style(on: .tab)
        case .stale, .failed: Style(.red).filled
        }
    }

    private func answer(columns: Int) -> String {
        if let fitting = words.fitting(columns) { return fitting }
        if case .answered(let text) = outcome { return text.abbreviated(to: columns) }
        return words[words.count - 1].cut(to: columns)
    }

    /// A write keeps its end, because the value there distinguishes two clients. A read keeps its beginning, because
    /// the key matters more than the mode.
    private func shortRequest(columns: Int) -> String {
        ["client: " + request, request].fitting(columns)
            ?? (isRead ? request.cut(to: columns) : request.abbreviated(to: columns))
    }
}
