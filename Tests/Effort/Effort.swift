import Platform
import Testing

/// How much the tests check. `make test` and `swift test` run a sample, and `make test-more` runs everything.
public enum Effort {
    /// True if the long tests run, and sweeps are whole. `make test-more` sets the variable.
    public static let isWhole: Bool = getenv("RAFT_TUI_ALL_TESTS").map { String(cString: $0) } == "1"

    /// True if the whole sweeps grow further, before a release. `make test-release` sets the variable.
    public static let isThorough: Bool = isWhole && getenv("THOROUGH") != nil

    /// Returns the seeds of a randomized test. The sample has a twentieth of the usual number, and at least one.
    public static func rounds(_ usual: UInt64, thorough: UInt64) -> ClosedRange<UInt64> {
        guard isWhole else { return 1...max(1, usual / 20) }
        return 1...(isThorough ? thorough : usual)
    }

    /// Returns the cases of a sweep. The sample has the first and the last, such as the oldest and the newest release.
    public static func sample<Case>(of cases: some Collection<Case>) -> [Case] {
        let all = Array(cases)
        return isWhole || all.count <= 2 ? all : [all[0], all[all.count - 1]]
    }
}

extension Trait where Self == ConditionTrait {
    /// Leaves a test or a suite to `make test-more`, because it takes seconds without the optimizer.
    public static var long: ConditionTrait { .enabled(if: Effort.isWhole, "make test-more runs it") }
}
