import RaftCore

extension SettingsChanged {
    /// Returns the commands that change a cluster's settings from `former` to these.
    package func commands(changing former: SettingsChanged) -> [Command] {
        let switches: [(name: String, change: (Bool) -> OptionChange)] = [
            ("prevote", OptionChange.preVote), ("checkquorum", OptionChange.checkQuorum), ("noop", OptionChange.noop),
            ("lease", OptionChange.lease), ("stay-candidate", OptionChange.stayCandidate),
            ("back-by-one", OptionChange.backByOne),
        ]
        var changes: [OptionChange] = []
        for (name, change) in switches where options.contains(name) != former.options.contains(name) {
            changes.append(change(options.contains(name)))
        }
        if electionTimeout != former.electionTimeout, let low = electionTimeout.first, let high = electionTimeout.last,
            low <= high
        {
            changes.append(.electionTimeout(low...high))
        }
        if heartbeat != former.heartbeat { changes.append(.heartbeat(heartbeat)) }
        if snapshotEvery != former.snapshotEvery { changes.append(.snapshotEvery(snapshotEvery)) }
        if snapshotTrailing != former.snapshotTrailing, let snapshotTrailing {
            changes.append(.snapshotTrailing(snapshotTrailing))
        }
        if entriesPerMessage != former.entriesPerMessage { changes.append(.entriesPerMessage(entriesPerMessage)) }
        let rules = Rule.allCases.filter { rulesOff.contains($0.name) != former.rulesOff.contains($0.name) }
        return changes.map { .option($0) } + rules.map { .rule($0, isOn: !rulesOff.contains($0.name)) }
    }
}
