import Basics
import ClusterControl
import KeyValue
import RaftCore
import RaftEvents
import Script

// The state in which a session has ended. New nodes have other random timeouts, so a replay may end differently. The
// saved script records the state in comments, and the replay is compared with them.

extension Transcript {
    /// Returns a comment for each part of the state, such as `members: n1,n2,n3`.
    ///
    /// The traffic's writes depend on the timing, and differ in each replay. After traffic, only the user's values are
    /// compared.
    func outcome(in state: ClusterState, with faults: Faults) -> [String] {
        let data = state.hasTrafficWrites ? [Transcript.userValues(in: state)] : Transcript.allWrites(in: state)
        return (Transcript.conditions(in: state, with: faults) + data).map { Script.outcomeMark + $0 }
    }

    /// Returns the names of the parts in which a replay of `script` has ended differently.
    package func differences(from script: Script, in state: ClusterState) -> [String] {
        let data = Transcript.allWrites(in: state) + [Transcript.userValues(in: state)]
        let actual = Transcript.conditions(in: state, with: Faults(state)) + data
        return script.savedOutcome.filter { !actual.contains($0) }.map { String($0.prefix { $0 != ":" }) }
    }

    private static func conditions(in state: ClusterState, with faults: Faults) -> [String] {
        let newest = state.nodes.max { $0.log.end < $1.log.end }
        return [
            "faults: " + list(faults.lastingFaults),
            "options: " + list(state.settings?.commands(changing: SettingsChanged(Settings())) ?? []),
            "members: \(newest?.members?.description ?? "unknown")",
        ]
    }

    private static func allWrites(in state: ClusterState) -> [String] {
        let store = newestStore(in: state)
        return [
            "acknowledged writes: \(state.acknowledgedWrites)",
            "keys: \(store.count), with the checksum \(checksum(of: store.keys(), in: store))",
        ]
    }

    private static func userValues(in state: ClusterState) -> String {
        let store = newestStore(in: state)
        let keys = store.keys().filter { Owner(ofKey: $0) == .user }
        return "values: \(keys.count) besides the traffic's, with the checksum \(checksum(of: keys, in: store))"
    }

    private static func newestStore(in state: ClusterState) -> StoreState {
        state.nodes.max { $0.applied < $1.applied }?.store ?? StoreState()
    }

    private static func checksum(of keys: [Bytes], in store: StoreState) -> String {
        let sum = keys.reduce(FNV1a.offsetBasis) { sum, key in
            FNV1a.hash(ArraySlice(key + [0] + (store[key]?.shortened ?? []) + [0]), seed: sum)
        }
        return String(sum >> 32, radix: 16)
    }

    private static func list(_ commands: [Command]) -> String {
        commands.isEmpty ? "none" : commands.map { $0.description }.joined(separator: "; ")
    }
}
