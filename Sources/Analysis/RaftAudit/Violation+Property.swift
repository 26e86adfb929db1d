import RaftCore

extension Violation {
    /// The property that the node found violated.
    package var property: Property {
        switch self {
        case .twoLeaders: .electionSafety
        case .committedEntryReplaced: .leaderCompleteness
        case .commitBeyondLog: .stateMachineSafety
        case .diskLost: .promise
        case .invariant: .monotone
        }
    }
}
