import KeyValue
import RaftCore

// The trace format: one flat JSON object per event. All events have the fields `at`, `seq` and `event`, and events on a
// node also have `node` and `term`. Further fields depend on the kind of event.
//
// Each event has a case in one of the three enums `Name`. The compiler then lists where it is encoded and decoded.

/// The fields of all events, and those of events without a payload type.
enum EventField: CodingKey {
    case at, seq, event, node, term
    case condition, count, entries, first, key, peer, property, rate, reason, revision, sentence
}

extension Event: Codable {
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: EventField.self)
        try container.encode(at, forKey: .at)
        try container.encode(sequence, forKey: .seq)
        let form = kind.form
        try container.encode(form.name, forKey: .event)
        if case .node(let node, let term, _) = kind {
            try container.encode(node, forKey: .node)
            try container.encode(term, forKey: .term)
        }
        for payload in form.payloads { try payload.encode(to: encoder) }
    }

    /// Decodes an event from one flat object.
    ///
    /// - Throws: ``TraceError`` for an unknown kind of event or an invalid count, `DecodingError` for an invalid term,
    ///   index or time.
    package init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: EventField.self)
        let name = try container.decode(String.self, forKey: .event)
        if let general = Kind.Name(rawValue: name) {
            kind = try Kind(general, from: decoder)
        } else {
            let event = try NodeEvent(named: name, from: decoder)
            let node = try container.decode(NodeID.self, forKey: .node)
            kind = .node(node, try container.decode(Term.self, forKey: .term), event)
        }
        at = try container.decode(Instant.self, forKey: .at)
        sequence = try container.decode(UInt64.self, forKey: .seq)
        guard kind.hasValidCounts else { throw TraceError("number out of range") }
    }
}

/// An event's name in a trace, and the values that contain its other fields.
struct EventForm {
    let name: String
    let payloads: [any Encodable]

    init(_ name: some RawRepresentable<String>, _ payloads: any Encodable...) {
        self.name = name.rawValue
        self.payloads = payloads
    }
}

extension Decoder {
    /// Decodes some or all fields of an event.
    func payload<Payload: Decodable>() throws -> Payload { try Payload(from: self) }

    func field<Value: Decodable>(_ field: EventField) throws -> Value {
        try container(keyedBy: EventField.self).decode(Value.self, forKey: field)
    }
}

// MARK: - Events outside the nodes

extension Event.Kind {
    /// The names in traces of the events outside the nodes.
    enum Name: String, CaseIterable {
        case link, clock, settings, load, command, violation, printed, dropped
        case began = "trace"
        case sent = "message-sent"
        case delivered = "message-delivered"
        case lost = "message-lost"
        case stepped = "step"
        case called = "client-call"
        case attempted = "client-attempt"
        case returned = "client-return"
        case foreignWrite = "foreign-write"
    }

    var form: EventForm {
        switch self {
        case .node(_, _, let event): event.form
        case .began(let began): EventForm(Name.began, began, began.settings)
        case .sent(let sent): EventForm(Name.sent, SentForm(sent), sent.message)
        case .delivered(let delivered): EventForm(Name.delivered, delivered)
        case .lost(let lost): EventForm(Name.lost, lost)
        case .link(let state): EventForm(Name.link, state)
        case .clock(let rate): EventForm(Name.clock, ["rate": rate])
        case .stepped(let step): EventForm(Name.stepped, step)
        case .settings(let settings): EventForm(Name.settings, settings)
        case .load(let load): EventForm(Name.load, load ?? Load(rate: 0, clients: 0))
        case .called(let call): EventForm(Name.called, CallForm(call), RequestForm(call.request))
        case .attempted(let attempt): EventForm(Name.attempted, attempt)
        case .returned(let answer): EventForm(Name.returned, ReturnForm(answer), ResultForm(answer.result))
        case .foreignWrite(let write):
            EventForm(Name.foreignWrite, ["key": ByteText.text(of: write.key)], ["revision": write.revision])
        case .command(let command): EventForm(Name.command, command)
        case .violation(let property, let sentence):
            EventForm(Name.violation, ["property": property, "sentence": sentence])
        case .printed(let line): EventForm(Name.printed, line)
        case .dropped(let count, let reason):
            EventForm(Name.dropped, ["count": count], reason.map { ["reason": $0] } ?? [:])
        }
    }

    fileprivate init(_ name: Name, from decoder: any Decoder) throws {
        switch name {
        case .began:
            var began: ClusterBegan = try decoder.payload()
            began.settings = try decoder.payload()
            self = .began(began)
        case .sent: self = .sent(try SentForm(from: decoder).decoded(with: try decoder.payload()))
        case .delivered: self = .delivered(try decoder.payload())
        case .lost: self = .lost(try decoder.payload())
        case .link: self = .link(try decoder.payload())
        case .clock: self = .clock(rate: try decoder.field(.rate))
        case .stepped: self = .stepped(try decoder.payload())
        case .settings: self = .settings(try decoder.payload())
        case .load:
            let load: Load = try decoder.payload()
            self = .load(load.rate == 0 ? nil : load)
        case .called:
            let request = try RequestForm(from: decoder).request()
            self = .called(try CallForm(from: decoder).decoded(with: request))
        case .attempted: self = .attempted(try decoder.payload())
        case .returned:
            let result = try ResultForm(from: decoder).decoded()
            self = .returned(try ReturnForm(from: decoder).decoded(with: result))
        case .foreignWrite:
            let key: String = try decoder.field(.key)
            self = .foreignWrite(ForeignWrite(key: try bytes(key, "key"), revision: try decoder.field(.revision)))
        case .command: self = .command(try decoder.payload())
        case .violation:
            self = .violation(property: try decoder.field(.property), sentence: try decoder.field(.sentence))
        case .printed: self = .printed(try decoder.payload())
        case .dropped:
            let reason = try decoder.container(keyedBy: EventField.self).decodeIfPresent(String.self, forKey: .reason)
            self = .dropped(count: try decoder.field(.count), reason: reason)
        }
    }
}
