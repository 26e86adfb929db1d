/// Reads systemd's lines about the end of etcd's service in a journal.
///
/// In the journal, etcd 3.4 and earlier write no levels. A fatal error is then only the last line of a process that
/// ends with status 1.
struct ServiceLines {
    /// The line before the present one; empty if it has a pattern.
    private var last: [UInt8] = []
    private(set) var lastNumber = 0
    /// The programs that have etcd built in, by their hosts.
    private var embedders: [String: String] = [:]

    mutating func remember(_ line: LineBytes, number: Int, isRecognised: Bool) {
        last.removeAll(keepingCapacity: true)
        lastNumber = number
        if !isRecognised { line[0..<LineQuote.bytesMax].withBytes { last += $0 } }
    }

    mutating func remember(_ source: LineSource) {
        if let embedder = source.embedder, let host = source.name { embedders[host] = embedder }
    }

    /// Returns the source of systemd's message as that of etcd's process; `nil` if it is about another service.
    func source(of message: EtcdMessage) -> LineSource? {
        guard let host = message.source.name, message.source.unit == "systemd" else { return nil }
        let services = embedders[host].map { [$0, $0 + "-server"] } ?? ["etcd", "etcd2", "etcd-member"]
        guard services.contains(message.words.member?.lowercased() ?? "etcd") else { return nil }
        return LineSource(systemdOn: host, embedder: embedders[host])
    }

    /// Returns the line before an exit with status 1, if the process that has ended wrote it without a level.
    func lastWords(before exit: EtcdMessage) -> LineQuote? {
        guard exit.words.rest.hasPrefix("exited, status=1/") else { return nil }
        return last.withUnsafeBytes { bytes in
            let line = LineBytes(bytes)
            guard let start = line.place(of: ": ").map({ $0 + 2 }), line[0..<start].place(of: "\"") == nil,
                let end = exit.time, let time = line.times(in: 0..<start)?.first,
                (0...1).contains(end.seconds - time.seconds)
            else { return nil }
            let source = LineSource(line, 0..<start)
            let text = line[start...]
            guard source.name == exit.source.name, source.embedder == exit.source.embedder else { return nil }
            // A line with a request has a key.
            let marks: [StaticString] = [" | ", #""level""#, "level=", #"key:""#, #"key:\"#, "<key:", "header:<"]
            let isPlain = (source.unit ?? "etcd").hasPrefix("etcd") && marks.allSatisfy { text.place(of: $0) == nil }
            let isFatal = source.embedder == nil ? isPlain : text.field("level") == "fatal"
            return isFatal && text.count > 0 ? LineQuote(text) : nil
        }
    }
}
