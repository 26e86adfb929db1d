/// Where a line comes from, according to what the programs around etcd have written beside its message.
struct LineSource: Hashable {
    /// The pod, the host or the container.
    var name: String?
    /// All names beside the message. Lines of one member have the same.
    var names = ""
    /// The program's name in the journal, such as `k3s`.
    var unit: String?
    /// The program's name with the number of its process, such as `k3s[7]`.
    private(set) var process: String?
    /// True for systemd's lines about etcd's service.
    private(set) var isOfSystemd = false

    /// Words that name no member: those of etcd's loggers, of Kubernetes, and of dates.
    static let ownWords: Set<String> = [
        "info", "warn", "warning", "error", "debug", "notice", "fatal", "panic", "critical", "raft", "rafthttp",
        "etcdserver", "etcdmain", "embed", "osutil", "wal", "membership", "mvcc", "etcd", "stderr", "stdout", "pod",
        "stream", "log", "daemon", "container", "utc", "gmt", "am", "pm", "kube-system", "api", "docker", "localhost",
        "mon", "tue", "wed", "thu", "fri", "sat", "sun",
    ]

    /// Fields of journald, Kubernetes and collectors of logs that name a pod or a host. The narrowest come first.
    private static let fields: [StaticString] = [
        "pod_name", "pod", "podName", "_HOSTNAME", "hostname", "host", "node_name", "container_name",
    ]

    /// The program, if it has etcd built in. The host can have an etcd of its own beside it.
    var embedder: String? { unit.flatMap { ["k3s", "rke2", "microshift"].contains($0) ? $0 : nil } }

    init(systemdOn host: String, embedder: String?) {
        (name, names, unit) = (host, host + " systemd " + (embedder ?? ""), embedder)
        isOfSystemd = true
    }

    /// - Parameter range: The part of the line before the message.
    init(_ line: LineBytes, _ range: Range<Int>) {
        // A field's value is etcd's. What stands before the first field is another program's column.
        var end = range.lowerBound
        while end < range.upperBound, !line.isObject(at: end) { end += 1 }
        if range.lowerBound == 0, end < range.upperBound, !line[0..<end].hasName {
            name = LineSource.fields.lazy.compactMap { line.field($0) }.first { !$0.isEmpty && !$0.hasPrefix("{") }
            unit = line.field("SYSLOG_IDENTIFIER")
            names = [name, unit].compactMap { $0 }.joined(separator: " ")
            if name != nil { return }
        }
        // The fields of the message before end with its object.
        let isLater = range.lowerBound > 0 || end < range.upperBound && line[end - 1] == UInt8(ascii: "}")
        let close = isLater ? (range.lowerBound..<end).last { line[$0] == UInt8(ascii: "}") } : nil
        let range = (close.map { $0 + 1 } ?? range.lowerBound)..<range.upperBound
        // capnslog writes its level and package before the text: W | rafthttp:
        for place in range.lowerBound..<max(range.lowerBound, end) where line[place] == UInt8(ascii: "|") {
            let level = place - 2
            guard line[place - 1] == UInt8(ascii: " "), !line[level - 1].isLetter, (65...90).contains(line[level])
            else {
                continue
            }
            end = level
            break
        }
        // Most lines have nothing but a time there.
        let column = line[range.lowerBound..<end]
        // An object whose beginning is cut has only fields there.
        guard column.hasName, column.place(of: #"":""#) == nil, column.place(of: #"" : ""#) == nil else { return }
        read(column: column)
    }

    /// Reads the names that another program has written before the message.
    private mutating func read(column: LineBytes) {
        let words = column.split(at: " \t\"'`*,;{}()|<>\n").map { Substring($0.text) }.flatMap(LineSource.parts)
        var kept: [Substring] = []
        for (index, word) in words.enumerated() {
            if word.hasPrefix("[pod/") {
                // [pod/etcd-n1/etcd]
                kept += word.dropFirst(5).split(separator: "/").prefix(1)
            } else if word.hasSuffix("]"), let open = word.firstIndex(of: "["), open > word.startIndex {
                // The journal writes the host right before the process, whatever its name is.
                unit = String(word[..<open])
                process = String(word)
                let host = words[..<index].last.flatMap { LineSource.canBeHost($0) ? String($0) : nil }
                name = host == "localhost" ? nil : host
                names = [name, unit].compactMap { $0 }.joined(separator: " ")
                return
            } else if LineSource.isName(word), !LineSource.isMonth(at: index, of: words) {
                // zap names Raft's logger after the server's.
                kept.append(word.hasSuffix(".raft") ? word.dropLast(".raft".count) : word)
            }
        }
        names = kept.joined(separator: " ")
        if let last = kept.last, kept.count == 2, column.text.hasSuffix("\(last): ") { unit = String(last) }
        name = kept.first.map(String.init)
    }

    /// A month has a day or a year after it. A host can have the same name.
    private static func isMonth(at index: Int, of words: [Substring]) -> Bool {
        let next = words.dropFirst(index + 1).first ?? ""
        return LogTime.month(String(words[index])) != nil && Int(next) != nil && next.count <= 4
    }

    /// Hosts and pods have names of DNS. Other words are those of a date in the user's language, such as "janv.".
    private static func canBeHost(_ word: Substring) -> Bool {
        word.allSatisfy(\.isASCII) && word.last != "." && word.first != "-"
            && (word.contains(where: \.isLetter) || isAddress(word))
            && !isTime(word)
    }

    private static func isAddress(_ word: Substring) -> Bool {
        word.split(separator: ".").count == 4 && word.allSatisfy { $0.isNumber || $0 == "." }
    }

    /// Returns true for 2026-01-02T03, a time directly after another one, or a zone such as CEST.
    private static func isTime(_ word: Substring) -> Bool {
        let time = word.hasPrefix("AM") || word.hasPrefix("PM") ? word.dropFirst(2) : word
        return time.first?.isNumber == true && time.allSatisfy { !$0.isLetter || "TZ".contains($0) } && !isAddress(word)
            || (3...4).contains(word.count) && word.last == "T" && word.allSatisfy(\.isUppercase)
    }

    /// Removes the name of a file's first line if later lines have it only as the end of a longer word. A paste often
    /// begins within a word.
    mutating func doubtName(before laterLines: [UInt8]) {
        guard let name else { return }
        let befores = laterLines.ranges(of: Array(name.utf8)).map { laterLines[..<$0.lowerBound].last ?? 0 }
        if !befores.isEmpty, befores.allSatisfy({ $0.isLetter || $0.isDigit }) { (self.name, names) = (nil, "") }
    }

    /// Takes a name from another place in the line.
    mutating func add(name: String) {
        guard !names.split(separator: " ").contains(name[...]) else { return }
        self.name = name
        names += " " + name
    }

    /// Returns the parts of a word between colons, as grep writes them. A time isn't a name, nor is the key in
    /// `key=value`.
    private static func parts(_ word: Substring) -> [Substring] {
        let word = word.lastIndex(of: "=").map { word[$0...].dropFirst() } ?? word
        // A terminal shows Ctrl-C within the line.
        let parts = (word.hasPrefix("^C") ? word.dropFirst(2) : word).split(separator: ":")
        return parts.count > 1 && word.first?.isNumber == true ? [] : parts
    }

    private static func isName(_ word: Substring) -> Bool {
        let isOwn =
            ownWords.contains(word.lowercased()) || word.hasPrefix("etcdserver/")
            || word.drop(while: \.isLetter).split(separator: "/").map(\.count) == [4, 2, 2]
            || word.hasSuffix("bin/etcd") || word.hasSuffix(".go") || word.hasPrefix("[")
        return word.utf8.count > 1 && canBeHost(word) && !isOwn
    }
}

extension LineBytes {
    /// Whether there is more than a time: a letter other than its T and Z, or the dots of an address.
    fileprivate var hasName: Bool {
        withBytes { bytes in
            var dots = 0
            for byte in bytes {
                if byte == UInt8(ascii: ".") { dots += 1 }
                if byte.isLetter || byte > 0x7f, byte != UInt8(ascii: "T"), byte != UInt8(ascii: "Z") { return true }
            }
            return dots > 2
        }
    }

    /// Whether a JSON object with a field begins here, or the line begins within one.
    fileprivate func isObject(at place: Int) -> Bool {
        if place == 0, case let quote = self.place(ofAny: "\" {", from: 0), self[quote...].hasPrefix("\",\""),
            self[quote...].field("ts") != nil
        {
            return true
        }
        guard self[place] == UInt8(ascii: "{") else { return false }
        var next = place + 1
        while self[next] == UInt8(ascii: " ") || self[next] == UInt8(ascii: "\n") || self[next] == UInt8(ascii: "\t") {
            next += 1
        }
        return self[next] == UInt8(ascii: "\"")
    }
}
