/// A message of etcd within a line, and the text around it.
struct EtcdMessage {
    var event: EtcdEvent
    /// The member that writes, if the message names it.
    var writer: String?
    /// The words, which are valid only while the line is handled.
    var words: MessageWords
    var time: LogTime?
    var source: LineSource
    var quote: LineQuote

    /// Handles each message in a line. Pasted lines can have several, and the first may be cut.
    static func read(_ line: LineBytes, handle: (EtcdMessage) -> Void) {
        guard Pattern.search.first(in: line) != nil || line.hasNoBreakSpace else { return }
        line.withFlatText { line in
            var found: [MessagePlace] = []
            var start = 0
            while let (place, number) = Pattern.search.first(in: line, from: start) {
                let pattern = Pattern.all[number]
                start = place + pattern.words.utf8.count
                if pattern.kind == .level, line[start] != UInt8(ascii: "\"") {
                    start = place + 1
                    continue
                }
                guard let message = MessagePlace(pattern, at: place, in: line) else { continue }
                // In a damaged line, the ID or the name before a pattern can be part of the message before.
                guard message.start >= found.last?.end ?? 0 else { continue }
                // An error quotes other messages. A new message has a time or an object of its own.
                if let last = found.last?.end,
                    line[last..<message.start].place(of: "{") == nil || line.isError(at: message.start),
                    line.times(in: last..<message.start) == nil
                {
                    continue
                }
                found.append(message)
                // The whole object is this message.
                if pattern.kind == .level { start = line.place(ofAny: "}", from: start) }
                start = max(start, message.end)
            }
            for index in found.indices {
                let from = index == 0 ? 0 : found[index - 1].end
                let to = index + 1 < found.count ? found[index + 1].start : line.count
                if let message = found[index].message(in: line, from: from, to: to) { handle(message) }
            }
        }
    }
}

/// The place of a message in a flattened line.
struct MessagePlace {
    let pattern: Pattern
    let start: Int
    /// The place after the pattern.
    private let rest: Int
    let end: Int
    /// Whether the value has no end, because the line was cut. Its last word may not be whole.
    private let isCut: Bool
    /// The ID or the service before the pattern, and the text in brackets after it.
    private let member: String?
    private let brackets: String

    /// Returns `nil` if the words are part of another program's sentence.
    init?(_ pattern: Pattern, at place: Int, in line: LineBytes) {
        var start = pattern.hasLead ? place + 1 : place
        var member: String?
        var brackets = ""
        if pattern.kind == .service {
            while start > 0, line[start - 1] != UInt8(ascii: " "), line[start - 1] != UInt8(ascii: "\"") { start -= 1 }
            member = line[start..<place].text
        } else if pattern.kind == .raft || pattern.kind == .peer {
            var end = place
            if line[end - 1] == UInt8(ascii: "]") {
                var open = end - 1
                while open > 0, line[open] != UInt8(ascii: "[") { open -= 1 }
                guard line[open] == UInt8(ascii: "[") else { return nil }
                brackets = line[open + 1..<end - 1].text
                end = line.lastVisible(before: open) + 1
            }
            start = end
            while line[start - 1].isHexDigit { start -= 1 }
            let number = line[start..<end].text
            guard EtcdMessage.isID(number) else { return nil }
            member = number
            let prefixes: [StaticString] = ["raft.node: ", "member ", "peer ", "the connection with "]
            let prefix = prefixes.first {
                start >= $0.utf8CodeUnitCount && line[(start - $0.utf8CodeUnitCount)...].hasPrefix($0)
            }
            start -= prefix?.utf8CodeUnitCount ?? 0
        }
        // Kubernetes goes on after "Observed a panic: ".
        guard line.isBeginning(start), pattern.kind != .runtime || !line.hasWord(before: start) else { return nil }
        self.pattern = pattern
        self.start = start
        self.member = member
        self.brackets = brackets
        rest = place + pattern.words.utf8.count
        end =
            pattern.kind == .level
            ? rest : min(max(rest, line.closingQuote(from: rest)), line.place(ofAny: "\t\n", from: rest))
        isCut = end == line.count && line[line.lastVisible(before: start)] == UInt8(ascii: "\"")
    }

    /// - Parameters:
    ///   - from: The end of the message before.
    ///   - to: The beginning of the next one.
    fileprivate func message(in line: LineBytes, from: Int, to: Int) -> EtcdMessage? {
        let fields = line[(from == 0 && to == line.count ? 0 : start)..<to]
        let words = MessageWords(
            pattern: pattern, member: member, brackets: brackets, rest: line[rest..<end].text, isCut: isCut,
            field: fields.field)
        guard let event = words.event else { return nil }
        // The wrapper's time may come after the text.
        let before = line.times(in: from..<start)
        var time = (before ?? line.times(in: end..<to)).map { $0.first.refined(by: $0.last) }
        if let (first, own) = before, !first.isSameMoment(as: own), line[from..<start].endsWithHeader { time = own }
        return EtcdMessage(
            event: event, writer: words.writer, words: words, time: time,
            source: LineSource(line, from..<start), quote: LineQuote(pattern, line[start..<end], fields))
    }
}

extension EtcdMessage {
    /// Whether a word is a member's number as etcd writes it.
    static func isID(_ word: some StringProtocol) -> Bool {
        (6...16).contains(word.utf8.count) && word.utf8.allSatisfy(\.isHexDigit)
    }
}

extension LineBytes {
    /// Whether it ends with what etcd's loggers write between their time and the text.
    fileprivate var endsWithHeader: Bool {
        let (tail, marks) = (
            self[Swift.max(0, count - 120)...], [" | ", " INFO: ", " WARN: ", #""ts":"#] as [StaticString]
        )
        return marks.contains { tail.place(of: $0) != nil }
    }

    /// Whether the value of zap's field `error` begins here.
    fileprivate func isError(at start: Int) -> Bool {
        self[start - #""error": ""#.utf8.count..<start].place(of: #""error":"#) != nil
    }

    /// Whether an ordinary word ends before this place.
    fileprivate func hasWord(before start: Int) -> Bool { (97...122).contains(self[lastVisible(before: start)]) }

    /// Whether a message can begin here: the line, a value or a column begins, or only times, levels and names stand
    /// before it. In the sentences of other programs, ordinary words do.
    fileprivate func isBeginning(_ start: Int) -> Bool {
        let last = lastVisible(before: start)
        guard last >= 0 else { return true }
        if self[last] == UInt8(ascii: "\"") {
            let before = lastVisible(before: last)
            switch self[before] {
            case 0, UInt8(ascii: "="), UInt8(ascii: ","), UInt8(ascii: "["), UInt8(ascii: "\n"), UInt8(ascii: ";"),
                UInt8(ascii: "\t"):
                return true
            // "message": "…" is a field, but reported: "…" is a quotation.
            case UInt8(ascii: ":"): return self[lastVisible(before: before)] == UInt8(ascii: "\"")
            default: return false
            }
        }
        var begin = last
        while begin > 0, self[begin - 1] != UInt8(ascii: "\""), self[begin - 1] != UInt8(ascii: "\n") { begin -= 1 }
        let isInField = begin > 0 && self[begin - 1] == UInt8(ascii: "\"")
        let strange = self[begin..<start].split(at: " \t:|>").filter { word in
            guard word.count > 1, word.withBytes({ $0.allSatisfy(\.isLetter) }) else { return false }
            let text = word.text
            return !LineSource.ownWords.contains(text.lowercased()) && LogTime.month(text) == nil
        }
        return strange.count <= (isInField ? 1 : 2)
    }
}
