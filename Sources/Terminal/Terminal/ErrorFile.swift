import Platform

/// Redirects standard error to a file while the screen is open, so that errors don't overwrite the screen.
struct ErrorFile {
    /// The file's descriptor; -1 if the file couldn't be created. Then standard error isn't redirected. The file has no
    /// name, so it disappears when the process ends.
    let descriptor: Int32
    /// The original standard error.
    let original: Int32

    init() {
        var template = Array("/tmp/raft-tui-errors-XXXXXX".utf8CString)
        descriptor = mkstemp(&template)
        original = dup(STDERR_FILENO)
        guard descriptor >= 0 else { return }
        unlink(template)
        dup2(descriptor, STDERR_FILENO)
    }

    /// Restores standard error, and prints the errors from the file.
    func show() {
        guard descriptor >= 0 else { return }
        dup2(original, STDERR_FILENO)
        lseek(descriptor, 0, SEEK_SET)
        var buffer = [UInt8](repeating: 0, count: 4_096)
        while true {
            let count = read(descriptor, &buffer, buffer.count)
            guard count > 0 else { break }
            _ = write(STDERR_FILENO, buffer, count)
        }
        close(descriptor)
        close(original)
    }
}
