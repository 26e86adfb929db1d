import RaftCore

/// Parses single values as scripts write them, for the command line. Returns `nil` for an invalid value.
package enum Value {
    /// A clock's rate: `1/10`, `0.5`, `2`.
    package static func rate(_ text: String) -> Double? { read(text) { (line) throws(ScriptError) in try line.rate() } }

    /// A range of durations: `10ms..30ms`, or one duration for both ends.
    package static func durations(_ text: String) -> ClosedRange<Interval>? {
        read(text) { (line) throws(ScriptError) in try line.durations("it") }
    }

    private static func read<Result>(_ text: String, _ body: (inout LineParser) throws(ScriptError) -> Result)
        -> Result?
    {
        guard var parser = try? LineParser(text, nodes: nil), let result = try? body(&parser) else { return nil }
        return parser.next == nil ? result : nil
    }
}
