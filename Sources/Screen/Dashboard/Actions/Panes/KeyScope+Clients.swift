import DashboardState
import Drawing
import RaftAudit
import RaftCore
import RaftEvents
import ScreenContent

extension KeyScope {
    static let clients = KeyScope(
        "In Clients", sharing: Action.inPanes,
        frame: [.leave, .down, .inspect, .left, .pageUp, .pageDown, .zoom, .nextPane],
        [
            Action(.left, shownAs: "Left or Right", does: "Go from one fault to the next.") {
                $0.goToIncident(isEarlier: true)
            }
            .label(.frame, text: "earlier fault")
            .label(.help, text: "Go to the previous fault"),
            Action(.right) { $0.goToIncident(isEarlier: false) }.label(.help, text: "Go to the next fault"),
            Action.pagingUp(does: "Zoom out of the chart. Page Down zooms in.", while: { $0.canZoomChart }) {
                $0.zoomChart(by: -1)
            }
            .button(.frame) { $0.run.viewport.chartZoom > 0 ? nil : Button("zoom out", name: ActionID.pageUp.key) },
            Action(.pageDown, while: { $0.canZoomChart }) { $0.zoomChart(by: 1) }
                .label(.frame) { $0.run.viewport.chartZoom > 0 ? "zoom in" : nil },
            Action(.inspect, does: "List the calls, and then explain the chosen one.") { $0.explainChosenCall() }
                .label(.frame) { $0.listsCalls ? "why" : nil }
                .label(.help) { $0.listsCalls ? "Explain the chosen call" : "List the calls" },
            Action(
                .up, shownAs: "Up or Down", does: "In that list: choose a call.", while: { $0.layout.enlarged != nil }
            ) {
                $0.scrollCalls(by: -1)
            },
            Action(.down, while: { $0.layout.enlarged != nil }) { $0.scrollCalls(by: 1) }
                .label(.frame) { $0.listsCalls ? "older call" : nil },
            Action(.closeClients, does: "Close the pane.") { $0.run.viewport.showClients(false) }
                .label(.barEnd, text: "close")
                .label(.help, text: "Close Clients"),
            Action.changing(.clients) { $0.run.viewport.showClients(false) },
            Action.leaving {
                $0.moment.keepsClients ? $0.run.viewport.leavePanes() : $0.run.viewport.showClients(false)
            },
        ])
}

extension Moment {
    /// In a lesson, the keys that zoom belong to the presenter's clicker.
    fileprivate var canZoomChart: Bool { !activity.isScript || activeLesson?.isSilent == true }

    fileprivate var listsCalls: Bool { layout.enlarged != nil && !run.shownCalls.operations.isEmpty }

    /// The calls in the enlarged pane; `nil` unless the screen shows them.
    var callList: CallList? { layout.enlarged == .clients ? BodyView(self).picture.clients?.calls : nil }
}

extension Model {
    mutating func scrollCalls(by step: Int) {
        let last = (moment.callList?.count ?? 0) - 1
        run.viewport.chosenCall = max(0, min(run.viewport.chosenCall + step, last))
    }

    mutating func explainChosenCall() {
        guard let calls = moment.callList else { return run.viewport.enlarge(.clients) }
        guard let index = calls.chosenEvent else {
            return advise("there is no call to explain: \(moment.recipe(for: .write)) writes a value")
        }
        guard run.derived.timeline.indices.contains(index) else { return say("the cause is no longer kept") }
        overlays.open(.why(WhyPage(moment).causes(of: index)))
    }

    /// Shows a moment that the user has chosen in the chart. A fault or a repair within a column of it takes its place.
    mutating func showMoment(at time: Instant) {
        func distance(to other: Instant) -> Double { abs((other - time).seconds) }
        let marks = run.derived.service.marks(since: time - ServiceLog.slotLength).map { $0.at }
        let near = marks.filter { distance(to: $0) < ServiceLog.slotLength.seconds }
        guard run.showMoment(at: near.min { distance(to: $0) < distance(to: $1) } ?? time) else {
            return reject("that moment is no longer kept: choose one where the time axis is a solid line")
        }
        noteChosenMoment()
    }

    fileprivate mutating func goToIncident(isEarlier: Bool) {
        if !isEarlier {
            guard moment.isPast else { return say(Run.presentNotice) }
            run.goToLaterIncident()
        } else if !run.goToEarlierIncident() {
            return say("no earlier fault or outage is kept")
        }
        noteChosenMoment()
    }

    private mutating func noteChosenMoment() {
        guard moment.isPast else { return }
        run.viewport.isZoomed = false
        guard !overlays.hasConsole else { return }
        advise(moment.hintOnTraffic ?? "Shift-Right or ) shows the next step")
    }

    /// Shows a longer time for a negative step, and otherwise a shorter one.
    mutating func zoomChart(by step: Int) {
        run.viewport.chartZoom = max(0, min(run.viewport.chartZoom - step.signum(), ServiceChart.zooms.count - 1))
        let column = ServiceLog.slotLength * Int64(ServiceChart.zooms[run.viewport.chartZoom])
        if !overlays.hasConsole { say("a column of the chart is \(column.inWords)") }
    }
}
