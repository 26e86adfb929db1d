import Canvas
import CommandLineIO
import Platform
import Terminal

/// Records the screen in a file for asciinema.
@MainActor
final class ScreenRecorder {
    private let file: LineFile
    private let beginning = RealTime.now
    private var cast: Cast

    var path: String { file.path }

    /// Starts a recording. It replaces the file's content.
    init(path: String, size: Size, theme: Theme) throws {
        file = try LineFile(path)
        let terminal = getenv("TERM").map { String(cString: $0) } ?? ""
        cast = Cast(size: size, timestamp: time(nil), terminal: terminal, theme: theme)
        try write(cast.header)
    }

    /// Writes the changes since the last canvas.
    func record(_ canvas: Canvas, _ theme: Theme) throws {
        try write(cast.record(canvas, theme, at: microseconds))
    }

    /// Ends the recording.
    func close() throws {
        try write(cast.ending(at: microseconds))
        try file.close()
    }

    private var microseconds: Int64 { (RealTime.now - beginning) / 1_000 }

    private func write(_ text: String) throws {
        try file.write(Array(text.utf8))
        try file.flush()
    }
}
