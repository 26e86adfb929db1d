import Dispatch
import Platform

/// Reads what the terminal sends, on a thread of its own.
///
/// Only the pause between them tells Esc and a letter from Alt with that letter, and the main thread may be drawing
/// meanwhile.
final class KeyboardReader: Sendable {
    /// Bytes that came together, and when; no bytes if the terminal is gone.
    struct Piece: Sendable {
        let bytes: [UInt8]
        let at: Int64
    }

    private let pieces = Inbox<Piece>()
    private let end = WakingPipe()

    init() {
        let (pieces, end) = (pieces, end.descriptor)
        DispatchQueue(label: "raft-tui.keys", qos: .userInteractive).async {
            var buffer = [UInt8](repeating: 0, count: 4_096)
            while true {
                let isEnding = RealTime.wait(forReadable: [STDIN_FILENO, end])[1] != 0
                if isEnding { return }
                let count = read(STDIN_FILENO, &buffer, buffer.count)
                if count < 0, errno == EINTR || errno == EAGAIN { continue }
                pieces.put(Piece(bytes: Array(buffer[..<max(0, count)]), at: RealTime.now))
                if count <= 0 { return }
            }
        }
    }

    /// A descriptor that becomes readable when there are pieces.
    var descriptor: Int32 { pieces.descriptor }

    /// Returns the pieces since the last call.
    func take() -> [Piece] { pieces.take() }

    /// Leaves everything that comes from now on to other programs.
    func stop() { end.wake() }
}
