import Canvas
import ClusterControl
import Moment
import Painter
import RaftEvents
import Script
import Views

/// A task's text, the way to play it, and the hints that the student has asked for.
final class TaskSheet: Overlay {
    let traits: OverlayTraits = OverlayTraits(covers: .body, passes: .allKeys)
    /// The first line that is shown, if not all fit.
    private let top: Int

    init(top: Int = 0) { self.top = top }

    private static let manual = """
        Time passes only during your moves, and no election starts by itself. A digit selects a node, and t starts its \
        election. The other keys are listed below the nodes. You needn't wait for a move's animation.
        """

    private func lines(at moment: Moment) -> [StyledText] {
        guard let task = moment.activity.task else { return [] }
        let hints = moment.hintsOfTask.map { ("Hint: " + $0, Style.plain.bold) }
        let trouble = task.hasTrouble ? [(moment.verdictOnTask ?? "", Style.fault)] : []
        let paragraphs = task.paragraphs.map { ($0, Style.plain) } + [(TaskSheet.manual, .faint)] + trouble + hints
        return Array(
            paragraphs.map { text, style in
                Glyph.wrapped(text, columns: moment.size.columns - 4).map { [($0, style)] as StyledText }
            }.joined(separator: [[]]))
    }

    private func firstLine(at moment: Moment) -> Int {
        max(0, min(top, lines(at: moment).count - (moment.body.rows - 2)))
    }

    func actions(at moment: Moment) -> [Action] {
        [
            Action("accept", keys: "Enter") { $0.overlays.pop() }.label(.bar, text: "go to the nodes"),
            Action("hint", keys: "h") { $0.showHint() }.label(.bar, .browser, text: moment.activity.task?.hintLabel),
            Action("solution", keys: "G") { $0.playSolution() }.label(.bar, text: moment.activity.task?.solutionLabel),
            Action("up", keys: "Up") { self.scroll(by: -1, in: &$0) }.label(
                .bar, text: firstLine(at: moment) > 0 ? "more" : nil),
            Action("down", keys: "Down") { self.scroll(by: 1, in: &$0) },
            Action("close", keys: "Esc") { $0.overlays.pop() }.closing(),
            Action("go-on", keys: "Space") {
                $0.overlays.pop()
                if $0.run.activity.task?.hints.step?.move == .thaw { $0.order(.thaw) }
            },
        ]
    }

    func scroll(by step: Int, in model: inout Model) {
        model.overlays.replaceTop(by: TaskSheet(top: firstLine(at: model.moment) + step))
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) {
        let title = moment.activity.task?.heading ?? ""
        canvas.draw(moment.framed(moment.body, title: title, note: ""), row: 1, column: 0)
        for (offset, line) in lines(at: moment).dropFirst(firstLine(at: moment)).prefix(moment.body.rows - 2)
            .enumerated()
        {
            canvas.write(line, row: 2 + offset, column: 2, limit: moment.size.columns - 4)
        }
    }
}
