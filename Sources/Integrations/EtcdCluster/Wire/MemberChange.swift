import ByteCoding
import Essentials

struct MemberChange: Hashable, Sendable {
    var kind: Kind
    /// The member's id.
    var member: UInt64 = 0
    /// The member's name. Empty if etcd doesn't write it: a member that is added later gives itself a name when it
    /// starts (``EntryContent/memberName(id:name:)``).
    var name = ""
    /// The addresses for other members.
    var peerURLs: [String] = []

    enum Kind: Hashable, Sendable {
        case add
        /// The new member isn't a voter yet.
        case addLearner
        /// A learner becomes a voter.
        case promote
        case remove
        /// The member gets other addresses.
        case update
        /// A kind that this program doesn't know.
        case unknown(UInt64)
    }
}

extension MemberChange {
    /// Reads a `raftpb.ConfChange`.
    init(decoding bytes: ArraySlice<UInt8>) throws(ByteReadingError) {
        let fields = try ProtobufField.all(in: bytes)
        let context = MemberContext(json: fields.bytes(4))
        self.init(
            kind: Kind(fields.number(2)), member: fields.number(3), name: context.name ?? "",
            peerURLs: context.peerURLs ?? [])
        if kind == .add, context.isPromote == true { kind = .promote }
    }

    /// Reads a `raftpb.ConfChangeV2`, which has several changes at once.
    static func changes(decoding bytes: ArraySlice<UInt8>) throws(ByteReadingError) -> [MemberChange] {
        try ProtobufField.all(in: bytes).all(2).map(MemberChange.init(decodingSingle:))
    }

    /// Reads a `raftpb.ConfChangeSingle`.
    private init(decodingSingle bytes: ArraySlice<UInt8>) throws(ByteReadingError) {
        let fields = try ProtobufField.all(in: bytes)
        self.init(kind: Kind(fields.number(1)), member: fields.number(2))
    }
}

extension MemberChange.Kind {
    /// The kind that a `raftpb.ConfChangeType` means.
    fileprivate init(_ number: UInt64) {
        switch number {
        case 0: self = .add
        case 1: self = .remove
        case 2: self = .update
        case 3: self = .addLearner
        default: self = .unknown(number)
        }
    }
}

/// The JSON that etcd writes about a member. Any field can be missing.
struct MemberContext: Decodable {
    var name: String?
    var peerURLs: [String]?
    var isPromote: Bool?
}

extension MemberContext {
    /// Decodes JSON. If it is invalid, all fields stay empty.
    init(json: ArraySlice<UInt8>) {
        self = (try? JSONDecoder().decode(MemberContext.self, from: Data(json))) ?? MemberContext()
    }
}
