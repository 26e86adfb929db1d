import Platform

/// An error whose sentence was printed already. The program exits with status 2.
package struct ReportedFailure: Error {
    /// The program's exit status.
    package let status: Int32

    package init(status: Int32 = 2) { self.status = status }
}

/// An error that ends the program with one sentence on standard error and exit status 2.
package struct Failure: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}

extension Failure {
    /// Checks that this process may open at least as many files as a single node or a watcher needs.
    package static func requireOpenFiles() throws {
        let (limit, needed) = (System.raiseOpenFilesLimit(), 40)
        guard limit < needed else { return }
        throw Failure(
            "only \(limit) open files are allowed, and \(needed) are needed: raise the limit with ulimit -n 1024")
    }
}
