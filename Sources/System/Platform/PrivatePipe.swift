/// A pipe whose ends no other process inherits.
package struct PrivatePipe: Sendable {
    package let reader: Int32
    package let writer: Int32

    /// - Parameter isBlocking: Whether reading waits for data, and writing waits for room.
    package init(isBlocking: Bool = true) throws(SystemError) {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { throw SystemError() }
        for end in ends {
            _ = fcntl(end, F_SETFD, FD_CLOEXEC)
            if !isBlocking { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
        }
        (reader, writer) = (ends[0], ends[1])
    }

    /// Asks for a buffer of this size. Only Linux has that setting.
    package func enlarge(to bytes: Int32) {
        #if os(Linux)
            // F_SETPIPE_SZ, which the headers define only for GNU programs.
            _ = fcntl(writer, 1_031, bytes)
        #endif
    }

    /// Creates a pipe that wakes a thread. Without it, the program can't work.
    package static func forWaking() -> PrivatePipe {
        do { return try PrivatePipe(isBlocking: false) } catch { preconditionFailure("can't create a pipe: \(error)") }
    }
}
