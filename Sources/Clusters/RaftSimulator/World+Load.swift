import KeyValue
import RaftCore
import RaftEvents

// A steady load of client writes in a simulated world.

extension World {
    /// Starts, changes or ends the load. Open calls continue.
    mutating func setLoad(_ load: Load?) {
        emit(.load(load))
        let busy = clients.map { $0.client }.filter { $0.openCalls > 0 }.compactMap { Load.number(of: $0.name) }
        self.load = load.map { LoadSchedule($0, at: now, busy: Set(busy)) }
        loadWake = nil
        continueLoad()
    }

    /// Starts the writes that are due, unless the clock is frozen.
    mutating func continueLoad() {
        if let loadWake, loadWake <= now { self.loadWake = nil }
        guard load != nil, !isFrozen else { return }
        while let client = load?.next(at: now) {
            call(Load.request(ofCall: nextCall), by: self.client(named: Load.client(client)))
        }
        guard loadWake == nil, let deadline = load?.deadline else { return }
        loadWake = deadline
        schedule(.load, at: max(now, deadline))
    }

    /// Marks a client of the load as idle after its response. Ignores other clients.
    mutating func finishLoad(of client: String) {
        guard load != nil, let number = Load.number(of: client) else { return }
        load?.finish(number)
        continueLoad()
    }
}
