import RaftCore

/// Reads the messages of nodes that run now, so that their dialect can't be learned beforehand.
///
/// It learns from each message, and then decodes it. If that changes the meaning of an earlier message, the evidence of
/// this cluster is unreliable, and ``misreading`` says why.
package struct MessageReader: Sendable {
    private var learner: DialectLearner
    /// The types of messages that aren't understood, each with the reason.
    package private(set) var gaps: [String: String] = [:]
    /// The reason why earlier messages of this cluster were misread, or can't be read; `nil` while there is none.
    package private(set) var misreading: String?
    /// True once earlier entries have turned out to have other indices. Later ones would seem to contradict them.
    private var hidesLogs = false
    /// The latest message of each sort, with the meaning that it was given.
    private var samples: [Sample.Sort: Sample] = [:]
    /// The learner's revision with which the samples were last compared.
    private var revision = 0
    /// The last type of answers that wasn't understood, for each kind of request.
    private var unclearAnswers: [RequestKind: String] = [:]

    private struct Sample {
        var body: JSONValue
        var message: ReadMessage
        /// The index of an empty log at that time.
        var base: LogIndex

        struct Sort: Hashable {
            var name: String
            var answered: RequestKind?
            var answer: Bool?
            var hasEntries: Bool
        }
    }

    private static let gapsMax = 200

    package init(_ corrections: DialectCorrections = DialectCorrections()) { learner = DialectLearner(corrections) }

    package var dialect: Dialect { learner.dialect }

    /// A reader for a new cluster of the same program, with the dialect so far.
    package var forNextCluster: MessageReader {
        var reader = MessageReader()
        reader.learner = learner
        reader.learner.beginCluster()
        return reader
    }

    /// Returns what a request says; `nil` if it isn't one of Raft's, or isn't understood.
    ///
    /// - Parameters:
    ///   - sender: The name of the node that has sent it, as other nodes write it.
    ///   - describe: Returns the text of a part of an entry; `nil` for the usual one.
    package mutating func request(
        _ body: JSONValue, named name: String, from sender: String? = nil,
        describing describe: (JSONValue) -> String? = { _ in nil }
    ) -> ReadMessage? {
        learner.learn(request: body, named: name, from: sender)
        let reading = dialect.request(body, named: name, from: sender, describing: describe)
        return use(reading, of: body, named: name, answering: nil)
    }

    /// Returns what an answer says; `nil` if it isn't understood.
    package mutating func answer(_ body: JSONValue, named name: String, to kind: RequestKind) -> ReadMessage? {
        learner.learn(answer: body, named: name, to: kind)
        let message = use(dialect.answer(body, named: name, to: kind), of: body, named: name, answering: kind)
        if message?.answer == nil { unclearAnswers[kind] = name }
        return message
    }

    /// Learns from answers that have had an effect: a node was elected, or entries were committed.
    ///
    /// - Returns: The type and the reason, if the answers aren't understood.
    package mutating func noteEffect(ofAnswersTo kind: RequestKind) -> String? {
        guard !learner.learnEffect(ofAnswersTo: kind), let name = unclearAnswers[kind] else { return nil }
        let reason = "has no field that says yes or no"
        gaps[name] = gaps[name] ?? reason
        return "\(name), which \(reason)"
    }

    private mutating func use(
        _ reading: Reading, of body: JSONValue, named name: String, answering kind: RequestKind?
    ) -> ReadMessage? {
        if revision != learner.revision { compareSamples() }
        if case .unclear(let reason) = reading, gaps.count < MessageReader.gapsMax { gaps[name] = gaps[name] ?? reason }
        guard let message = reading.message else { return nil }
        let sort = Sample.Sort(
            name: name, answered: kind, answer: message.answer, hasEntries: message.entries?.isEmpty == false)
        samples[sort] = Sample(body: body, message: message, base: dialect.numbering.base)
        return hidesLogs ? message.withoutLog : message
    }

    /// Decodes the samples again with the present dialect.
    private mutating func compareSamples() {
        revision = learner.revision
        misreading = misreading ?? dialect.numbering.conflict
        for (sort, sample) in samples.sorted(by: { $0.key.name < $1.key.name }) {
            let reading =
                sort.answered.map { dialect.answer(sample.body, named: sort.name, to: $0) }
                ?? dialect.request(sample.body, named: sort.name)
            guard let new = reading.message else { continue }
            let old = sample.message
            let isMoved =
                old.entry(\.previous) != nil && old.previous != new.previous
                || old.entry(\.last) != nil && old.last != new.last
                || sort.hasEntries && old.previous != new.previous
            let isChanged =
                old.term != new.term || old.isPreVote != new.isPreVote || old.answer != nil && old.answer != new.answer
                || sort.answered == nil && old.commit ?? .zero > sample.base && old.commit != new.commit
            hidesLogs = hidesLogs || isMoved
            if isMoved || isChanged {
                misreading =
                    misreading ?? "later messages show that the first ones of the type \(sort.name) were misread"
            }
        }
    }
}

extension ReadMessage {
    /// Returns a position of the message if it is that of an entry, and not the beginning of the log.
    fileprivate func entry(_ position: (ReadMessage) -> LogPosition?) -> LogPosition? {
        position(self).flatMap { $0.term > .zero ? $0 : nil }
    }
}
