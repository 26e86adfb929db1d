/// The lines of a file that have the same names beside their messages. It finds out which member has written each.
///
/// Most of etcd's lines don't name their writer, and people paste one member's lines after another's. So such a line
/// waits for the next one with an ID, or for a seam: a start, or a step back in time.
struct LogStream {
    let number: Int
    let source: LineSource
    let file: String
    var clock = StreamClock()
    /// The lines by their writers; under `nil` those whose writer isn't known.
    private(set) var stores: [String?: LineStore] = [:]
    /// True if several members' lines alternate. Then a line without an ID can be any one's.
    private(set) var isMixed = false
    /// True if the time has gone back.
    private(set) var hasSeam = false
    /// True if the time has gone back between two lines of the same member.
    private(set) var isSetBack = false
    /// The member that writes since the last seam.
    private var writer: String?
    private var lastWriter: String?
    /// The members since the last start.
    private var present: Set<String> = []
    private var waiting: [LogLine] = []
    private var isAfterStepBack = false
    /// True within the lines of a temporary etcd.
    private var isInCopy = false

    /// No paste is that long.
    private static let waitingMax = 1_000

    init(number: Int, source: LineSource, file: String) {
        self.number = number
        self.source = source
        self.file = file
    }

    var members: Set<String> { Set(stores.keys.compactMap { $0 }) }

    /// Returns true for a line of the temporary etcd that k3s runs before each start. It elects itself on a copy of the
    /// member's data.
    mutating func skips(_ words: MessageWords) -> Bool {
        let isStart = words.pattern.words == "starting an etcd server"
        guard isStart || words.pattern.words == "closed etcd server" else { return isInCopy }
        let isOfCopy = words.field("data-dir")?.has("/db/etcd-tm") == true
        isInCopy = isOfCopy && isStart != clock.isDescending
        return isOfCopy && !isStart
    }

    mutating func add(_ line: LogLine) {
        if clock.hasGoneBack {
            flush(to: writer)
            writer = nil
            hasSeam = true
            isAfterStepBack = true
        } else if line.writer == nil, line.event.isStart, writer != nil {
            flush(to: writer)
            writer = nil
            present = []
        } else if writer != nil, line.writer ?? writer != writer || line.event.peer == writer {
            // The seam lies somewhere among the waiting lines.
            flush(to: nil)
            writer = nil
        }
        if let signer = line.writer {
            if waiting.contains(where: { $0.event.peer == signer }) { flush(to: nil) }
            if signer != lastWriter, present.contains(signer) { isMixed = true }
            if signer == lastWriter, isAfterStepBack { isSetBack = true }
            present.insert(signer)
            writer = signer
            lastWriter = signer
            isAfterStepBack = false
        }
        waiting.append(line)
        if line.writer != nil || waiting.count > LogStream.waitingMax { flush(to: writer) }
    }

    /// Assigns the lines that still wait.
    mutating func end() { flush(to: writer) }

    private mutating func flush(to writer: String?) {
        for line in waiting { stores[writer, default: LineStore()].add(line) }
        waiting.removeAll(keepingCapacity: true)
    }
}
