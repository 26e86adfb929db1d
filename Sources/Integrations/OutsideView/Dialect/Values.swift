/// The values of a message's fields, by their meaning.
struct Values {
    private var numbers: [MessageSchema.Meaning: Int] = [:]
    private(set) var entries: JSONValue?
    private var yes: Bool?
    private var refusal: Bool?
    private let omittedAnswer: Bool?
    /// The indices in an answer.
    private(set) var indices: [Int] = []
    private(set) var isPreVote = false
    /// Whether all values fit their meanings.
    private(set) var areClear = true

    static let numberMax = 1 << 40

    init(_ shape: MessageShape, _ form: MessageSchema) {
        // Some programs leave out what is false.
        omittedAnswer = form.has(.answer) ? false : form.has(.refusal) ? true : nil
        for field in shape.allFields {
            guard let meaning = form[field.name] else { continue }
            switch meaning {
            case .entries: entries = field.value
            case .answer: yes = truth(of: field.value)
            case .refusal: refusal = truth(of: field.value)
            case .index: if let number = field.value.int { indices.append(min(number, Values.numberMax)) }
            case .preVote:
                let isReal = ["real", "actual", "final", "binding"].contains { part in
                    field.name.lowercased().firstRange(of: part) != nil
                }
                isPreVote = field.value.bool.map { $0 != isReal } ?? false
            case .term, .lastIndex, .lastTerm, .previousIndex, .previousTerm, .commit:
                guard let number = field.value.int else { continue }
                numbers[meaning] = number
                areClear = areClear && number >= -1 && number <= Values.numberMax
            }
        }
    }

    /// Programs in C write 1 and 0. Any other value is unclear.
    private mutating func truth(of value: JSONValue) -> Bool? {
        let truth = value.bool ?? value.int.map { $0 != 0 }
        areClear = areClear && (truth != nil || value == .null)
        return truth
    }

    subscript(meaning: MessageSchema.Meaning) -> Int? { numbers[meaning] }

    /// Whether an answer says yes.
    var answer: Bool? { yes ?? refusal.map { !$0 } ?? omittedAnswer }
}
