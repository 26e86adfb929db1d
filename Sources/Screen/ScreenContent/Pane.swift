/// The panes of the screen, in the order in which Tab visits them.
package enum Pane: Int, CaseIterable, Sendable {
    case cluster, logs, store, history, clients

    package var title: String {
        switch self {
        case .cluster: "Cluster"
        case .logs: "Logs"
        case .store: "Store"
        case .history: "History"
        case .clients: "Clients"
        }
    }
}
