/// Joins lines that belong together: those that a terminal has wrapped, and JSON objects over several lines.
struct RecordReader {
    /// The width at which the file's lines were wrapped; `nil` if they weren't.
    private let width: Int?
    /// True if the lines were wrapped at spaces, which may be gone.
    private let isWrappedAtSpaces: Bool
    private var record: [UInt8] = []
    private var number = 0
    private var lineCount = 0
    private var state = State.single

    private enum State: Equatable {
        case single
        /// Within an object, whose first line has this indentation.
        case object(indentation: Int)
        /// After a line that fills the width.
        case wrapped
        /// After a line that ends within a value of zap's.
        case cut
    }

    /// Larger objects aren't lines of a log.
    private static let linesMax = 500
    /// Narrower terminals than this don't exist.
    private static let widthMin = 40
    /// Each text has a longest line, so one alone shows no width.
    private static let joinsMin = 2

    /// - Parameter sample: The beginning of the file.
    init(sample: [UInt8]) {
        let lines = sample.split(separator: 10, omittingEmptySubsequences: false).dropLast().map { line in
            line.last == 13 ? line.dropLast() : line
        }
        let widths = lines.map { line in line.reduce(0) { $0 + ($1 & 0xc0 == 0x80 ? 0 : 1) } }
        let widest = widths.max() ?? 0
        // A line that fills the width goes on in the next one, which doesn't look like a beginning.
        var joins = 0
        for index in lines.indices.dropLast() where widths[index] == widest {
            let next = lines[index + 1]
            joins += lines[index].withUnsafeBytes { line in
                next.withUnsafeBytes { RecordReader.evidence(that: LineBytes(line), goesOnIn: LineBytes($0)) }
            }
        }
        width = widest >= RecordReader.widthMin && joins >= RecordReader.joinsMin ? widest : nil
        // zap writes spaces only within values.
        let open = lines.filter { $0.withUnsafeBytes { LineBytes($0).endsInObject } }
        isWrappedAtSpaces =
            open.count > RecordReader.joinsMin && open.allSatisfy { $0.withUnsafeBytes { LineBytes($0).endsInValue } }
    }

    private static func evidence(that line: LineBytes, goesOnIn next: LineBytes) -> Int {
        if next.count == 0 || next.looksLikeBeginning(after: line) || line.hasMessage && next.hasMessage { return -1 }
        return line.endsInObject ? joinsMin : 1
    }

    /// Handles the records that are complete with this line, with the numbers of their first lines.
    mutating func add(_ line: LineBytes, number: Int, handle: (LineBytes, Int) -> Void) {
        switch state {
        case .single: break
        case .object(let indentation):
            record.append(10)
            line.withBytes { record += $0 }
            lineCount += 1
            let first = line.indentation
            if first <= indentation && line[first] == UInt8(ascii: "}") || lineCount > RecordReader.linesMax {
                end(handle)
            }
            return
        case .wrapped:
            guard !record.withUnsafeBytes({ line.looksLikeBeginning(after: LineBytes($0)) }) else {
                end(handle)
                break
            }
            line.withBytes { record += $0 }
            if line.width != width { end(handle) }
            return
        case .cut:
            let isWords = isWrappedAtSpaces && line.place(of: "\"") == nil && line.times(in: 0..<line.count) == nil
            guard line.endsValue || isWords, lineCount < RecordReader.linesMax else {
                end(handle)
                break
            }
            if isWrappedAtSpaces, record.last != UInt8(ascii: " ") { record.append(UInt8(ascii: " ")) }
            line.withBytes { record += $0 }
            lineCount += 1
            if !record.withUnsafeBytes({ LineBytes($0).endsInValue }) { end(handle) }
            return
        }
        let first = line.indentation
        if line[first] == UInt8(ascii: "{"), line.lastVisible(before: line.count) == first {
            begin(line, number, .object(indentation: first))
        } else if let width, line.width == width {
            begin(line, number, .wrapped)
        } else if line.endsInValue {
            begin(line, number, .cut)
        } else {
            handle(line, number)
        }
    }

    private mutating func begin(_ line: LineBytes, _ number: Int, _ state: State) {
        (self.number, self.state, lineCount) = (number, state, 1)
        record.removeAll(keepingCapacity: true)
        line.withBytes { record += $0 }
    }

    /// Handles what is left.
    mutating func end(_ handle: (LineBytes, Int) -> Void) {
        guard state != .single else { return }
        state = .single
        record.withUnsafeBytes { handle(LineBytes($0), number) }
    }
}

extension LineBytes {
    /// The number of spaces and tabs at the beginning.
    fileprivate var indentation: Int {
        var index = 0
        while self[index] == UInt8(ascii: " ") || self[index] == UInt8(ascii: "\t") { index += 1 }
        return index
    }

    /// Whether the line ends within a text in an object of zap's.
    fileprivate var endsInValue: Bool {
        guard self[count - 1] != UInt8(ascii: "}"), let start = place(of: #"{"level":""#) else { return false }
        return (start..<count).count { self[$0] == UInt8(ascii: "\"") && self[$0 - 1] != UInt8(ascii: "\\") } % 2 == 1
    }

    /// Whether the line begins with the rest of such a text.
    fileprivate var endsValue: Bool {
        let quote = place(ofAny: "\"{", from: 0)
        return self[quote] == UInt8(ascii: "\"")
            && [",\"", ":\"", "}"].contains { self[(quote + 1)...].hasPrefix(Array($0.utf8)) }
    }

    /// The number of characters.
    fileprivate var width: Int { withBytes { $0.reduce(0) { $0 + ($1 & 0xc0 == 0x80 ? 0 : 1) } } }

    /// Whether it has both etcd's words and a time.
    fileprivate var hasMessage: Bool { Pattern.search.first(in: self) != nil && times(in: 0..<count) != nil }

    /// Whether an object with fields has begun, and not ended.
    fileprivate var endsInObject: Bool {
        place(of: "{\"") != nil
            && withBytes { $0.count { $0 == UInt8(ascii: "{") } > $0.count { $0 == UInt8(ascii: "}") } }
    }

    /// Whether a message can begin here: with a time, an object, or etcd's words. The rest of an object has times and
    /// such words, too, but only within its values.
    fileprivate func looksLikeBeginning(after record: LineBytes) -> Bool {
        let head = min(count, 60)
        if record.endsInObject {
            return place(of: #"{"level""#) != nil
                || !endsValue && times(in: 0..<min(head, place(ofAny: "\"", from: 0))) != nil
        }
        return self[indentation] == UInt8(ascii: "{") || times(in: 0..<head) != nil
            || Pattern.search.first(in: self).map { $0.place < head } ?? false
    }
}
