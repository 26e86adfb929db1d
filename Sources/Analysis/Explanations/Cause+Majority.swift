import RaftCore
import RaftEvents

// The reasons that a leader can't reach a majority.

extension CauseSearch {
    /// Returns the event because of which `leader` can't reach a majority: the loss of the node after which too few
    /// were left. If enough nodes are left, returns the latest event that may have delayed or dropped their messages.
    func majorityCause(on leader: NodeID) -> Int? {
        let reach = reach(of: leader)
        return reach.indexOfLoss ?? reach.hindrance
    }

    /// Returns the event with which `leader` lost its majority; `nil` if a majority is reachable.
    func lossOfMajority(on leader: NodeID) -> Int? { reach(of: leader).indexOfLoss }

    private func reach(of leader: NodeID) -> Reach {
        var reach = Reach(leader)
        _ = nearest { index in
            reach.note(events[index].kind, at: index)
            return isBeginning(index)
        }
        return reach
    }

    /// The nodes that the leader can't reach, and the events because of which it can't. Events are added from the
    /// latest to the earliest.
    private struct Reach {
        let leader: NodeID
        /// The facts that later events have already settled: whether a node runs, whether each direction of its link
        /// works, and whether it counts towards a majority.
        private var known: Set<Fact> = []
        /// For each node that the leader can't reach, the index of the event since which it can't.
        private var lost: [NodeID: Int] = [:]
        private var voters: NodeSet?
        /// The index of the latest event that may have delayed or dropped messages of reachable nodes: a fault of a
        /// link that isn't cut, or a pause of the leader.
        private(set) var hindrance: Int?

        private enum Fact: Hashable {
            case life(NodeID)
            case link(from: NodeID, to: NodeID)
            case count(NodeID)
        }

        init(_ leader: NodeID) { self.leader = leader }

        /// The index of the event with which the leader lost its majority; `nil` if it can reach one.
        var indexOfLoss: Int? {
            // The events may begin after the voters were named. The last loss is then the likely one.
            guard let voters else { return lost.values.max() }
            let indices = lost.filter { voters.contains($0.key) }.values.sorted()
            let spare = (voters.count - 1) / 2
            return indices.count > spare ? indices[spare] : nil
        }

        mutating func note(_ kind: Event.Kind, at index: Int) {
            switch kind {
            case .began(let began): voters = voters ?? NodeSet(began.members)
            case .node(leader, _, .raft(.configured(let configured))): voters = voters ?? configured.members.electorate
            case .node(leader, _, .raft(.progressed(let progressed))):
                note(.count(progressed.peer), of: progressed.peer, isLost: !progressed.isCounted, index)
            case .node(leader, _, .resumed): hindrance = hindrance ?? index
            case .node(leader, _, _): break
            case .node(let node, _, let event):
                switch event {
                case .stopped, .failed, .paused: note(.life(node), of: node, isLost: true, index)
                case .started, .resumed: note(.life(node), of: node, isLost: false, index)
                case .raft(.halted): note(.life(node), of: node, isLost: true, index)
                default: break
                }
            case .link(let state) where state.from == leader || state.to == leader:
                let node = state.from == leader ? state.to : state.from
                note(.link(from: state.from, to: state.to), of: node, isLost: state.isCut, index)
                if state.loss > 0 || state.isHeld || state.latencyMax > .zero { hindrance = hindrance ?? index }
            default: break
            }
        }

        private mutating func note(_ fact: Fact, of node: NodeID, isLost: Bool, _ index: Int) {
            // For each fact, only the latest event counts. A node that is lost for several reasons has been lost since
            // the earliest.
            if known.insert(fact).inserted, isLost { lost[node] = min(lost[node] ?? index, index) }
        }
    }
}
