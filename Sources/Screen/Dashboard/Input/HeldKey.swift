import Canvas

/// Recognises a key that is held in a task, so that its repeats can be joined into one move.
///
/// A held key arrives once, again after a delay of about half a second, and then many times a second. Only the third
/// press reveals that the key is held, so the task's script from before the first two presses is remembered.
struct HeldKey: Sendable {
    private struct Press: Sendable {
        let key: Key
        let time: Int64
        /// The task's script before the press.
        let script: String
    }

    private var presses: [Press] = []
    /// The task's script before the key went down; `nil` unless the key is held.
    private(set) var scriptBefore: String?

    /// The longest delay before a key's first repeat, and between later repeats, in nanoseconds.
    private static let firstDelayMax: Int64 = 750_000_000
    private static let gapMax: Int64 = 100_000_000

    mutating func note(_ key: Key, at time: Int64, script: String) {
        defer { presses = presses.suffix(1) + [Press(key: key, time: time, script: script)] }
        guard let last = presses.last, last.key == key, time - last.time <= HeldKey.firstDelayMax else {
            self = HeldKey()
            return
        }
        guard scriptBefore == nil, presses.count == 2 else { return }
        let isFromProgram = time - presses[0].time < Keyboard.programGap
        if time - last.time < HeldKey.gapMax, !isFromProgram { scriptBefore = presses[0].script }
    }
}
