import RaftCore

/// A description of another program's messages, whose names and numbers follow no standard.
///
/// ``DialectLearner`` infers it. Decoding doesn't change it, so equal messages always have the same meaning.
package struct Dialect: Sendable {
    /// The fields of each type of messages.
    var forms: [MessageSchema.Key: MessageSchema] = [:]
    /// The fields of the types that nothing shows to be Raft's.
    var unknownTypes: [String: [String]] = [:]
    package internal(set) var numbering = Numbering()
    var signs = AnswerSigns()
    /// The requests to which no answer says yes. Of several Boolean fields, the wrong one may have been chosen.
    var neverAccepted: Set<RequestKind> = []
    let corrections: DialectCorrections

    // MARK: - Requests

    /// Decodes a request.
    ///
    /// - Parameters:
    ///   - sender: The name of the node that has sent it, as other nodes write it.
    ///   - describe: Returns the text of a part of an entry; `nil` for the usual one.
    package func request(
        _ body: JSONValue, named name: String, from sender: String? = nil,
        describing describe: (JSONValue) -> String? = { _ in nil }
    ) -> Reading {
        let shape = MessageShape(body, named: name, from: sender)
        guard let kind = kind(of: shape) else { return .unknown }
        guard let form = forms[MessageSchema.Key(name: name, kind: kind, isAnswer: false)] else { return .unknown }
        do {
            return try .message(numbering.message(of: RawRequest(shape, form, describing: describe)))
        } catch { return .unclear(error.reason) }
    }

    /// True if vote requests have no fields for the end of the candidate's log.
    package var lacksCandidateLog: Bool {
        !forms.values.contains { $0.key.kind == .vote && $0.has(.lastIndex) && $0.has(.lastTerm) }
    }

    /// Returns true if the user has stated that a type isn't Raft's.
    package func ignores(_ name: String) -> Bool { corrections.kinds[name] == .some(nil) }

    /// Returns the kind of a request; `nil` if it isn't one of Raft's.
    func kind(of shape: MessageShape) -> RequestKind? {
        if let given = corrections.kinds[shape.name] { return given }
        return RequestKind(named: shape.name) ?? shape.kind
    }

    // MARK: - Answers

    /// Decodes an answer. Its ``ReadMessage/answer`` is `nil` if it isn't clear whether it says yes.
    package func answer(_ body: JSONValue, named name: String, to kind: RequestKind) -> Reading {
        guard let form = forms[MessageSchema.Key(name: name, kind: kind, isAnswer: true)] else { return .unknown }
        let shape = MessageShape(body, named: name)
        let values = Values(shape, form)
        guard values.areClear else {
            return .unclear("has a term that isn't a number, or a yes that is neither a Boolean nor a number")
        }
        var message = ReadMessage(kind: kind, term: Term(clamping: values[.term] ?? 0))
        message.isPreVote = kind == .vote && shape.isNamedPreVote
        message.answer = values.answer
        if message.answer == nil, kind != .snapshot, let sign = AnswerSigns.Sign(of: shape, form) {
            message.answer = signs.meaning(of: sign)
            message.isNamedYes = message.answer == true && sign.flag == nil
        }
        if message.answer == false, neverAccepted.contains(kind), shape.maySayYes { message.answer = nil }
        func index(_ number: Int) -> LogIndex { numbering.index(number, .previousIndex) }
        message.commit = values[.commit].map(index)
        message.lowest = values.indices.filter { $0 > 0 }.min().map(index)
        message.highest = (values.indices + [values[.commit]].compactMap { $0 }).max().map(index)
        return .message(numbering.conflict == nil ? message : message.withoutLog)
    }
}

extension Term {
    /// A program's number for a term. Some write -1 for none.
    init(clamping number: Int) { self.init(UInt64(max(0, number))) }
}
