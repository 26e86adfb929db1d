/// The part of a line that a report can quote. Its text is made only when it is needed, because most lines are soon
/// replaced by later ones.
struct LineQuote: Hashable, Sendable {
    /// The words by which the line was recognised. They name no host and no key.
    let words: String
    private let text: [UInt8]
    private let fields: [UInt8]
    /// True if the message is in the fields.
    private let isInFields: Bool

    static let bytesMax = 2_000

    /// - Parameter fields: The message with the fields that zap has added.
    init(_ pattern: Pattern, _ text: LineBytes, _ fields: LineBytes) {
        words = pattern.words
        isInFields = pattern.kind == .level
        guard pattern.kind != .request else {
            self.text = Array((words.prefix { $0.isLetter || " -".contains($0) } + " …").utf8)
            self.fields = []
            return
        }
        let text = words == Pattern.capnslogFatal ? text["C | ".utf8.count...] : text
        self.text = text[0..<LineQuote.bytesMax].withBytes { Array($0) }
        let start = fields.place(of: "{") ?? fields.place(of: "\t") ?? fields.place(of: "\"") ?? fields.count
        self.fields = fields[start...].withBytes { Array($0.prefix(LineQuote.bytesMax)) }
    }

    /// A line that has no pattern.
    init(_ text: LineBytes) {
        words = ""
        self.text = text[0..<LineQuote.bytesMax].withBytes { Array($0) }
        fields = []
        isInFields = false
    }

    /// The value of the field `error`.
    var error: String? { fields.withUnsafeBytes { LineBytes($0).field("error") }.flatMap { $0.isEmpty ? nil : $0 } }

    /// The message with its error. Other fields can have the names of keys.
    var string: String {
        let message =
            isInFields
            ? fields.withUnsafeBytes { LineBytes($0).field("msg") ?? "" } : String(decoding: text, as: UTF8.self)
        return message + (error.flatMap { $0 == message ? nil : ": \($0)" } ?? "")
    }
}
