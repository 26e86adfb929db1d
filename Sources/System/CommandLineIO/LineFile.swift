import Platform

/// A file that grows line by line, such as a trace. Its former content stays until the first lines replace it, so that a
/// failed start destroys nothing. If it can't grow, it ends with a whole line.
package final class LineFile {
    package let path: String
    private var file: Int32
    private var buffer: [UInt8] = []
    private var hasFormerContent = true

    private static let bufferMax = 1 << 16

    /// - Throws: ``WriteError``. So do all functions.
    package init(_ path: String) throws {
        self.path = path
        file = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o666)
        guard file >= 0 else { throw WriteError(path: path) }
    }

    deinit { try? close() }

    /// Adds whole lines, which may stay in the buffer until ``flush()`` or ``close()``.
    package func write(_ lines: some Sequence<UInt8>) throws {
        buffer += lines
        if buffer.count >= LineFile.bufferMax { try flush() }
    }

    package func flush() throws {
        guard !buffer.isEmpty else { return }
        // A device can't be truncated, and needn't be.
        if hasFormerContent { _ = ftruncate(file, 0) }
        hasFormerContent = false
        defer { buffer.removeAll(keepingCapacity: true) }
        do { try Files.append(lines: buffer, to: file) } catch { throw WriteError(path: path, cause: error) }
    }

    package func close() throws {
        guard file >= 0 else { return }
        try flush()
        defer { file = -1 }
        guard Platform.close(file) == 0 else { throw WriteError(path: path) }
    }
}
