import KeyValue
import RaftCore
import RaftEvents

// The commands that caused events. A command is identified by its text, because traces contain nothing else of it.

extension CauseSearch {
    func command(at index: Int) -> CommandDone? {
        if case .command(let command) = events[index].kind { command } else { nil }
    }

    /// Returns the index of the last command for which `fits` is true.
    func nearestCommand(_ fits: (CommandDone) -> Bool) -> Int? {
        nearest { command(at: $0).map(fits) ?? false }
    }

    /// Whether `command`, the event at `index`, refers to `node`: by its number, or as `leader` while `node` led.
    func isNamed(_ node: NodeID, by command: CommandDone, at index: Int) -> Bool {
        if command.hasNumber(of: node) { return true }
        return command.namesLeader && isLeading(node, before: index)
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

    /// Returns the last command that affects `node`: one called `name` that names this node or has no arguments, or one
    /// of `unnamed` with any arguments.
    func order(_ name: CommandName, of node: NodeID, orAnyOf unnamed: [CommandName] = []) -> Int? {
        nearest { index in
            guard let command = command(at: index), let called = command.name else { return false }
            if unnamed.contains(called) { return true }
            return called == name && (command.isForAll || isNamed(node, by: command, at: index))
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
                return command.name == .undo || command.has(.startsNodes) && isNamed(node, by: command, at: index)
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
            case .command(let command):
                isFound =
                    command.name?.rawValue == how.rawValue && isNamed(node, by: command, at: index)
                    || command.name == .reset && how == .wipe
                return isFound || command.has(.startsNodes) && command.hasNumber(of: node)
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

extension CommandDone {
    private var words: [Substring] { text.split(separator: " ") }

    func hasNumber(of node: NodeID) -> Bool {
        let number = "\(node.rawValue)"
        return words.dropFirst().contains { $0 == number }
    }

    /// Whether it has no arguments. `free-timer`, for example, then affects all nodes.
    var isForAll: Bool { !text.contains(" ") }

    /// Whether one of its arguments is `leader`.
    var namesLeader: Bool { words.dropFirst().contains("leader") }

    /// Whether it affects the link from `from` to `to`: it names this link, or no link at all.
    func names(from: NodeID, to: NodeID) -> Bool {
        let links = words.dropFirst().compactMap(LinkWord.init)
        return links.isEmpty || links.contains { $0.means(from, to) }
    }

    /// Whether this command made a client send `call`.
    func asks(_ call: ClientCall) -> Bool {
        let request = call.request.line
        guard text.hasPrefix(request) else { return false }
        let rest = text.dropFirst(request.count)
        guard rest.isEmpty || rest.hasPrefix(" ") else { return false }
        // A command without `as` comes from the default client.
        let words = rest.split(separator: " ")
        guard let name = words.firstIndex(of: "as").map({ words[($0 + 1)...] })?.first else { return true }
        return name == Word.quoted(Bytes(call.client.utf8))
    }

    /// A link as it is written in a command: `1-3` for both directions, `leader>2` for one.
    private struct LinkWord {
        let from: Substring
        let to: Substring
        let isBothWays: Bool

        init?(_ word: Substring) {
            guard let middle = word.firstIndex(where: { $0 == "-" || $0 == ">" }) else { return nil }
            (from, to) = (word[..<middle], word[word.index(after: middle)...])
            isBothWays = word[middle] == "-"
        }

        func means(_ from: NodeID, _ to: NodeID) -> Bool {
            isNamed(self.from, from) && isNamed(self.to, to)
                || isBothWays && isNamed(self.from, to) && isNamed(self.to, from)
        }

        private func isNamed(_ word: Substring, _ node: NodeID) -> Bool {
            word == "leader" || word == "\(node.rawValue)"
        }
    }
}
