import RaftCore
import RaftEvents

// The causes of events on a node.

extension CauseSearch {
    func cause(of event: NodeEvent, on node: NodeID, _ term: Term) -> Int? {
        switch event {
        case .raft(let observation): return cause(of: observation, on: node, term)
        case .started: return startCause(of: node)
        case .stopped(let stopped): return stopCause(of: node, stopped.how)
        case .unwiped: return order(.undo, of: node)
        case .paused: return order(.pause, of: node)
        case .resumed: return order(.resume, of: node, orAnyOf: [.undo])
        case .timerHeld: return order(.holdTimer, of: node)
        case .timerFreed: return order(.freeTimer, of: node)
        case .disk(let condition): return order(.disk, of: node, orAnyOf: condition == .ok ? [.undo] : [])
        case .failed: return failureCause(of: node)
        case .salvaged: return order(.salvage, of: node)
        case .ignores(let peer): return delivery(to: node, from: peer) { _ in true }
        // A removal notice is not among the events.
        case .excluded(.removed), .excluded(nil): return nearestCommand { $0.has(.changesMembers) }
        case .excluded:
            return nearest { if case .node(node, _, .ignores) = events[$0].kind { true } else { false } }
        case .hungUp, .reported: return nil
        case .applied(let applied): return commit(of: applied.index, on: node)
        case .snapshot(let step): return cause(of: step, on: node)
        case .state: return stateCause(of: node)
        }
    }

    func cause(of observation: Observation, on node: NodeID, _ term: Term) -> Int? {
        switch observation {
        case .termChanged(let change):
            guard let peer = change.peer else { return campaignCause(on: node, term) }
            return delivery(to: node, from: peer) { $0.term == change.to }
        case .roleChanged(let change): return cause(of: change, on: node, term)
        case .voteCast(let cast):
            guard cast.candidate != node else { return order(.timeout, of: node) }
            return delivery(to: node, from: cast.candidate) {
                $0.kind == .voteRequest && $0.term == cast.forTerm && ($0.isPreVote ?? false) == cast.isPreVote
            }
        case .voteCounted(let counted): return cause(of: counted, on: node)
        case .timerSet: return timerCause(of: node)
        case .appended(let appended): return cause(of: appended, on: node, term)
        case .truncated(let truncated):
            return delivery(to: node) {
                $0.kind == .append && $0.term == term && $0.entryRange.lowerBound <= truncated.first
                    && ($0.entryRange.contains(truncated.first) || $0.entryRange.lowerBound == truncated.first)
            }
        case .appendRejected(let rejected):
            return delivery(to: node, from: rejected.leader) {
                $0.kind == .append && $0.previous == rejected.previous
            }
        case .progressed(let progressed): return cause(of: progressed, on: node)
        case .committed(let committed): return cause(of: committed, on: node, term)
        case .heldBack(let held): return countingCause(on: node, reaching: held.index)
        case .persisted(let persisted): return cause(of: persisted, on: node)
        case .readRound(let step): return cause(of: step, on: node)
        case .transfer(let step): return cause(of: step, on: node)
        case .diskLost(let lost):
            return delivery(to: node, from: lost.peer) { $0.kind == .appendResponse && $0.lost == lost.last }
        case .diskHung: return nearest { if case .disk(.stall)? = nodeEvent(at: $0, on: node) { true } else { false } }
        case .configured(let configured): return cause(of: configured, on: node)
        case .changeRejected: return nearestCommand { $0.has(.changesMembers) }
        case .compacted(let compacted): return snapshotStep(.taken, upTo: compacted.snapshot, on: node)
        case .snapshotReceived(let received):
            return delivery(to: node, from: received.leader) {
                $0.kind == .snapshot && $0.last == received.last
                    && ($0.offset ?? 0) + ($0.count ?? 0) == received.received
            }
        case .snapshotInstalled(let installed): return cause(of: installed, on: node)
        case .lease(let step): return cause(of: step, on: node)
        case .halted, .skipped:
            return nearest(inLifeOf: node) { isTogether($0) && isDelivery(at: $0, to: node) { _ in true } }
                ?? nearest(inLifeOf: node) { nodeEvent(at: $0, on: node) != nil }
        }
    }

    // MARK: - Snapshots

    private func snapshotStep(_ stage: SnapshotStep.Stage, upTo last: LogPosition, on node: NodeID) -> Int? {
        nearest(inLifeOf: node) {
            if case .snapshot(let step)? = nodeEvent(at: $0, on: node) {
                step.stage == stage && step.last == last
            } else {
                false
            }
        }
    }

    private func cause(of step: SnapshotStep, on node: NodeID) -> Int? {
        switch step.stage {
        case .taken, .overtaken, .tooLarge: return snapshotStep(.began, upTo: step.last, on: node)
        case .restored:
            return nearestObservation(on: node) {
                if case .snapshotInstalled(let installed) = $0 { installed.last == step.last } else { false }
            }
        case .began:
            // The cause is a `snapshot` command since the previous snapshot. Without one, it is the application of the
            // last entry that the snapshot covers.
            var applied: Int?
            let index = nearest(inLifeOf: node) { index in
                switch nodeEvent(at: index, on: node) {
                case .applied(let entry)? where entry.index == step.last.index && applied == nil: applied = index
                case .snapshot(let earlier)?: return earlier.stage == .began
                default: break
                }
                return command(at: index)?.name == .snapshot && isNamed(node, at: index)
            }
            guard let index, command(at: index) != nil else { return applied }
            return index
        }
    }

    private func cause(of installed: SnapshotInstalled, on node: NodeID) -> Int? {
        nearest(inLifeOf: node) { index in
            if case .snapshotReceived(let received)? = observation(at: index, on: node) {
                return received.last == installed.last && received.leader == installed.leader
            }
            return isDelivery(at: index, to: node, from: installed.leader) {
                $0.kind == .snapshot && $0.last == installed.last
            }
        }
    }

    /// Returns the cause of a full state: a start or a restored snapshot. States that are reported periodically have no
    /// cause.
    private func stateCause(of node: NodeID) -> Int? {
        nearest(until: { isOf(node, $0) }) {
            switch nodeEvent(at: $0, on: node) {
            case .started?: true
            case .snapshot(let step)?: step.stage == .restored
            default: false
            }
        }
    }
}
