import KeyValue
import RaftAudit
import RaftCore
import RaftEvents

// Conditions in words, for students.

extension Condition {
    /// The condition as a sentence without a full stop.
    package var sentence: String { sentence(any: "at least one node") }

    /// - Parameter any: The words for `any` in the place of a node.
    private func sentence(any: String) -> String {
        func name(_ subject: Subject) -> String { if case .node(let node) = subject { "\(node)" } else { any } }
        return switch self {
        case .leader: "a node leads in the latest term"
        case .leads(let node): "\(node) leads in the latest term"
        case .role(let subject, let standing): "\(name(subject)) is \(standing.words)"
        case .number(let number, let subject, let comparison, let value):
            "\(number.words) of \(name(subject)) is \(comparison.words)\(value)"
        case .node(let subject, let isEqual, let value): value.sentence(on: name(subject), isEqual: isEqual)
        case .key(let key, let isEqual, let value, let store, let subject):
            store.sentence(key, value, on: subject.map(name) ?? "the leader", isEqual: isEqual)
        case .message(let link): "a message is on its way from \(link.from) to \(link.to)"
        case .cut(let link): "the link from \(link.from) to \(link.to) is cut"
        case .progress(let index, let link, let comparison, let value):
            "\(index.words(for: link)) \(comparison.rawValue) \(value)"
        case .answered(let key, let value): "the last answer to a client is for \(Condition.words(key, value))"
        case .result(let isEqual, let name, let value):
            "the last answer to a client is \(isEqual ? "" : "not ")\(name)\(value.map { " " + Word.quoted($0) } ?? "")"
        case .acknowledged(let comparison, let count):
            "the number of writes that clients know to be done is \(comparison.words)\(count)"
        case .converged: "all running nodes have the same log, and have applied all of it"
        case .stale: "the last read is stale: it misses a write that was done before"
        case .safe: "no property of Raft is broken"
        case .linearizable: "the clients' answers are linearizable"
        case .violation(let property): "the property \(property.rawValue) is broken"
        case .not(let condition): condition.negatedSentence
        case .and(let one, let other): "\(one.sentence), and \(other.sentence)"
        }
    }

    private static func words(_ key: Bytes, _ value: Bytes?) -> String {
        value.map { "the write \(Word.quoted(key)) = \(Word.quoted($0))" } ?? "a read of \(Word.quoted(key))"
    }

    private var negatedSentence: String {
        switch self {
        case .leader: "no node leads in the latest term"
        case .stale: "the last read is not stale"
        case .safe: "a property of Raft is broken"
        case .cut(let link): "the link from \(link.from) to \(link.to) is not cut"
        case .answered(let key, let value): "the last answer to a client is not for \(Condition.words(key, value))"
        case .not(let condition): condition.sentence
        // The condition is about `any` node.
        case _ where sentence(any: "no node") != sentence: sentence(any: "no node")
        case .leads(let node): "\(node) does not lead in the latest term"
        case .role(.node(let node), let standing): "\(node) is not \(standing.words)"
        case .node(let node, let isEqual, let value): Condition.node(node, isEqual: !isEqual, value).sentence
        case .key(let key, let isEqual, let value, let store, let node):
            Condition.key(key, isEqual: !isEqual, value, store, on: node).sentence
        default: "this is not true: \(sentence)"
        }
    }
}

extension StateWord {
    /// The role with its article.
    var words: String {
        switch self {
        case .follower, .candidate, .leader, .learner: "a \(rawValue)"
        case .precandidate: "a pre-candidate"
        case .starting, .down, .halted: rawValue
        }
    }
}

extension Condition.Comparison {
    fileprivate var words: String {
        switch self {
        case .equal: ""
        case .unequal: "not "
        case .less: "less than "
        case .atMost: "at most "
        case .more: "more than "
        case .atLeast: "at least "
        }
    }
}
