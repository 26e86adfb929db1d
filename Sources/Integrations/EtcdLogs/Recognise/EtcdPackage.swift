/// The packages of etcd's server, which both of its loggers name in each line.
enum EtcdPackage {
    private static let main = ["etcdserver", "etcdmain", "rafthttp", "embed", "osutil"]
    /// Other programs, too, have packages with these names.
    private static let others = ["raft", "wal", "snap", "mvcc", "membership"]
    private static let search = PhraseSearch(main.flatMap { [" | \($0)", "\"\($0)/"] })

    static func begins(_ text: some StringProtocol, isMain: Bool = false) -> Bool {
        let name = String(text.prefix { $0.isLetter })
        return main.contains(name) || !isMain && others.contains(name)
    }

    /// Whether a text has a line of one of the main packages.
    static func writes(in text: [UInt8]) -> Bool { text.withUnsafeBytes { search.first(in: LineBytes($0)) != nil } }
}

extension EtcdMessage {
    /// Whether any program in Go can have written the line, and nothing in it shows that it was etcd.
    ///
    /// - Parameter isFileOfEtcd: True if other lines of the file are etcd's.
    func mayBeForeign(isFileOfEtcd: Bool) -> Bool {
        let pattern = words.pattern
        let isUnbound = pattern.words == "listen tcp "
        let isCapnslogs = pattern.words == Pattern.capnslogFatal
        guard [.level, .runtime].contains(pattern.kind) || isUnbound || isCapnslogs || event == .signalled else {
            return false
        }
        let package = isCapnslogs ? words.rest : words.field("caller")
        if let unit = source.unit { return !unit.hasSuffix("etcd") && !EtcdPackage.begins(package ?? "", isMain: true) }
        guard let package else {
            return isUnbound || pattern.kind == .runtime && !(isFileOfEtcd && source.names.isEmpty)
        }
        let stack = words.field("stacktrace") ?? ""
        return !EtcdPackage.begins(package) && !stack.has("etcdserver") && !stack.has("etcdmain")
    }
}
