import Platform

/// A program of the user's.
package enum ChildProgram {
    /// Runs the program, which writes errors where this one does, unless it is to be silent.
    package static func run(
        _ name: String, _ arguments: [String], _ environment: [String: String], isSilent: Bool = false,
        _ handle: (ArraySlice<UInt8>) -> Void
    ) throws -> Int32 {
        do {
            return try ChildProcess.run(
                name, arguments, environment: environment, errors: isSilent ? nil : STDERR_FILENO, group: getpgrp()
            ) { bytes in
                handle(bytes)
                return true
            }
        } catch { throw Failure("can't start \(name): \(error)") }
    }
}
