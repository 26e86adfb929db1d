import OutsideView
import RaftCore
import RaftEvents

/// Reads the messages between the nodes of a user's program, and reports them to the observer.
struct ProgramMessages {
    /// A message between two nodes.
    struct Message {
        var body: JSONValue
        var number: UInt64
        var from: NodeID
        var to: NodeID
        /// When it is to arrive; `nil` if that isn't known.
        var due: Instant?
    }

    var pairing = Pairing()
    private(set) var reader: MessageReader
    /// Whether a message with a term wasn't understood. It can be a vote or an acknowledgement, so rules that count
    /// these can't be checked any more.
    private var hasGap = false
    /// The kinds of requests to which an answer was read.
    private var answeredKinds: Set<RequestKind> = []
    /// The last type that is neither Raft's nor a client's. It may be that of the answers.
    private var unknownType: String?
    /// True if the program writes 0 or -1 into `in_reply_to` where it has no number.
    private var hasBlankIDs = false

    /// The types of clients' requests and their answers, which nodes may forward to each other.
    private static let clientTypes: Set = ["read", "write", "cas", "read_ok", "write_ok", "cas_ok"]
    /// After so many messages without a term, the program is taken to have none.
    private static let messagesBeforeWarning: UInt64 = 50

    /// - Parameter reader: What is known of the program's messages from an earlier cluster.
    init(reader: MessageReader = MessageReader()) { self.reader = reader.forNextCluster }

    /// Reports a message that was sent.
    ///
    /// - Parameter describe: Returns the text of a client's request in an entry.
    /// - Returns: Whether it asks for votes.
    mutating func report(
        _ message: Message, on observer: inout ShapeObserver, describing describe: (JSONValue) -> String?
    ) -> Bool {
        let (body, number, node, peer) = (message.body, message.number, message.from, message.to)
        let name = body["type"]?.string ?? "message"
        let match = match(body, named: name, from: node, to: peer, observer)
        if case .request(let request, let answer) = match {
            answeredKinds.insert(answer.kind)
            noteMisreading(on: &observer)
            observer.send(answer, named: name, number, to: request, due: message.due)
            return false
        }
        let isAnswer = if case .nothing = match { false } else { true }
        if let id = body["msg_id"]?.int { pairing.open(id, number, from: node, to: peer, observer) }
        let isRelayed = ProgramMessages.clientTypes.contains(name) || reader.dialect.ignores(name)
        if !isAnswer, !isRelayed, let request = reader.request(body, named: name, from: "\(node)", describing: describe)
        {
            noteMisreading(on: &observer)
            noteOldState(of: node, request, on: &observer)
            noteEffects(of: request, by: node, on: &observer)
            observer.send(request, named: name, number, from: node, to: peer, due: message.due)
            return request.kind == .vote
        }
        switch match {
        case .unread: noteGap(in: name, on: &observer)
        case .nothing where !isRelayed:
            unknownType = name
            if MessageShape(body, named: name).hasTerm || reader.gaps[name] != nil { noteGap(in: name, on: &observer) }
        default: break
        }
        if number == ProgramMessages.messagesBeforeWarning, observer.clusterState.nodes.allSatisfy({ $0.term == .zero })
        {
            noteGap("\(name), which has no term", on: &observer)
        }
        let other = RecordedMessage(.other, named: name, from: node, to: peer, term: .zero)
        observer.emit(.sent(MessageSent(number: number, message: other, bytes: [], due: message.due)))
        return false
    }

    /// What a message answers, and what it says.
    private enum Match {
        case nothing, repeated
        /// It answers a request, but isn't understood.
        case unread
        case request(AnsweredRequest, ReadMessage)
    }

    private mutating func match(
        _ body: JSONValue, named name: String, from node: NodeID, to peer: NodeID, _ observer: ShapeObserver
    ) -> Match {
        let answer: ReadMessage?
        let match: Pairing.Match
        if let asked = body["in_reply_to"]?.int, asked > 0 || !hasBlankIDs {
            match = pairing.match(asked, from: node, to: peer, observer)
            guard case .request(let request) = match, let kind = RequestKind(request.message) else {
                if case .repeated = match { return .repeated }
                guard asked <= 0 else { return .nothing }
                hasBlankIDs = true
                return self.match(body, named: name, from: node, to: peer, observer)
            }
            answer = reader.answer(body, named: name, to: kind)
        } else {
            guard let kind = MessageShape(body, named: name).answeredKind else { return .nothing }
            answer = reader.answer(body, named: name, to: kind)
            guard let answer else { return .unread }
            match = pairing.match(answer, from: node, to: peer)
            // It answers what wasn't understood, or the same request once more.
            if case .nothing = match { return .repeated }
            if case .unclear = match { return .unread }
        }
        guard case .request(let request) = match else { return .nothing }
        return answer.map { .request(request, $0) } ?? .unread
    }

    /// Notes answers that aren't understood, once a leader has made use of them.
    private mutating func noteEffects(of request: ReadMessage, by node: NodeID, on observer: inout ShapeObserver) {
        guard request.kind == .append else { return }
        let kinds: [RequestKind] = request.commit ?? .zero > .zero ? [.vote, .append] : [.vote]
        for reason in kinds.compactMap({ reader.noteEffect(ofAnswersTo: $0) }) {
            noteGap(reason, on: &observer)
        }
        if let unknownType, !answeredKinds.isSuperset(of: kinds) { noteGap(in: unknownType, on: &observer) }
    }

    /// Notes that a new node begins with an old term. It has found the state of an earlier cluster.
    private mutating func noteOldState(of node: NodeID, _ request: ReadMessage, on observer: inout ShapeObserver) {
        guard request.kind == .vote, observer.term(of: node) == .zero,
            observer.notes[node]?.lastReceived == nil, request.term > Term(2),
            request.last.map({ $0.index > .zero }) ?? false
        else { return }
        noteGap(
            "a first vote request in term \(request.term), which shows data outside of RAFT_DATA",
            on: &observer)
    }

    /// Notes a type of messages that isn't understood.
    private mutating func noteGap(in type: String, on observer: inout ShapeObserver) {
        let reason = reader.gaps[type] ?? "isn't recognised as a request or an answer of Figure 2"
        noteGap("\(type), which \(reason)", on: &observer)
    }

    /// Ends the checks that a message which isn't understood makes impossible.
    private mutating func noteGap(_ reason: String, on observer: inout ShapeObserver) {
        endChecks(because: "a node sends \(reason)", on: &observer)
    }

    private mutating func noteMisreading(on observer: inout ShapeObserver) {
        if let reason = reader.misreading { endChecks(because: reason, on: &observer) }
    }

    private mutating func endChecks(because reason: String, on observer: inout ShapeObserver) {
        guard !hasGap else { return }
        hasGap = true
        observer.emit(.dropped(count: 1, reason: "\(reason), so majorities, commits and logs aren't checked"))
    }
}
