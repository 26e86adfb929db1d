/// The ways in which a program's answers say yes, where no field has a usual name for it.
struct AnswerSigns: Sendable {
    /// The part of an answer that can say yes: its type, with the value of its only Boolean field.
    struct Sign: Hashable, Sendable {
        var type: String
        var flag: String?
        var value = true
    }

    var yes: Set<Sign> = []

    /// Returns whether an answer with this sign says yes; `nil` if that isn't clear.
    func meaning(of sign: Sign) -> Bool? {
        if yes.contains(sign) { return true }
        let opposite = Sign(type: sign.type, flag: sign.flag, value: !sign.value)
        let isNo = sign.flag == nil ? TypeName(sign.type).isRefusal : yes.contains(opposite)
        return isNo ? false : nil
    }
}

extension AnswerSigns.Sign {
    /// `nil` if several fields can say yes.
    init?(of shape: MessageShape, _ form: MessageSchema) {
        let flags = shape.fields.filter { $0.value.bool != nil }
        if flags.count == 1 {
            self.init(type: shape.name, flag: flags[0].name, value: flags[0].value == .bool(true))
        } else if flags.isEmpty, shape.fields.allSatisfy({ Self.isPlain($0, in: form) }) {
            self.init(type: shape.name)
        } else {
            return nil
        }
    }

    /// Whether a field of an answer only says who sends it, in which term, or how far its log goes.
    private static func isPlain(_ field: JSONValue.Field, in form: MessageSchema) -> Bool {
        // The fields inside of it are judged one by one.
        if case .object = field.value, !field.name.contains(".") { return true }
        let name = field.name.lowercased()
        return field.value == .null || form[field.name] == .term || name == "type"
            || ["id", "_to", "from", "sender"].contains(where: name.hasSuffix)
            || field.value.int != nil && ["match", "acked"].contains { name.firstRange(of: $0) != nil }
    }
}
