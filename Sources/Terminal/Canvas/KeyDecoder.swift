/// Turns the bytes that a terminal sends into keys, mouse events and pasted text.
///
/// Most keys arrive as escape sequences, and a sequence may arrive in parts. One of unknown meaning is dropped as a whole:
/// its letters never act as keys.
package struct KeyDecoder: Sendable {
    /// Bytes whose meaning depends on what follows.
    private var pending: [UInt8] = []
    /// When ``pending`` is decoded as it is, in nanoseconds; `nil` if nothing is pending.
    package private(set) var deadline: Int64?
    private var paste: Paste?
    private var skip: Skip?
    /// The first bytes of the terminal's answer that is being skipped.
    private var answer: [UInt8] = []
    /// The terminal's background, once it has answered ``Background/query``.
    package private(set) var background: Background?
    /// True if the terminal has answered ``widthQuery`` with two cells.
    package private(set) var hasWideSymbols = false
    /// When the terminal was asked for its background; `nil` if no answer is outstanding.
    package private(set) var askedAt: Int64?
    /// When Esc was pressed last. The rest of a sequence may come after its delay, over a slow connection.
    private var lastEscape: Int64?
    /// Whether ``pending`` is Esc and a letter that came after it, by itself.
    private var isAfterEscape = false
    /// Whether the Esc with which ``pending`` begins has acted as a key already. The rest may still be an answer.
    private var hasEscapeActed = false
    /// The key codes of `TERM`. They take precedence over the usual ones.
    let codes: [[UInt8]: Key]
    /// How long a lone escape character waits for the rest of a sequence, in nanoseconds.
    private let escapeDelay: Int64

    /// How long an incomplete sequence waits for its rest, in nanoseconds.
    private static let partDelay: Int64 = 1_000_000_000
    /// How long pasted text waits for its end. Single keys meanwhile don't extend it.
    private static let pasteDelay: Int64 = 5_000_000_000
    /// The least time that a part of an outstanding answer waits for the rest.
    private static let answerDelay: Int64 = 5_000_000_000
    /// How long after the question its answers are expected, even over a slow connection.
    private static let answerWindow: Int64 = 30_000_000_000
    /// The first bytes of the background's answer, after the escape character. No user types them in one go.
    static let colorStart = Array("]11;".utf8)
    private static let colorBytes = Set(";rg:/#0123456789abcdefABCDEF\u{1b}".utf8)
    /// The number of bytes of an answer that are read.
    private static let answerMax = 40

    /// Input that is dropped up to its end, however long it is.
    enum Skip {
        /// A sequence that is too long for a key.
        case sequence
        /// The terminal's answer to a question, which another program may have asked.
        case answer(isAfterEscape: Bool)
    }

    package init(codes: [[UInt8]: Key] = [:], escapeDelay: Int64 = 25_000_000) {
        (self.codes, self.escapeDelay) = (codes, escapeDelay)
    }

    /// Draws a symbol of ambiguous width (Unicode, UAX #11), asks for the cursor's position, and erases the symbol. Send it
    /// before the question for the background, whose answer then comes last.
    package static let widthQuery: String = "\r\u{2605}\u{1b}[6n\r\u{1b}[K"

    /// Returns the question for the background, which the caller sends to the terminal.
    package mutating func askForBackground(at now: Int64) -> String {
        askedAt = now
        return Background.query
    }

    /// Decodes the bytes that have arrived by `now`, and those whose time is over.
    package mutating func decode(_ bytes: some Collection<UInt8>, at now: Int64) -> [Key] {
        var keys: [Key] = []
        if let deadline, deadline <= now { keys += expire() }
        if bytes.isEmpty { return keys }
        restoreEscape(before: bytes, at: now)
        // A terminal sends Alt with a letter in one go. Here Esc was pressed, and then another key.
        if isEscape, let first = bytes.first, !KeyDecoder.introducers.contains(first),
            askedAt == nil || first != UInt8(ascii: "]"), !bytes.starts(with: KeyDecoder.colorStart)
        {
            keys += pending.map { _ in .escape }
            pending = []
        }
        isAfterEscape = pending.count == 1 && isEscape && bytes.count == 1
        pending += bytes
        var start = 0
        var hasAnswer = false
        while start < pending.count {
            if paste != nil {
                start = continuePaste(from: start, into: &keys)
                continue
            }
            if let skip {
                start = drop(skip, from: start)
                hasAnswer = true
                continue
            }
            let (key, length) = next(in: pending[start...])
            guard length > 0 else { break }
            if case .pasteBegins = key { (paste, deadline) = (Paste(), nil) }
            if case .cursor(let column) = key, askedAt != nil {
                hasAnswer = true
                if column == 3 { hasWideSymbols = true }
            }
            if case .deviceAttributes = key { askedAt = nil }
            if case .skipped(let rest) = key {
                skip = rest
                answer = []
            }
            if case .key(let key) = key { keys.append(key) }
            start += length
        }
        pending.removeFirst(start)
        if start > 0 { hasEscapeActed = false }
        if paste != nil, deadline != nil, bytes.count < 16 { return keys }
        deadline = paste == nil && skip == nil && pending.isEmpty ? nil : now + delay(at: now, isAfterAnswer: hasAnswer)
        return keys
    }

    /// Puts an Esc that has acted as a key back in front of the rest of its sequence, which may come late over a slow
    /// connection. Removes it again if the bytes turn out to be keys.
    private mutating func restoreEscape(before bytes: some Collection<UInt8>, at now: Int64) {
        defer { lastEscape = nil }
        let isColor = bytes.starts(with: KeyDecoder.colorStart)
        if pending.isEmpty, let lastEscape {
            // Long after Esc, a single byte is a key.
            let isExpected = askedAt != nil && (bytes.count > 1 || now - lastEscape < KeyDecoder.answerDelay)
            hasEscapeActed = isColor || isExpected && KeyDecoder.mayBeginAnswer(Array(bytes))
            if hasEscapeActed || now - lastEscape < KeyDecoder.partDelay && KeyDecoder.isRest(bytes) {
                pending = [KeyDecoder.escape]
            }
        } else if hasEscapeActed, !KeyDecoder.mayBeginAnswer(Array(pending.dropFirst()) + bytes) {
            hasEscapeActed = false
            if !KeyDecoder.isRest(Array(pending.dropFirst()) + bytes) { pending.removeFirst() }
        }
    }

    /// Returns how long incomplete input waits for its rest.
    ///
    /// - Parameter isAfterAnswer: Whether it came together with an answer, so that no user has typed it.
    private func delay(at now: Int64, isAfterAnswer: Bool) -> Int64 {
        if paste != nil { return KeyDecoder.pasteDelay }
        // The standard has a sequence that begins with ESC X, but no known terminal sends it.
        let mayBeKeys = isEscape || isAfterEscape || hasEscapeActed || keyAfterEscape == .character("X")
        let usual = isEscape ? escapeDelay : mayBeKeys ? KeyDecoder.partDelay / 5 : KeyDecoder.partDelay
        guard let askedAt else { return usual }
        let window = askedAt + KeyDecoder.answerWindow - now
        if !mayBeKeys || isAfterAnswer { return max(KeyDecoder.answerDelay, window) }
        // Some terminals never answer, so Esc itself waits only briefly.
        let isDue = !isEscape && window > 0 && KeyDecoder.mayBeginAnswer(Array(pending.dropFirst()))
        return isDue ? KeyDecoder.answerDelay : max(usual, KeyDecoder.partDelay / 3)
    }

    /// Whether only Esc is pending, once or several times.
    private var isEscape: Bool { !pending.isEmpty && pending.allSatisfy { $0 == KeyDecoder.escape } }

    /// The key after a pending Esc, such as `O`, which could also begin a sequence; `nil` if it may begin an outstanding
    /// answer.
    private var keyAfterEscape: Key? {
        guard pending.count == 2, pending[0] == KeyDecoder.escape else { return nil }
        let mayBeAnswer = askedAt != nil && KeyDecoder.mayBeginAnswer([pending[1]])
        return mayBeAnswer ? nil : Key(code: UInt32(pending[1]))
    }

    /// Decodes what has waited in vain for its rest.
    private mutating func expire() -> [Key] {
        defer {
            pending = []
            deadline = nil
            paste = nil
            skip = nil
            hasEscapeActed = false
        }
        if let paste { return [paste.key] }
        if skip != nil { return [] }
        if isEscape {
            lastEscape = deadline
            return pending.map { _ in .escape }
        }
        if hasEscapeActed { return pending.dropFirst().map { .character(Character(Unicode.Scalar($0))) } }
        if isAfterEscape, pending.count == 2 { return [.escape, .character(Character(Unicode.Scalar(pending[1])))] }
        if let key = keyAfterEscape { return [.escaped(key)] }
        // The decoder drops an incomplete escape sequence. It turns an incomplete character into U+FFFD.
        return pending[0] == KeyDecoder.escape ? [] : [.character("\u{fffd}")]
    }

    /// Whether these bytes are the rest of an arrow's or a similar key's sequence, whose first byte acted as Esc already.
    private static func isRest(_ bytes: some Collection<UInt8>) -> Bool {
        guard bytes.count > 1, let first = bytes.first, introducers.contains(first) else { return false }
        let decoded = KeyDecoder().next(in: ([escape] + bytes)[...])
        guard case .key(let key) = decoded.0, decoded.1 == bytes.count + 1 else { return false }
        return !key.isText
    }

    /// Drops the pending bytes from `start` on, up to the end of what is skipped. Returns the index of the first byte after
    /// them.
    private mutating func drop(_ what: Skip, from start: Int) -> Int {
        var isAfterEscape = if case .answer(let isAfter) = what { isAfter } else { false }
        for index in start..<pending.count {
            let byte = pending[index]
            if case .sequence = what {
                guard !(0x20..<0x40).contains(byte) else { continue }
                skip = nil
                return byte < 0x20 ? index : index + 1
            }
            if byte == 0x07 || byte == KeyDecoder.escape { background = Background(answer: answer) ?? background }
            let isSecondColon = byte == UInt8(ascii: ":") && answer.contains(byte)
            let isEnd = byte == 0x07 || isAfterEscape && byte == 0x5c
            // A colour that is cut short mustn't swallow the keys after it.
            if isEnd
                || askedAt != nil && answer.first == UInt8(ascii: "1")
                    && (isAfterEscape || !KeyDecoder.colorBytes.contains(byte) || isSecondColon)
            {
                skip = nil
                if isAfterEscape, byte == UInt8(ascii: "[") { pending.insert(KeyDecoder.escape, at: index) }
                return isEnd ? index + 1 : index
            }
            if answer.count < KeyDecoder.answerMax { answer.append(byte) }
            isAfterEscape = byte == KeyDecoder.escape
        }
        if case .answer = what { skip = .answer(isAfterEscape: isAfterEscape) }
        return pending.count
    }

    // MARK: - Pasted text

    /// Pasted text, so far.
    private struct Paste {
        static let end: [UInt8] = [KeyDecoder.escape] + "[201~".utf8
        /// Maximum length in bytes.
        static let lengthMax = 1 << 20

        var bytes: [UInt8] = []
        /// The number of bytes at the end that may be the beginning of ``end``.
        var endLength = 0

        var key: Key {
            bytes.count > Paste.lengthMax ? .pasteTooLong : .paste(String(decoding: bytes, as: UTF8.self))
        }

        mutating func add(_ new: some Collection<UInt8>) {
            if bytes.count <= Paste.lengthMax { bytes += new }
        }
    }

    /// Adds the pending bytes from `start` on to the pasted text, up to its end. Returns the index of the first byte
    /// after them.
    private mutating func continuePaste(from start: Int, into keys: inout [Key]) -> Int {
        guard var paste = paste.take() else { return start }
        defer { self.paste = paste.endLength == Paste.end.count ? nil : paste }
        for index in start..<pending.count {
            if pending[index] == Paste.end[paste.endLength] {
                paste.endLength += 1
                guard paste.endLength == Paste.end.count else { continue }
                keys.append(paste.key)
                return index + 1
            }
            paste.add(Paste.end[..<paste.endLength])
            paste.endLength = pending[index] == KeyDecoder.escape ? 1 : 0
            if paste.endLength == 0 { paste.add(CollectionOfOne(pending[index])) }
        }
        return pending.count
    }
}
