import Platform

/// How often a seeded test repeats its check.
public enum Effort {
    /// Returns `quick`, or `thorough` before a release: `make test-release` sets the variable `THOROUGH`.
    public static func rounds(_ quick: UInt64, thorough: UInt64) -> ClosedRange<UInt64> {
        1...(getenv("THOROUGH") == nil ? quick : thorough)
    }
}
