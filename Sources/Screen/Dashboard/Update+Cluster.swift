import Canvas
import ClusterControl
import KeyValue
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

// The keys that partition the cluster, write to it, and change its size.

extension Model {
    // MARK: - Partition

    /// The nodes that the partition in the preview cuts off; `nil` without a preview.
    var plannedSide: NodeSet? { if case .partition(let side) = mode { side } else { nil } }

    /// Opens the preview of a partition in which the leader is in the minority.
    mutating func planPartition() {
        guard past == nil || canBranch else { return reject(Model.pastNotice) }
        guard clusterState.nodes.count > 1 else { return reject("a partition needs two nodes: # starts more") }
        mode = .partition(clusterState.minority(around: clusterState.leader?.id ?? viewport.selected))
        unconfirmed = pressed
    }

    mutating func choosePartition(_ key: Key, _ side: NodeSet) {
        notice = Notice("")
        unconfirmed = nil
        if let number = key.digit {
            guard let node = clusterState.nodes.first(where: { $0.id.rawValue == number })?.id else {
                return reject("there is no n\(number)")
            }
            let moved = side.contains(node) ? side.subtracting([node]) : side.union([node])
            guard !moved.isEmpty, moved.count < clusterState.nodes.count else {
                return reject("\(node) is alone on its side: move another node there first")
            }
            mode = .partition(moved)
        } else if key == .character("|") || key == .enter {
            mode = .watching
            order(clusterState.partition(cuttingOff: side))
        } else if key == .character("M") {
            press(key)
        } else {
            mode = .watching
            if key != .escape { press(key) }
        }
    }

    /// Whether a leader without a majority steps down, and `M` can change that.
    var canKeepTwoLeaders: Bool {
        lecture == nil && limits[.options] == nil && present.settings?.options.contains("checkquorum") == true
    }

    /// Switches between the paper's Raft and that of production systems.
    mutating func switchMode() {
        let isOn = present.settings?.mode == .paper
        let advice =
            present.groups.count > 1 ? ": a new partition leaves two leaders" : ": a cut-off leader stays leader"
        notice = Notice("PreVote and CheckQuorum are " + (isOn ? "on" : "off" + advice))
        // Watched processes may be of version 2b6967e, which rejects that option.
        let changes = OptionChange.paperMode(!isOn).filter { !audit.isMidway || $0 != .stayCandidate(!isOn) }
        for change in changes { perform(.option(change)) }
    }

    // MARK: - Writes

    private static let writtenKey = Bytes("x".utf8)

    /// The number after the highest one that was written to the key `x`.
    var nextValue: Int64 {
        let key = Model.writtenKey
        let sent = shownService.operations.suffix(20).compactMap { operation -> Bytes? in
            if case .write(.set(key, let value)) = operation.call.request { value } else { nil }
        }
        let values = sent + clusterState.nodes.compactMap { $0.store[key] }
        let numbers = values.compactMap { Int32(String(decoding: $0, as: UTF8.self)) }.map { Int64($0) }
        // The events of the last press may not have arrived yet.
        return max(lastWritten, numbers.max() ?? 0) + 1
    }

    /// Writes the next number to the key `x`, at this node or else at any.
    mutating func writeNext(at node: NodeID?) {
        lastWritten = nextValue
        let request = Request.write(.set(key: Model.writtenKey, value: Bytes("\(lastWritten)".utf8)))
        order(.client(ClientCommand(request, via: node.map { .node($0) }, isBackground: true)))
    }

    // MARK: - The number of nodes

    /// Why the cluster can't be replaced by one of another size; `nil` if it can.
    var resizeRefusal: String? {
        if isReplay { return "a replay can't be changed: start raft-tui without a trace" }
        if display.isWriting { return "the line cluster of your script sets the number of nodes" }
        return sizeLimit ?? (hasPhones ? nil : limits[.reset])
    }

    /// Whether a client has written to this cluster, or its disks had data at the start.
    private var hasData: Bool { present.hasData || chronicle.service.operations.contains { !$0.call.request.isRead } }

    /// Starts a new cluster of this size, after asking if that deletes data. Without a size, asks for one.
    mutating func resize(to count: Int?) {
        if let resizeRefusal { return reject(resizeRefusal) }
        guard let count, !hasData, lecture == nil else {
            mode = .size(count)
            return
        }
        effects.append(.newCluster(count))
    }

    /// The question while a new cluster is offered.
    func sizeQuestion(for count: Int?) -> String {
        let loss = lecture != nil ? "ends the lesson" : hasData ? "deletes all data" : nil
        guard let count else {
            return "How many nodes?" + (loss.map { " A new cluster \($0)." } ?? " A new cluster starts.")
        }
        return "Start \(count.of("new node", "new nodes"))?" + (loss.map { " That \($0)." } ?? "")
    }

    mutating func chooseSize(_ key: Key, _ offered: Int?) {
        // The key that has led here may be held.
        if key == .enter || key == .character("#") { return }
        mode = .watching
        guard let count = offered == nil ? key.digit : key == .character("y") ? offered : nil, count > 0 else {
            notice = Notice("the cluster stays as it is")
            return
        }
        effects.append(.newCluster(count))
    }

    /// Continues on a new cluster of ordinary nodes. Like the first one, it slows down when it has a leader.
    mutating func adoptNewCluster(limits: [Capability: String]) {
        replaceNodes(byPhones: false, limits: limits)
        ended?.isClusterUsed = false
        slowsTo = limits[.clock] == nil ? speed : nil
        notice = Notice("")
    }
}

extension Key {
    /// The number of a digit's key.
    var digit: Int? { if case .character(let letter) = self, letter.isASCII { letter.wholeNumberValue } else { nil } }
}

extension ClusterState {
    /// Whether any node has a key, or a log with a client's write.
    var hasData: Bool {
        nodes.contains { $0.store.count > 0 || $0.snapshot != nil || $0.log.last.rawValue > $0.term.rawValue }
    }
}
