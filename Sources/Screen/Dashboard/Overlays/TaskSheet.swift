import Canvas
import ClusterControl
import DashboardState
import Drawing
import RaftEvents
import Script
import TextColumns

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

    private func frame(at moment: Moment) -> ViewFrame {
        var frame = ViewFrame(moment, title: moment.activity.task?.heading ?? "")
        guard let task = moment.activity.task else { return frame }
        let hints = moment.hintsOfTask.map { ("Hint: " + $0, Style.plain.bold) }
        let trouble = task.hasTrouble ? [(moment.verdictOnTask ?? "", Style.fault)] : []
        let texts = task.paragraphs.map { ($0, Style.plain) } + [(TaskSheet.manual, .faint)] + trouble + hints
        let paragraphs = texts.map { text, style in
            Glyph.wrapped(text, columns: frame.width).map { [($0, style)] as StyledText }
        }
        let goals = GoalsView(moment).lines(ofGoalsOf: task, sharesLines: false)
        frame.lines = ([goals] + paragraphs).filter { !$0.isEmpty }.joined(separator: [[]]).map { ViewFrame.Line($0) }
        frame.scrolling = .from(line: top)
        return frame
    }

    private func firstLine(at moment: Moment) -> Int { frame(at: moment).visible.lowerBound }

    func actions(at moment: Moment) -> [Action] {
        [
            Action(.accept) { $0.overlays.pop() }.label(.bar, text: "go to the nodes"),
            Action(.hint) { $0.showHint() }.label(.bar, .browser, text: moment.activity.task?.hintLabel),
            Action(.solution) { $0.playSolution() }.label(.bar, text: moment.activity.task?.solutionLabel),
            Action(.up) { self.scroll(by: -1, in: &$0) }.label(
                .bar, text: firstLine(at: moment) > 0 ? "more" : nil),
            Action(.down) { self.scroll(by: 1, in: &$0) },
            Action(.close) { $0.overlays.pop() }.closing(),
            Action(.goOn) {
                $0.overlays.pop()
                if $0.run.activity.task?.hints.step?.move == .thaw { $0.order(.thaw) }
            },
        ]
    }

    func scroll(by step: Int, in model: inout Model) {
        model.overlays.replaceTop(by: TaskSheet(top: firstLine(at: model.moment) + step))
    }

    func draw(_ moment: Moment, on canvas: inout Canvas) { frame(at: moment).draw(on: &canvas) }
}
