/// The logs of etcd's members, as they are read. Each line is decoded, recognised, and added to its stream.
package struct LogCollection {
    /// The number of recognised lines.
    package private(set) var eventCount = 0
    /// The lines about the leader election of Kubernetes' controllers.
    package private(set) var controllerLines = 0
    /// The files whose lines another file has, too.
    package private(set) var copies: Set<String> = []
    package private(set) var complaints = Complaints()
    /// The beginning of the present file's first line.
    package private(set) var firstLine = ""
    /// The members' hosts or addresses, by their IDs.
    private(set) var addresses: [String: PeerAddress] = [:]
    /// The streams, by their paths, and the names and the process beside their messages.
    private(set) var streams: [[String]: LogStream] = [:]
    /// The time in the last line of each file.
    private(set) var ends: [String: LogTime] = [:]
    /// The path of each line that begins a phase, by its hash.
    private var seen: [Int: String] = [:]
    private var form = FileForm(name: "", path: "", sample: [])
    private var services = ServiceLines()
    private var lineNumber = 0
    /// The beginning of the last line that isn't empty.
    private var lastLine: [UInt8] = []

    /// The number of lines that are remembered to find their copies.
    private static let seenMax = 90_000
    /// The number of processes that get streams of their own. A crash loop has one for each start.
    private static let processesMax = 500

    /// A file's format, detected from its beginning.
    private struct FileForm {
        let name: String
        let path: String
        var records: RecordReader?
        var hostColumn: HostColumn?
        /// True if it has a line of etcd's server.
        let isEtcds: Bool
        /// The beginning without its first line.
        let laterLines: [UInt8]

        init(name: String, path: String, sample: [UInt8]) {
            self.name = name
            self.path = path
            records = RecordReader(sample: sample)
            isEtcds = EtcdPackage.writes(in: sample)
            laterLines = Array(sample.drop { $0 != 10 }.dropFirst())
        }
    }

    package init() {}

    /// The files in which the time goes back between the lines of one member.
    package var setbacks: Set<String> {
        Set(streams.values.filter { $0.isSetBack && $0.members.count == 1 }.map(\.file))
    }

    /// - Parameters:
    ///   - file: The name in the report.
    ///   - sample: The file's beginning, which shows the form of its lines.
    package mutating func begin(file: String, path: String = "", sample: [UInt8] = []) {
        end()
        form = FileForm(name: file, path: path.isEmpty ? file : path, sample: sample)
        services = ServiceLines()
        lineNumber = 0
        firstLine = ""
    }

    /// Reads a line of the present file, without its end.
    package mutating func read(_ bytes: UnsafeRawBufferPointer) {
        lineNumber += 1
        var line = LineBytes(bytes)
        if line[line.count - 1] == UInt8(ascii: "\r") { line = line[0..<line.count - 1] }
        if lineNumber == 1, line.hasPrefix("\u{feff}") { line = line[3...] }
        if lineNumber == 1 { form.hostColumn = HostColumn(header: line) }
        if firstLine.isEmpty, line.lastVisible(before: line.count) >= 0 {
            firstLine = line[0..<80].text + (line.count > 80 ? "…" : "")
        }
        var records = form.records.take()
        records?.add(line, number: lineNumber) { read(record: $0, at: $1) }
        form.records = records
    }

    /// Ends the present file.
    package mutating func end() {
        var records = form.records.take()
        records?.end { read(record: $0, at: $1) }
        if let time = lastLine.withUnsafeBytes({ LineBytes($0).times(in: 0..<$0.count) }) {
            ends[form.name] = time.first
        }
        lastLine = []
    }

    private mutating func read(record: LineBytes, at number: Int) {
        if record[0..<120].place(of: "leaderelection.go") != nil { controllerLines += 1 }
        if record.count > 0 { record[0..<120].withBytes { lastLine.replaceSubrange(lastLine.indices, with: $0) } }
        var isRecognised = false
        EtcdMessage.read(record) { message in
            isRecognised = true
            var message = message
            if message.words.pattern.isOfSystemd { return add(ofSystemd: message, at: number) }
            if number == 1 {
                // A paste often begins within a line, which then has less of a time than the next ones.
                let later = form.laterLines.withUnsafeBytes { LineBytes($0).times(in: 0..<min($0.count, 200))?.first }
                if message.time?.precision ?? .none < min(later?.precision ?? .none, .day) { return }
                message.source.doubtName(before: form.laterLines)
            }
            if let name = form.hostColumn?.name(in: record) { message.source.add(name: name) }
            if streams[key(of: message.source)] == nil, message.mayBeForeign(isFileOfEtcd: form.isEtcds) {
                return
            }
            services.remember(message.source)
            add(message, at: number)
        }
        if !isRecognised { complaints.read(record, file: form.name, number: number) }
        services.remember(record, number: number, isRecognised: isRecognised)
    }

    private mutating func add(ofSystemd message: EtcdMessage, at number: Int) {
        guard let source = services.source(of: message) else { return }
        var message = message
        message.source = source
        if let quote = services.lastWords(before: message) {
            var words = message
            words.event = .notice(.lastWords)
            words.quote = quote
            add(words, at: services.lastNumber)
        }
        add(message, at: number)
    }

    private func key(of source: LineSource) -> [String] {
        let key = [form.path, source.names, source.process ?? ""]
        return streams.count < LogCollection.processesMax || streams[key] != nil ? key : [form.path, source.names, ""]
    }

    private mutating func add(_ message: EtcdMessage, at number: Int) {
        let key = key(of: message.source)
        guard streams.count < 2 * LogCollection.processesMax || streams[key] != nil else { return }
        // No other variable may have the stream, or each line would copy all earlier ones.
        var stream =
            streams.removeValue(forKey: key)
            ?? LogStream(number: streams.count, source: message.source, file: form.name)
        defer { streams[key] = stream }
        // A second paste, too, can begin within a line. The time of the line before is then another member's.
        if message.time == nil, stream.clock.hasTimes, let writer = message.writer, stream.stores[writer] == nil,
            !stream.members.isEmpty
        {
            return
        }
        let time = stream.clock.time(message.time)
        if stream.skips(message.words) { return }
        eventCount += 1
        let line = LogLine(
            event: message.event, time: time, quote: message.quote, file: form.name, number: number,
            writer: message.writer,
            isSigned: message.writer != nil, isOfSystemd: message.source.isOfSystemd && message.event.isEnd,
            stream: stream.number, order: eventCount)
        if isCopy(line) { return }
        if let peer = message.event.members.first, addresses[peer]?.port == nil, message.words.pattern.kind != .raft {
            addresses[peer] = message.words.address ?? addresses[peer]
        }
        stream.add(line)
    }

    /// Returns true if the same line about an election came before.
    private mutating func isCopy(_ line: LogLine) -> Bool {
        guard line.event.beginsPhase, line.isSigned, line.knownTime != nil else { return false }
        var hasher = Hasher()
        hasher.combine(line.time.seconds)
        hasher.combine(line.quote)
        hasher.combine(line.writer)
        if seen.count >= LogCollection.seenMax { seen.removeAll(keepingCapacity: true) }
        guard let other = seen.updateValue(form.path, forKey: hasher.finalize()) else { return false }
        if other != form.path { copies.insert(form.name) }
        return true
    }
}
