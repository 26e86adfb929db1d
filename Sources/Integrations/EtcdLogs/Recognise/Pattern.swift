/// The words by which a message of etcd is recognised wherever it begins in a line, and their meaning.
struct Pattern: Sendable {
    typealias Meaning = @Sendable (MessageWords) -> EtcdEvent?

    enum Kind {
        /// The words follow the writer's ID, and perhaps its position in brackets.
        case raft
        /// The words follow another member's ID.
        case peer
        /// The words begin the message.
        case server
        /// The words are the whole message. A longer one means something else.
        case whole
        /// The words begin a message with a client's key, which is never quoted.
        case request
        /// systemd's words after the name of a service, or before its description.
        case service, description
        /// Go's own words at the end of a process. Any program can write them.
        case runtime
        /// zap's level or stack. The message is in the line's fields.
        case level
    }

    let kind: Kind
    let words: String
    /// The rest of an example. Fields follow a tab.
    private let rest: String
    let meaning: Meaning

    init(_ kind: Kind, _ words: String, _ rest: String = "", _ meaning: @escaping Meaning) {
        self.kind = kind
        self.words = words
        self.rest = rest
        self.meaning = meaning
    }

    static let search = PhraseSearch(all.map(\.words))

    /// A message that has this pattern. Its members are abcdef01 and abcdef02.
    var example: String {
        let lead =
            switch kind {
            case .raft: "abcdef01 [term: 2, logterm: 2, index: 9]"
            case .peer: "peer abcdef02"
            case .service: "alfa systemd[1]: etcd"
            case .description: "alfa systemd[1]: "
            case .level:
                #"{"msg":"failed to open","caller":"etcdserver/server.go:1","level":"# + (hasLead ? "" : #""dpanic",""#)
            case .server, .whole, .request, .runtime: "alfa etcd[7]: "
            }
        return lead + words + rest
    }

    var isOfSystemd: Bool { kind == .service || kind == .description }

    /// True if the first character is part of what comes before the message.
    var hasLead: Bool { words == Pattern.capnslogFatal || kind == .level && words.hasPrefix("\"") }

    static let capnslogFatal = " C | "
}
