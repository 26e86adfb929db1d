import ClusterControl
import KeyValue
import Moment
import Painter
import Picture
import RaftCore
import RaftEvents
import Views

// Traffic, chaos, and the pane that shows what they cost the clients.

extension Action {
    static let clients: [Action] = [
        Action(
            "traffic", keys: "&", needs: .load,
            does: "Start steady traffic in real time, or stop it and return to the earlier pace.",
            while: { !$0.activity.isTask }
        ) { $0.toggleTraffic() }
        .label(.bar) { !$0.isLive ? nil : $0.run.present.load == nil ? "traffic" : "stop" }
        .label(.help) { $0.run.present.load == nil ? "Start steady traffic" : "Stop the traffic" }
        .label(.browser) { $0.run.present.load == nil ? "traffic" : "stop traffic" },
        Action(
            "chaos", keys: "%", needs: .chaos, does: "Start or stop chaos: a random fault every few seconds.",
            while: { !$0.activity.isTask }
        ) { $0.order(.chaos(isOn: !$0.run.faultControl.hasChaos)) }
        .label(.bar) {
            guard $0.run.faultControl.hasChaos else { return $0.isLive ? "chaos" : nil }
            return $0.sizeClass >= .wide ? "end chaos" : "stop"
        }
        .label(.help) {
            $0.run.faultControl.hasChaos ? "End the chaos" : "Start chaos: random faults"
        },
        opening(
            "clients", key: "a",
            does: """
                Go to the pane Clients, or close it. There, Left and Right go from one fault to the next, Page Up and \
                Page Down zoom, and + lists the calls.
                """
        ) { $0.toggleClients() },
        Action("close-clients", keys: "q", while: { $0.isInClients }) { $0.run.viewport.showClients(false) }
            .label(.barEnd, text: "close"),
    ]
}

extension Moment {
    /// True while the pane Clients has the focus.
    var isInClients: Bool { lens == nil && run.viewport.focus == .clients }

}

extension Model {
    /// A rate at which the past keeps more than a minute.
    private static let traffic = Load(rate: 40)

    /// Traffic belongs to the present, so the key begins no what-if.
    fileprivate mutating func toggleTraffic() {
        guard present.load == nil else { return effects.append(.perform(.load(nil))) }
        run.returnToPresent()
        guard order(.load(Model.traffic)) == .accepted else { return }
        run.viewport.showClients(true)
        guard run.limits[.clock] == nil else { return }
        beginRealTimeForTraffic()
        runClock()
    }

    fileprivate mutating func toggleClients() {
        guard !moment.isInClients else { return run.viewport.showClients(false) }
        run.show(nil)
        run.viewport.showClients(true)
        run.viewport.focus = .clients
    }

    /// Shows a moment that the user has chosen in the chart. A fault or a repair within a column of it takes its place.
    mutating func showMoment(at time: Instant) {
        func distance(to other: Instant) -> Double { abs((other - time).seconds) }
        let marks = run.chronicle.service.marks(since: time - ServiceLog.slotLength).map { $0.at }
        let near = marks.filter { distance(to: $0) < ServiceLog.slotLength.seconds }
        guard run.showMoment(at: near.min { distance(to: $0) < distance(to: $1) } ?? time) else {
            return reject("that moment is no longer kept: choose one where the time axis is a solid line")
        }
        noteChosenMoment()
    }

    mutating func goToIncident(isEarlier: Bool) {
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
