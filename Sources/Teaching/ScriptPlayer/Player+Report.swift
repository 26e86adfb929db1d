import Basics
import ClusterControl
import Script

extension Player {
    /// Returns the last lines of a run without a screen.
    package func report(of outcome: Outcome) -> [String] {
        switch outcome {
        case .passed(let count): ["passed: \(count.of("expectation", "expectations"))"]
        case .failed(let line, let reason): ["failed: line \(line): \(reason)"] + clusterState.table
        case .unstartable(let reason): [reason]
        }
    }
}
