import RaftEvents

extension NodeReport {
    var explanation: Explanation {
        if isRoutine { return Explanation("has a database of \(database)", nil, .background) }
        guard alarms.isEmpty else {
            let names = alarms.joined(separator: " and ")
            return Explanation("has the alarm \(names): database of \(database)", nil, .alarming)
        }
        return Explanation("is \(name) at \(address), version \(version), with a database of \(database)")
    }
}
