// The events that need more than a line of the table.

extension MessageWords {
    /// A candidate that is ignored with fewer ticks left may have heard the leader as late as the voter.
    private static let ticksMin = 3

    var ownTerm: Int? { number(after: "term", inBrackets: true) }
    var ownLeadership: EtcdEvent? { member.flatMap { id in firstNumber.map { .leader(id, term: $0) } } }
    var idAndTerm: (String, Int)? { firstID.flatMap { id in number(after: "at term").map { (id, $0) } } }

    var change: EtcdEvent? {
        let ids = rest.split(separator: " ").filter { EtcdMessage.isID($0) }.map(String.init)
        return ids.count < 2 ? nil : number(after: "at term").map { .leader(ids[1], term: $0, after: ids[0]) }
    }

    var laterTerm: EtcdEvent? {
        guard rest.has(" message with higher term from "), let id = firstID, let term = number(after: "[term") else {
            return nil
        }
        return .laterTerm(term, from: id, message: "Msg" + rest.prefix { $0.isLetter })
    }

    var position: EtcdEvent? {
        guard let term = number(after: "logterm", inBrackets: true),
            let index = number(after: "index", inBrackets: true)
        else { return .routine }
        return .position(term: term, index: index, peer: idAndTerm?.0)
    }

    var ignoredCandidate: EtcdEvent? {
        guard let id = firstID, number(after: "remaining ticks") ?? 0 > MessageWords.ticksMin else { return position }
        return .ignored(candidate: id)
    }

    /// Raft writes the IDs here in decimal digits. While the configuration changes, there are two lists.
    var voters: EtcdEvent? {
        let lists = rest.prefix { $0.isNumber || " ()&".contains($0) }
        guard let end = lists.lastIndex(of: ")") else { return nil }
        let ids = Set(lists[..<end].split { !$0.isNumber }.compactMap { UInt64($0) }.map { String($0, radix: 16) })
        return ids.isEmpty ? .routine : .voters(ids.sorted())
    }

    /// Without its end, the name was cut.
    var publishedName: String? {
        let text = field("local-member-attributes")?.part(after: "{Name:") ?? rest[...]
        return text.firstIndex { $0 == " " || $0 == "}" }.map { String(text[..<$0]) }
    }

    /// etcd ends by the signal that has stopped it.
    var serviceEnd: EtcdEvent {
        if rest.hasPrefix("killed, status=15/") || rest.hasPrefix("killed, status=2/") { return .signalled }
        return !pattern.words.hasSuffix("code=") || rest.hasPrefix("exited, status=0/") ? .closed : .crashed
    }

    /// False for other services, such as those that back up or defragment etcd.
    var describesEtcd: Bool {
        let description = rest.lowercased().split(separator: " - ", omittingEmptySubsequences: false)[0].prefix {
            $0 != "."
        }
        return ["", " server", " service", " key-value store"].contains(description)
    }

    /// zap repeats such an error in a line with its level.
    var levellessCrash: EtcdEvent? { field("level") == nil ? .crashed : nil }

    var hasFatalLevel: Bool {
        ["panic", "fatal", "dpanic"].contains(field("level")?.lowercased()) && field("msg") != nil
    }

    var slowRequest: EtcdEvent? {
        let text = pattern.words.hasSuffix("[") ? rest[...] : rest.part(after: " took too long (")
        return duration(in: "took", or: text).map { .slowRequest($0) }
    }

    func failure(isProbe: Bool = false) -> EtcdEvent? {
        let error = error
        if error.has("permanently removed") { return .expelled }
        // A probe without an error has no result yet. A request that the writer has cancelled shows nothing of the peer.
        if isProbe && (error.isEmpty || error.has("<nil>")) || error.has("canceled") && !error.has("Timeout") {
            return .routine
        }
        return peer.map { .failure(peer: $0, EtcdEvent.Break(error), isProbe: isProbe) }
    }

    var ignoredRequest: EtcdEvent? {
        let way = EtcdEvent.Break(rest)
        return [.otherCluster, .otherVersion].contains(way) ? peer.map { .failure(peer: $0, way, isProbe: false) } : nil
    }

    var clockDrift: EtcdEvent? {
        peer.flatMap { id in
            duration(in: "clock-drift", or: rest.part(after: "[")).map { .clockDrift(peer: id, by: $0) }
        }
    }

    var addition: EtcdEvent? {
        guard let id = id("added-peer-id") ?? id("recovered-remote-peer-id") ?? firstID else { return nil }
        let isLearner = (field("added-peer-is-learner") ?? field("recovered-remote-peer-is-learner")) == "true"
        return (pattern.words + rest).has(" from store")
            ? .known(id, isLearner: isLearner) : .added(id, isLearner: isLearner)
    }

    /// etcd calls the network overloaded also when the other member is down.
    var fullBuffer: EtcdEvent { field("remote-peer-active") == "false" ? .routine : .notice(.buffers) }
}
