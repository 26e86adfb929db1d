import Canvas
import Dashboard
import Script

/// Encodes the screen for the browser: the rows that have changed, the buttons, and what a screen reader announces.
struct Frames {
    /// Text for the clipboard, and files to download. They go with the next frame.
    var copied: String?
    var files: [(name: String, text: String)] = []
    private var wantsLink = false
    private var isStale = true
    private var shown: (canvas: Canvas, theme: Theme)?
    /// The timeline index of the last event that was announced.
    private var announced = -1

    /// Notes that a message may change the screen.
    mutating func note(_ message: DashboardMessage) {
        if case .events(let events, _) = message, events.isEmpty { return }
        if case .presenting = message { announced = -1 }
        isStale = true
    }

    /// Makes the next frame open the dialog for links.
    mutating func requestLink() { (wantsLink, isStale) = (true, true) }

    /// Makes the next frame contain all rows.
    mutating func forget() { (shown, isStale) = (nil, true) }

    /// Returns the screen as lines for a screen reader.
    func spokenLines(of model: Model) -> [String] {
        model.spokenLines(of: shown.flatMap { isStale ? nil : $0.canvas } ?? model.view())
    }

    /// Returns the next frame; `nil` if nothing has changed.
    mutating func next(of model: Model, at link: PageLink?, on bench: Workbench?) -> JSON? {
        guard isStale || model.isMoving else { return nil }
        let (canvas, theme) = (model.view(), model.display.theme)
        let before = shown.flatMap { $0.theme == theme && $0.canvas.size == canvas.size ? $0.canvas : nil }
        let rows = (0..<canvas.size.rows).filter { before?.row($0) != canvas.row($0) }
        defer { (shown, isStale, wantsLink, copied, files) = ((canvas, theme), false, false, nil, []) }
        return JSON(fields: [
            "whole": before == nil ? Frames.whole(canvas.size, theme) : nil,
            "rows": JSON(list: rows.map { JSON(list: [JSON($0)] + Frames.runs(ofRow: $0, of: canvas, theme)) }),
            "cursor": canvas.cursor.map { JSON(list: [JSON($0.row), JSON($0.column)]) },
            "isMoving": JSON(model.isMoving), "state": isStale ? state(of: model, at: link, on: bench) : nil,
        ])
    }

    private static func whole(_ size: Size, _ theme: Theme) -> JSON {
        JSON(fields: [
            "rows": JSON(size.rows), "columns": JSON(size.columns), "paper": JSON(theme.background),
            "inks": JSON(strings: Ink.allCases.map { theme.color(of: $0).hex }),
        ])
    }

    /// Returns each run as its ink, its attributes as bits, and its cells. These are a list if a letter has marks or
    /// takes two cells, and a string otherwise.
    private static func runs(ofRow row: Int, of canvas: Canvas, _ theme: Theme) -> [JSON] {
        canvas.runs(ofRow: row).map { run in
            let style = theme.appearance(of: run.style)
            let bits = [style.isUnderlined, style.isReversed, style.isBold].reduce(0) {
                2 * $0 + ($1 ? 1 : 0)
            }
            let isSimple =
                run.text.unicodeScalars.count == run.columns.count
                && !run.columns.contains { canvas[row, $0].text.isEmpty }
            let cells = isSimple ? JSON(run.text) : JSON(strings: run.columns.map { canvas[row, $0].text })
            return JSON(list: [JSON(Int(style.ink.rawValue)), JSON(bits), cells])
        }
    }

    private mutating func state(of model: Model, at link: PageLink?, on bench: Workbench?) -> JSON {
        let events = model.spokenEvents(after: announced)
        announced = events.last?.index ?? announced
        return JSON(fields: [
            "buttons": JSON(buttons: model.buttons), "isOpen": JSON(model.isAnythingOpen), "wantsLink": JSON(wantsLink),
            "isLesson": JSON(model.lecture != nil), "link": link.map { JSON($0.description) },
            "typed": model.typedLine.map { JSON(fields: ["purpose": JSON($0.purpose), "text": JSON($0.text)]) },
            "events": JSON(strings: events.map { $0.text }), "notice": JSON(model.notice.text),
            "lesson": model.spokenLesson.map { JSON($0) }, "chosen": model.chosenLine.map { JSON($0) },
            "work": bench.map { JSON($0.draft.text) }, "workProblem": bench?.problem.map { JSON($0) },
            "copied": copied.map { JSON($0) }, "files": JSON(list: files.map { JSON(strings: [$0.name, $0.text]) }),
        ])
    }
}

extension JSON {
    init(buttons: [Button]) {
        self.init(
            list: buttons.map {
                JSON(fields: ["name": JSON($0.name), "effect": JSON($0.effect), "keys": JSON(strings: $0.keys)])
            })
    }
}
