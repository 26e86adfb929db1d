import KeyValue

extension Bytes {
    /// The bytes that an excerpt keeps at each of its places. A few such parts are more than any cell shows.
    private static let excerptReach = 100

    /// Returns what a cell may need of a long value: its beginning, its end, and the parts in which it first differs from
    /// each of `others`. Measuring whole values for each drawing would be too slow.
    package func excerpt(beside others: @autoclosure () -> [Bytes] = []) -> Bytes {
        let reach = Bytes.excerptReach
        guard count > 4 * reach else { return self }
        let differences = others().filter { $0 != self }.map { zip(self, $0).prefix { $0 == $1 }.count }
        var excerpt = Bytes()
        var end = 0
        for place in ([0, count] + differences).sorted() {
            let start = Swift.max(end, startOfScalar(at: place - reach))
            if start > end { excerpt += "…".utf8 }
            end = Swift.max(start, startOfScalar(at: place + reach))
            excerpt += self[start..<end]
        }
        return excerpt
    }
}
