import OutsideView

/// Decodes the messages of a recording in its dialect.
///
/// Most messages are repeated: heartbeats, their answers, and long lists of entries for a follower that can't be reached.
/// So a cache saves most of the check's time.
struct LabMessages {
    let dialect: Dialect
    var bodies = LabBodies()
    private var cache = LabCache<Reading>()
    private(set) var indices = OwnIndices()

    init(_ dialect: Dialect) { self.dialect = dialect }

    mutating func request(_ line: LabLine, named name: String) -> Reading {
        let reading = read(line, named: name, answering: nil)
        guard indices.mismatch != nil, let message = reading.message else { return reading }
        return .message(message.withoutLog)
    }

    mutating func answer(_ line: LabLine, named name: String, to kind: RequestKind) -> Reading {
        read(line, named: name, answering: kind)
    }

    private mutating func read(_ line: LabLine, named name: String, answering kind: RequestKind?) -> Reading {
        if let known = cache[line, name, kind] { return known }
        guard let body = bodies.body(of: line) else { return .unknown }
        let reading = kind.map { dialect.answer(body, named: name, to: $0) } ?? dialect.request(body, named: name)
        if let message = reading.message { indices.compare(message, with: body) }
        cache[line, name, kind] = reading
        return reading
    }
}

/// Learns the dialect of a recording from its calls.
struct LabDialect {
    private var learner: DialectLearner
    private let corrections: DialectCorrections
    private var bodies = LabBodies()
    private var requests = LabCache<Call?>()
    private var answers = LabCache<Bool>()
    /// The calls without an answer.
    private var open: [Int: Call] = [:]
    private var hasRaftService = false

    private struct Call {
        var name: String
        var kind: RequestKind
        var isPreVote: Bool
    }

    init(_ corrections: DialectCorrections) {
        self.corrections = corrections
        learner = DialectLearner(corrections)
    }

    var dialect: Dialect { learner.finalDialect }

    /// - Parameter servers: The servers according to the lines up to this one.
    mutating func add(_ line: LabLine, _ servers: LabServers) {
        guard let number = line.call else { return bodies.learnTypes(from: line) }
        if servers.hasRaftService, !hasRaftService {
            // The calls so far were those of other services.
            hasRaftService = true
            learner = DialectLearner(corrections)
            open = [:]
        }
        if line.ok == nil {
            guard let name = line.method, servers.isRaft(name) else { return }
            open[number] = learn(request: line, named: name)
        } else if let call = open.removeValue(forKey: number), line.ok == true {
            learn(answer: line, to: call)
        }
    }

    private mutating func learn(request line: LabLine, named name: String) -> Call? {
        if let known = requests[line, name, nil] { return known }
        guard let body = bodies.body(of: line) else { return nil }
        let call = learner.learn(request: body, named: name).map { kind in
            let isPreVote = kind == .vote && learner.dialect.request(body, named: name).message?.isPreVote == true
            return Call(name: name, kind: kind, isPreVote: isPreVote)
        }
        requests[line, name, nil] = .some(call)
        return call
    }

    private mutating func learn(answer line: LabLine, to call: Call) {
        let name = LabLine.answerName(of: call.name)
        guard answers[line, name, call.kind] != call.isPreVote, let body = bodies.body(of: line) else { return }
        learner.learn(answer: body, named: name, to: call.kind, isPreVote: call.isPreVote)
        answers[line, name, call.kind] = call.isPreVote
    }
}

/// Decodes the bytes of recorded calls.
struct LabBodies {
    /// The type definitions that the recording has, by their numbers.
    private var types: [Int: GobReader] = [:]

    mutating func learnTypes(from line: LabLine) {
        guard let number = line.types else { return }
        types[number, default: GobReader()].learnTypes(line.message ?? [])
    }

    mutating func body(of line: LabLine) -> JSONValue? {
        let bytes = line.message ?? []
        return line.isJSON ? JSONValue(bytes) : types[line.types ?? 0, default: GobReader()].value(bytes)
    }
}

/// A value for each of the latest messages.
private struct LabCache<Value> {
    private var values: [Key: Value] = [:]

    private struct Key: Hashable {
        var name: String
        var types: Int?
        var bytes: [UInt8]
        /// The kind of request that an answer belongs to.
        var answered: RequestKind?

        func hash(into hasher: inout Hasher) { bytes.withUnsafeBytes { hasher.combine(bytes: $0) } }
    }

    private static var countMax: Int { 100 }

    subscript(line: LabLine, name: String, answered: RequestKind?) -> Value? {
        get { values[Key(name: name, types: line.types, bytes: line.message ?? [], answered: answered)] }
        set {
            if values.count >= Self.countMax { values.removeAll(keepingCapacity: true) }
            values[Key(name: name, types: line.types, bytes: line.message ?? [], answered: answered)] = newValue
        }
    }
}
