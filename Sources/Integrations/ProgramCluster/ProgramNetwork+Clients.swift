import ClusterTime
import KeyValue
import OutsideView
import RaftCore
import RaftEvents

// The clients' requests, on their way to the nodes.

extension ProgramNetwork {
    func begin(_ call: ClientCall, isInBackground: Bool) {
        observer.emit(.called(call))
        if let refusal = clients.begin(call, at: clock.now, isInBackground: isInBackground) { end(refusal) }
        continueWork()
    }

    /// Writes a client's request to a node that runs: the one that the client has chosen, or the leader, or the next.
    func pass(_ request: ProgramClients.Question) {
        let running = nodes.filter(isReachable)
        let leader = observer.clusterState.leader?.id
        let order = (leader.map { [$0] } ?? []) + nodes
        let candidates = request.via.map { [$0] } ?? order.filter(running.contains)
        guard !candidates.isEmpty else { return clients.reject(request.id, at: clock.now, because: "no node runs") }
        let node = candidates[request.attempt % candidates.count]
        let line = Array(
            #"{"id":\#(request.id),"src":"c-\#(request.client)","dest":"\#(node)","body":\#(request.body)}"#.utf8)
        if !write(line, to: node) {
            clients.reject(request.id, at: clock.now, because: "\(node) doesn't run")
        }
    }
}
