import Essentials

/// A run of a test, according to the name of its recording: `test-TIME-NAME-PACKAGE.RANDOM`.
package struct LabRun: Hashable, Sendable {
    package let file: String
    /// The test's name.
    package let test: String
    /// When it began, in nanoseconds since 1970.
    package let began: Int64
    /// The letters and digits in the path of the test's package; empty if it isn't known.
    let package: String

    /// Returns the recorded runs among these files, in the order in which they began.
    package static func all(in files: [String]) -> [LabRun] {
        files.compactMap { LabRun(file: $0) }.sorted { ($0.began, $0.file) < ($1.began, $1.file) }
    }

    private init?(file: String) {
        let parts = file.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 4, parts[0] == "test", let time = Int64(parts[1]) else { return nil }
        (self.file, test, began) = (file, String(parts[2]), time)
        self.package = parts[3].split(separator: ".").dropLast().joined()
    }

    /// Whether the test may be one of the package with this path.
    func belongs(to path: String) -> Bool {
        self.package.isEmpty || self.package == path.filter { $0.isASCII && ($0.isLetter || $0.isNumber) }
    }
}

extension [LabRun] {
    /// Returns the run of a test whose failure was read at this moment; `nil` if that isn't known.
    ///
    /// - Parameters:
    ///   - moment: `nil` if `go test` has reported all failures together at its end.
    ///   - duration: The run's duration in nanoseconds.
    func failed(_ test: String, at moment: Int64?, after duration: Int64 = 0) -> LabRun? {
        let runs = filter { $0.test == test }
        if runs.count < 2 { return runs.first }
        guard let moment else { return nil }
        // The next run begins before the report is read. So look at the middle of the run, at least 10 ms earlier.
        let latest = last { $0.began <= moment - Swift.max(duration / 2, 10_000_000) }
        return latest?.test == test ? latest : nil
    }
}
