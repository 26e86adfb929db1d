import Foundation
import Platform

/// Reads all that a control client of tmux prints. It has a thread of its own, because tmux would block the pane while the
/// test does other things.
final class TmuxReplies: Sendable {
    /// The lines that a command has printed.
    struct Answer {
        var text = ""
        var isError = false
        /// True if the command has run between the marks around a frame. tmux ignores them, so its screen was half drawn.
        let isInFrame: Bool
    }

    /// `nil` stands for the end of the client.
    private let answers = Inbox<Answer?>()
    /// Has an element after output that ends outside a frame.
    private let outputs = Inbox<Bool>()

    init(from descriptor: Int32) {
        Thread { [self] in
            read(descriptor)
            close(descriptor)
            answers.put(nil)
        }.start()
    }

    /// Waits for the answer to the command that was sent last.
    func next() throws -> Answer {
        var taken = answers.take()
        while taken.isEmpty {
            RealTime.wait(forReadable: [answers.descriptor], nanoseconds: nil)
            taken = answers.take()
        }
        if taken.contains(where: { $0 == nil }) { answers.put(nil) }
        guard let answer = taken[0] else { throw TmuxError(description: "tmux has ended") }
        guard !answer.isError else { throw TmuxError(description: "tmux: \(answer.text)") }
        return answer
    }

    func waitForOutput(nanoseconds: Int64) {
        RealTime.wait(forReadable: [outputs.descriptor], nanoseconds: nanoseconds)
        _ = outputs.take()
    }

    /// An answer is between `%begin` and `%end` or `%error`. Other lines are notifications.
    private func read(_ descriptor: Int32) {
        var marks = FrameMarks()
        var open: (answer: Answer, name: Substring)?
        TmuxReplies.forEachLine(of: descriptor) { bytes in
            guard let name = open?.name, var answer = open?.answer else {
                if bytes.starts(with: "%output ".utf8) {
                    marks.follow(bytes.dropFirst("%output %0 ".count))
                    if !marks.isInFrame { outputs.put(true) }
                } else if bytes.starts(with: "%begin ".utf8) {
                    let name = String(decoding: bytes, as: UTF8.self).dropFirst("%begin ".count)
                    open = (Answer(isInFrame: marks.isInFrame), name)
                }
                return
            }
            let line = String(decoding: bytes, as: UTF8.self)
            answer.isError = line == "%error \(name)"
            if answer.isError || line == "%end \(name)" {
                answers.put(answer)
                open = nil
            } else {
                answer.text += line + "\n"
                open = (answer, name)
            }
        }
    }

    private static func forEachLine(of descriptor: Int32, _ body: (ArraySlice<UInt8>) -> Void) {
        var block = [UInt8](repeating: 0, count: 1 << 16)
        var unread: ArraySlice<UInt8> = []
        while true {
            let count = Platform.read(descriptor, &block, block.count)
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return }
            unread = ArraySlice(Array(unread) + block[..<count])
            while let end = unread.firstIndex(of: UInt8(ascii: "\n")) {
                body(unread[..<end])
                unread = unread[(end + 1)...]
            }
        }
    }
}

/// Follows the marks of synchronized output, which the dashboard writes before and after each frame.
private struct FrameMarks {
    private(set) var isInFrame = false
    /// The number of bytes of ``start`` with which the output ends. A mark can be split between two pieces of output.
    private var matched = 0

    /// The start of both marks, as a control client prints it. `h` or `l` follows.
    private static let start = Array(#"\033[?2026"#.utf8)

    mutating func follow(_ output: ArraySlice<UInt8>) {
        for byte in output {
            if matched == FrameMarks.start.count {
                isInFrame = byte == UInt8(ascii: "h")
                matched = 0
            }
            if byte != FrameMarks.start[matched] { matched = 0 }
            if byte == FrameMarks.start[matched] { matched += 1 }
        }
    }
}
