import KeyValue
import RaftCore
import RaftEvents

// The commands that caused events.

extension CauseSearch {
    /// Returns the command of the event at `index`; `nil` for other events, and for text that isn't a command.
    func command(at index: Int) -> Command? {
        if case .command(let done) = events[index].kind { done.command } else { nil }
    }

    /// Returns the index of the last command for which `fits` is true.
    func nearestCommand(_ fits: (Command) -> Bool) -> Int? {
        nearest { command(at: $0).map(fits) ?? false }
    }

    /// Whether the command at `index` refers to `node`: by its number, or as `leader` while `node` led.
    func isNamed(_ node: NodeID, at index: Int) -> Bool {
        let nodes = command(at: index)?.meaning.nodes ?? []
        return nodes.contains(.node(node)) || nodes.contains(.leader) && isLeading(node, before: index)
    }

    /// Whether `node` leads just before `index`; without `index`, just before ``event``. Besides changes of role, this
    /// considers events that only leaders or only other nodes emit, because they can come before the change of role.
    func isLeading(_ node: NodeID, before index: Int? = nil) -> Bool {
        var isLeading = false
        _ = nearestObservation(on: node, before: index) {
            switch $0 {
            case .roleChanged(let change): isLeading = change.role == .leader
            case .progressed, .readRound, .heldBack: isLeading = true
            case .timerSet, .appendRejected: isLeading = false
            default: return false
            }
            return true
        }
        return isLeading
    }

    /// Returns the last command that affects `node`: one called `name` that names this node or none, or one
    /// of `unnamed` with any arguments.
    func order(_ name: CommandName, of node: NodeID, orAnyOf unnamed: [CommandName] = []) -> Int? {
        nearest { index in
            guard let command = command(at: index) else { return false }
            if unnamed.contains(command.name) { return true }
            return command.name == name && (command.meaning.nodes.isEmpty || isNamed(node, at: index))
        }
    }

    // MARK: - Nodes

    /// Returns the command that started `node`, or the start of the cluster. `nil` if the node restarted without a
    /// command.
    func startCause(of node: NodeID) -> Int? {
        var wasDown = false
        let index = nearest { index in
            switch events[index].kind {
            case .began: return true
            case .node(let id, _, .stopped), .node(let id, _, .failed):
                if id == node { wasDown = true }
                return false
            case .command(let command):
                return command.name == .undo || command.has(.startsNodes) && isNamed(node, at: index)
            default: return false
            }
        }
        // A node that was down since the start of the cluster has restarted without a command.
        guard let index, wasDown, isBeginning(index) else { return index }
        return nil
    }

    /// Returns the command that stopped `node`. The search ends at the node's previous stop, or at a command that
    /// started it.
    func stopCause(of node: NodeID, _ how: CrashKind) -> Int? {
        var isFound = false
        let index = nearest { index in
            switch events[index].kind {
            case .began: return true
            case .node(let id, _, .stopped): return id == node
            case .command(let done):
                guard let command = done.command else { return false }
                isFound = command.crash == how && (command == .reset || isNamed(node, at: index))
                return isFound || command.has(.startsNodes) && command.meaning.nodes.contains(.node(node))
            default: return false
            }
        }
        return isFound ? index : nil
    }

    /// Returns the cause of a node's failure: a disk fault, a snapshot installed in the same turn, or what started the
    /// node.
    func failureCause(of node: NodeID) -> Int? {
        var isFound = false
        let index = nearest { index in
            switch nodeEvent(at: index, on: node) {
            case .disk(let condition)?:
                isFound = condition != .ok
                return true
            case .raft(.snapshotInstalled)?: isFound = isTogether(index)
            default: break
            }
            return isFound || isBeginning(index)
        }
        return isFound ? index : startCause(of: node)
    }

    // MARK: - Links

    func cause(of state: LinkState) -> Int? {
        nearest { index in
            if isBeginning(index) { return true }
            guard let command = command(at: index) else { return false }
            return command.has(.changesLinks) && command.names(from: state.from, to: state.to)
        }
    }
}

extension Command {
    /// The way in which the command stops nodes; `nil` if it stops none.
    fileprivate var crash: CrashKind? {
        switch self {
        case .nodes(.kill, _): .kill
        case .nodes(.power, _): .power
        case .nodes(.wipe, _), .reset: .wipe
        default: nil
        }
    }

    /// Whether it affects the link from `from` to `to`: it names this link, or no link at all.
    func names(from: NodeID, to: NodeID) -> Bool {
        if name == .latency || name == .loss, case .node(let node)? = meaning.nodes.first {
            return node == from || node == to
        }
        let links = meaning.links
        return links.isEmpty
            || links.contains { $0.mayLead(from: from, to: to) || $0.isBothWays && $0.mayLead(from: to, to: from) }
    }

    /// Whether this command made a client send `call`. A dashboard has cut the call's very long values.
    func asks(_ call: ClientCall) -> Bool {
        guard case .client(let command) = self else { return false }
        return command.client == call.client && command.request.shortened == call.request.shortened
    }
}

extension LinkReference {
    /// Whether it can mean this direction. Any node may have been the leader.
    fileprivate func mayLead(from sender: NodeID, to receiver: NodeID) -> Bool {
        [.leader, .node(sender)].contains(from) && [.leader, .node(receiver)].contains(to)
    }
}
