import Basics
import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script

// The state in which a session has ended. New nodes have other random timeouts, so a replay may end differently. The
// saved script records the state in comments, and the replay is compared with them.

extension Transcript {
    /// Returns a line for each part of the state, such as `members: n1,n2,n3`.
    package func outcome(in state: ClusterState) -> [String] {
        let newest = state.nodes.max { $0.log.end < $1.log.end }
        let store = state.nodes.max { $0.applied < $1.applied }?.store
        let checksum = (store?.keys() ?? []).reduce(FNV1a.offsetBasis) { sum, key in
            FNV1a.hash(ArraySlice(key + [0] + (store?[key]?.shortened ?? []) + [0]), seed: sum)
        }
        return [
            "faults: " + Transcript.list(Faults(state).lastingFaults),
            "options: " + Transcript.list(state.settings?.commands(changing: SettingsChanged(Settings())) ?? []),
            "members: \(newest?.members?.description ?? "unknown")",
            "acknowledged writes: \(state.acknowledgedWrites)",
            "keys: \(store?.count ?? 0), with the checksum \(String(checksum >> 32, radix: 16))",
        ]
    }

    /// Returns the names of the parts in which a replay of `script` has ended differently.
    package func differences(from script: Script, in state: ClusterState) -> [String] {
        let actual = outcome(in: state)
        return script.savedOutcome.filter { !actual.contains($0) }.map { String($0.prefix { $0 != ":" }) }
    }

    private static func list(_ commands: [Command]) -> String {
        commands.isEmpty ? "none" : commands.map { $0.description }.joined(separator: "; ")
    }
}
