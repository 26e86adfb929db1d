/// The files that this process can still open. Pipes and SwiftNIO's event loops end the process if they get none.
package enum SpareFiles {
    /// Returns true if this many more files can be open at once. It tries, because HTTP clients can hold any number.
    package static func suffice(for count: Int) -> Bool {
        var opened: [Int32] = []
        defer { for file in opened { close(file) } }
        while opened.count < count {
            let file = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 0)
            guard file >= 0 else { return errno != EMFILE }
            opened.append(file)
        }
        return true
    }

    /// The sentence for a lack of files that the limit alone doesn't explain.
    package static func shortage(for purpose: String) -> String {
        "too many files are open for \(purpose): close some HTTP clients, or restart with a higher ulimit -n"
    }
}
