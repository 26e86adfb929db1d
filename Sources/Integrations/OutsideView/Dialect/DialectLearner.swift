/// Infers the ``Dialect`` of a program from its messages. It produces no evidence about the program.
package struct DialectLearner: Sendable {
    /// The dialect that fits the messages so far.
    package private(set) var dialect: Dialect
    /// A number that increases when ``dialect`` changes.
    private(set) var revision = 0
    private var evidence = NumberingEvidence()
    /// The requests to which an answer has said yes.
    private var accepted: Set<RequestKind> = []
    /// The number of answers with each sign whose meaning isn't known, and under `nil` that of answers without a sign.
    private var unclearSigns: [RequestKind: [AnswerSigns.Sign?: Int]] = [:]

    private static let formsMax = 200

    package init(_ corrections: DialectCorrections = DialectCorrections()) {
        dialect = Dialect(corrections: corrections)
        dialect.signs.yes = corrections.yes
        updateNumbering()
    }

    /// Learns from a request, and returns its kind; `nil` if it isn't one of Raft's.
    ///
    /// - Parameter sender: The name of the node that has sent it, as other nodes write it.
    @discardableResult
    package mutating func learn(request body: JSONValue, named name: String, from sender: String? = nil) -> RequestKind?
    {
        let shape = MessageShape(body, named: name, from: sender)
        guard let kind = dialect.kind(of: shape) else {
            if dialect.unknownTypes[name] == nil, dialect.unknownTypes.count < DialectLearner.formsMax {
                dialect.unknownTypes[name] = shape.allFields.map(\.name)
            }
            return nil
        }
        guard let form = learn(shape, kind, isAnswer: false) else { return nil }
        if let request = try? RawRequest(shape, form, describing: { _ in "" }) {
            evidence.add(request)
            updateNumbering()
        }
        return kind
    }

    /// - Parameter isPreVote: Whether the request was one. Its answer may use another field than a vote's.
    package mutating func learn(
        answer body: JSONValue, named name: String, to kind: RequestKind, isPreVote: Bool = false
    ) {
        let shape = MessageShape(body, named: name)
        guard let form = learn(shape, kind, isAnswer: true), kind != .snapshot else { return }
        var answer = Values(shape, form).answer
        if answer == nil {
            let sign = AnswerSigns.Sign(of: shape, form)
            answer = sign.flatMap(dialect.signs.meaning)
            if answer == nil { unclearSigns[kind, default: [:]][sign, default: 0] += 1 }
        }
        guard answer == true, !isPreVote, accepted.insert(kind).inserted, kind == .append else { return }
        evidence.isSettled = true
        updateNumbering()
    }

    /// Learns from answers that have elected a leader, or have committed an entry: most of them say yes.
    ///
    /// - Returns: False if they have nothing that can say so.
    mutating func learnEffect(ofAnswersTo kind: RequestKind) -> Bool {
        guard !accepted.contains(kind), let counts = unclearSigns[kind] else { return true }
        accepted.insert(kind)
        let signs = counts.compactMap { sign, count in sign.map { ($0, count) } }
        // Of two equally frequent ones, the true one is a yes.
        guard let best = signs.max(by: { ($0.1, $0.0.value ? 1 : 0) < ($1.1, $1.0.value ? 1 : 0) })?.0 else {
            return false
        }
        dialect.signs.yes.insert(best)
        evidence.isSettled = evidence.isSettled || kind == .append
        updateNumbering()
        revision += 1
        return true
    }

    /// The dialect of a recording that has no more messages.
    package var finalDialect: Dialect {
        var learner = self
        learner.evidence.isSettled = true
        learner.updateNumbering()
        learner.dialect.neverAccepted = Set([.vote, .append]).subtracting(accepted)
        return learner.dialect
    }

    /// Prepares for a new cluster of the same program, whose logs are empty.
    mutating func beginCluster() {
        evidence.lastSent = nil
        unclearSigns = [:]
        // Answers without a sign are reported in each cluster.
        accepted = []
    }

    private mutating func learn(_ shape: MessageShape, _ kind: RequestKind, isAnswer: Bool) -> MessageSchema? {
        let key = MessageSchema.Key(name: shape.name, kind: kind, isAnswer: isAnswer)
        if dialect.forms[key] == nil {
            guard dialect.forms.count < DialectLearner.formsMax else { return nil }
            dialect.forms[key] = MessageSchema(key, dialect.corrections)
        }
        if dialect.forms[key]?.learn(shape.allFields) == true { revision += 1 }
        return dialect.forms[key]
    }

    private mutating func updateNumbering() {
        let numbering = evidence.numbering(given: dialect.corrections)
        guard numbering != dialect.numbering else { return }
        dialect.numbering = numbering
        revision += 1
    }
}
