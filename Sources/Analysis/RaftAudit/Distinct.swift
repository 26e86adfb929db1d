/// Distinct configurations in the order of their insertion. A few are compared one by one. Only many are hashed.
struct Distinct {
    private(set) var all: [KeyHistory.Configuration]
    private var hashed: Set<KeyHistory.Configuration> = []
    /// The slots of the calls that needn't take effect.
    private let optional: UInt128
    /// For each configuration without its optional calls, the sets of optional calls with which it was reached.
    private var spent: [KeyHistory.Configuration: [UInt128]] = [:]

    private static let comparedMax = 16

    /// - Parameter optional: A configuration is left out if it differs from a known one only in that more of these calls
    ///   have taken effect.
    init(_ all: [KeyHistory.Configuration] = [], optional: UInt128 = 0) {
        self.all = all
        self.optional = optional
        guard optional != 0 else { return }
        for configuration in all { spent[core(of: configuration), default: []].append(configuration.done & optional) }
    }

    mutating func insert(_ configuration: KeyHistory.Configuration) {
        if optional != 0 {
            guard !isDominated(configuration) else { return }
            spent[core(of: configuration), default: []].append(configuration.done & optional)
        } else if all.count < Distinct.comparedMax {
            guard !all.contains(configuration) else { return }
        } else {
            if hashed.isEmpty { hashed = Set(all) }
            guard hashed.insert(configuration).inserted else { return }
        }
        all.append(configuration)
    }

    private func isDominated(_ configuration: KeyHistory.Configuration) -> Bool {
        func isReached(_ core: KeyHistory.Configuration) -> Bool {
            spent[core]?.contains { $0 & ~configuration.done == 0 } ?? false
        }
        var core = core(of: configuration)
        if isReached(core) { return true }
        // A fresh effect only limits what can follow.
        guard core.isFresh else { return false }
        core.isFresh = false
        return isReached(core)
    }

    private func core(of configuration: KeyHistory.Configuration) -> KeyHistory.Configuration {
        var core = configuration
        core.done &= ~optional
        return core
    }
}
