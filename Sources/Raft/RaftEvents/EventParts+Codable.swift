import KeyValue
import RaftCore

// The fields in traces of events whose own properties have no fitting form.

/// A sent message, without the message itself.
struct SentForm: Codable {
    var number: UInt64
    var due: Instant?
    var copyOf: UInt64?
    var replyTo: UInt64?

    init(_ sent: MessageSent) {
        (number, due, copyOf, replyTo) = (sent.number, sent.due, sent.copyOf, sent.replyTo)
    }

    func decoded(with message: RecordedMessage) -> MessageSent {
        var sent = MessageSent(number: number, message: message, bytes: [], due: due, copyOf: copyOf)
        sent.replyTo = replyTo
        return sent
    }
}

/// A call without its request.
struct CallForm: Codable {
    var client: String
    var call: UInt64
    var via: NodeID?
    var retry: Bool?

    init(_ call: ClientCall) {
        (client, self.call, via, retry) = (call.client, call.call, call.via, call.isRetry ? true : nil)
    }

    func decoded(with request: Request) -> ClientCall {
        ClientCall(client: client, call: call, request: request, via: via, isRetry: retry ?? false)
    }
}

/// The end of a call without its result.
struct ReturnForm: Codable {
    var client: String
    var call: UInt64
    var revision: UInt64?
    var answeredBy: NodeID?

    init(_ answer: ClientReturn) {
        client = answer.client
        call = answer.call
        revision = answer.revision
        answeredBy = answer.node
    }

    func decoded(with result: ClientResult) -> ClientReturn {
        ClientReturn(client: client, call: call, result: result, revision: revision, node: answeredBy)
    }
}

struct AppliedForm: Codable {
    var index: LogIndex
    var key: String?
    var value: String?
    var client: String?
    var sequence: UInt64?
    var duplicate: Bool?
    var revision: UInt64?
    var storeCount: Int?

    init(_ applied: Applied) {
        storeCount = applied.storeCount
        revision = applied.revision
        index = applied.index
        key = applied.key.map(ByteText.text(of:))
        value = applied.value.map(ByteText.text(of:))
        (client, sequence) = (applied.client, applied.sequence)
        duplicate = applied.isDuplicate ? true : nil
    }

    func decoded() throws -> Applied {
        var applied = Applied(
            index: index, key: try key.map { try bytes($0, "key") }, value: try value.map { try bytes($0, "value") },
            client: client, sequence: sequence, isDuplicate: duplicate ?? false, revision: revision)
        applied.storeCount = storeCount
        return applied
    }
}

extension NodeKeyframe.Pair: Codable {
    package func encode(to encoder: any Encoder) throws {
        try ["key": ByteText.text(of: key), "value": ByteText.text(of: value)].encode(to: encoder)
    }

    package init(from decoder: any Decoder) throws {
        let fields = try [String: String](from: decoder)
        key = try bytes(fields["key"], "key")
        value = try bytes(fields["value"], "value")
    }
}

extension CommandDone: Codable {
    private struct Form: Codable {
        let text: String
        let takesBack: String?
    }

    package init(from decoder: any Decoder) throws {
        let form = try Form(from: decoder)
        self.init(remark: form.text, takesBack: form.takesBack)
    }

    package func encode(to encoder: any Encoder) throws {
        try Form(text: text, takesBack: takesBack).encode(to: encoder)
    }
}
