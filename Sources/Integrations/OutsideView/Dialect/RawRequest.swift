/// The reason why a message isn't understood. It continues a sentence about the message's type.
struct Unclear: Error {
    let reason: String

    init(_ reason: String) { self.reason = reason }
}

/// A request whose fields have a meaning, with the indices as its program counts them.
struct RawRequest {
    /// An entry that a request names.
    struct Position {
        var index: Int
        /// `nil` if the message has no such field.
        var term: Int?

        /// True if it has a term that an entry can have.
        var isEntry: Bool { term ?? 0 > 0 }
    }

    let kind: RequestKind
    let term: Int
    private(set) var isPreVote = false
    /// The candidate's last entry, or the last one of a snapshot.
    private(set) var last: Position?
    private(set) var previous: Position?
    /// The entries, without those of term 0 with which some logs begin.
    private(set) var entries: [ShapedEntry] = []
    /// True if the message has such entries of term 0. ``previous`` is the last of them.
    private(set) var hasPlaceholders = false
    private(set) var commit: Int?

    init(_ shape: MessageShape, _ form: MessageSchema, describing describe: (JSONValue) -> String?) throws(Unclear) {
        let values = Values(shape, form)
        guard let term = values[.term] else { throw Unclear("has no term") }
        if !form.isKindGiven, let reason = shape.doubt(about: form) { throw Unclear(reason) }
        guard values.areClear else { throw Unclear("has numbers that can't be a term or an index") }
        kind = form.key.kind
        self.term = term
        switch kind {
        case .vote:
            // No election has term 0. Some programs ask so whether a node can be reached.
            isPreVote = values.isPreVote || shape.isNamedPreVote || shape.hasPreVoteMode || term <= 0
            // Some programs leave out what is 0.
            if form.has(.lastIndex), form.has(.lastTerm) {
                last = Position(index: values[.lastIndex] ?? 0, term: values[.lastTerm] ?? 0)
            }
        case .snapshot:
            guard let index = values[.lastIndex], let term = values[.lastTerm] else {
                throw Unclear("doesn't say where the snapshot ends")
            }
            last = Position(index: index, term: term)
        case .append:
            if let leader = shape.otherLeader { throw Unclear("\(shape.sender ?? "a node") passes on for \(leader)") }
            entries = values.entries.map { ShapedEntry.list($0, describing: describe) } ?? []
            guard !entries.contains(where: { $0.term == nil }) else { throw Unclear("has entries without a term") }
            commit = values[.commit]
            let isOmitted = form.has(.previousIndex) && values[.previousTerm] ?? 0 > 0
            try placeEntries(values, mayBeOmitted: isOmitted || shape.areAllNumbersKnown(in: form))
        }
    }

    /// Finds the entry before the new ones.
    ///
    /// - Parameter mayBeOmitted: False if an unknown field can have the index.
    private mutating func placeEntries(_ values: Values, mayBeOmitted: Bool) throws(Unclear) {
        let term = values[.previousTerm]
        // Some programs leave out what is 0, which can be the index of the first entry.
        guard var index = values[.previousIndex] ?? (term ?? 0 > 0 && mayBeOmitted ? 0 : nil) else {
            if entries.isEmpty || mayBeOmitted { return }
            throw Unclear("doesn't say which entry comes before the new ones")
        }
        if entries.beginWithPlaceholder(after: index) { entries.removeFirst() }
        while entries.first?.term ?? 1 <= 0 {
            entries.removeFirst()
            index += 1
            hasPlaceholders = true
        }
        previous = Position(index: index, term: hasPlaceholders ? 0 : term)
    }
}
