import ClusterControl
import DashboardState
import Drawing
import KeyValue
import RaftCore
import RaftEvents
import ScreenContent

// Traffic, chaos, and the pane that shows what they cost the clients.

extension Action {
    static let clients: [Action] = [
        Action(
            .traffic, needs: .load,
            does: "Start steady traffic in real time, or stop it and return to the earlier pace.",
            while: { !$0.activity.isTask }
        ) { $0.toggleTraffic() }
        .label(.bar) {
            guard $0.isLive else { return nil }
            // Beside the nodes, "traffic" reads as their messages.
            return $0.run.present.load == nil ? "clients" : "stop"
        }
        .label(.help) { $0.run.present.load == nil ? "Start steady traffic" : "Stop the traffic" }
        .label(.browser) { $0.run.present.load == nil ? "traffic" : "stop traffic" },
        Action(
            .chaos, needs: .chaos, does: "Start or stop chaos: a random fault every few seconds.",
            while: { !$0.activity.isTask }
        ) { $0.order(.chaos(isOn: !$0.run.faultControl.hasChaos)) }
        .label(.bar) {
            guard $0.run.faultControl.hasChaos else { return $0.isLive ? "chaos" : nil }
            return $0.sizeClass >= .wide ? "end chaos" : "stop"
        }
        .label(.help) {
            $0.run.faultControl.hasChaos ? "End the chaos" : "Start chaos: random faults"
        },
        opening(.clients, does: "Go to the pane Clients, or close it.") {
            $0.run.show(nil)
            $0.run.viewport.showClients(true)
            $0.run.viewport.focus = .clients
        },
    ]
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
}
