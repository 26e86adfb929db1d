/// The parts of a message that has a pattern. They are valid only while the line is handled.
struct MessageWords {
    let pattern: Pattern
    /// The ID or the service before the pattern's words.
    let member: String?
    /// The text in brackets after that ID.
    let brackets: String
    /// The text after the pattern's words.
    let rest: String
    /// Whether the text ends within a word.
    let isCut: Bool
    /// Returns the value of a field that zap adds.
    let field: (StaticString) -> String?

    /// Longer numbers are damaged, and sums of them could overflow.
    private static let digitsMax = 18

    var event: EtcdEvent? {
        if pattern.kind == .whole, rest.first == " ", rest.dropFirst().first?.isLetter == true { return nil }
        return pattern.meaning(self)
    }

    /// The member that writes, if the message names it.
    var writer: String? {
        if pattern.kind == .raft { return member }
        return ["newRaft ", "restarting member ", "starting member "].contains(pattern.words)
            ? firstID : id("local-member-id")
    }

    /// The member at the other end of a connection.
    var peer: String? {
        pattern.kind == .peer ? member : id("remote-peer-id") ?? id("peer-id") ?? id("remote-member-id") ?? firstID
    }

    var error: String { field("error") ?? rest }

    /// The first ID after the pattern's words; `nil` if the line may have been cut within it.
    var firstID: String? {
        let words = rest.utf8.split { !$0.isLetter && !$0.isDigit }
        guard let id = words.first(where: { EtcdMessage.isID(Substring($0)) }) else { return nil }
        let after = rest[id.endIndex...]
        return id.count < 16 && (after.isEmpty && isCut || MessageWords.marksCut(after)) ? nil : String(Substring(id))
    }

    var beginsWithID: Bool { EtcdMessage.isID(rest.prefix { $0 != " " }) }

    /// Returns the ID in a field; `nil` if the line was cut within it.
    func id(_ name: StaticString) -> String? { field(name).flatMap { EtcdMessage.isID($0) ? $0 : nil } }

    /// Pagers and `systemctl status` mark the place where they cut a line.
    private static func marksCut(_ text: Substring) -> Bool { [">", "…", "..."].contains { text.hasPrefix($0) } }

    var firstNumber: Int? { number(at: rest[...], isCut: isCut) }

    /// Returns the number after a word of the text, or of the brackets.
    func number(after name: StaticString, inBrackets: Bool = false) -> Int? {
        let text = (inBrackets ? brackets : rest).part(after: name)
        return number(at: text.drop { " :".contains($0) }, isCut: isCut && !inBrackets)
    }

    /// Returns `nil` if digits may be missing.
    private func number(at text: Substring, isCut: Bool) -> Int? {
        let digits = text.prefix { $0.isNumber }
        let after = text[digits.endIndex...]
        if after.isEmpty ? isCut : MessageWords.marksCut(after) { return nil }
        return digits.count <= MessageWords.digitsMax ? Int(digits) : nil
    }

    /// Returns the duration in a field, or else at the beginning of a text.
    func duration(in name: StaticString, or text: Substring) -> Double? {
        GoDuration.seconds(field(name) ?? String(text.prefix { !" ,)".contains($0) }))
    }

    /// The other member's host and port in an error, or in the list of its addresses.
    var address: PeerAddress? {
        let text = field("error") ?? field("added-peer-peer-urls") ?? field("recovered-remote-peer-urls") ?? rest
        let marks: [(StaticString, [String])] = [
            ("lookup ", [" on ", ":"]), ("://", [":", "/", "]"]), ("dial tcp ", [":"]), ("->", [":"]),
        ]
        for (name, ends) in marks {
            let start = text.part(after: name)
            // An address of IPv6 is in brackets.
            let isBracketed = start.first == "["
            let found = isBracketed ? start.dropFirst().prefix { $0 != "]" } : start.prefix { !" :/]\"".contains($0) }
            guard !found.isEmpty, !found.contains("..") else { continue }
            // Without its end, the address was cut or wrapped.
            if (isBracketed ? ["]"] : ends).contains(where: text[found.endIndex...].hasPrefix) {
                let after = text[found.endIndex...].dropFirst(isBracketed ? 1 : 0)
                let port = after.first == ":" ? after.dropFirst().prefix(while: \.isNumber) : ""
                // Of a connection's two ports, the higher one is the caller's temporary port.
                let own = text[..<start.startIndex].dropLast(2).split(separator: ":").last.flatMap { Int($0) }
                let isListening = "\(name)" != "->" || Int(port) ?? .max < own ?? 0
                return (String(found), isListening && port.endIndex < text.endIndex ? Int(port) : nil)
            }
        }
        return nil
    }
}

/// The port is `nil` if the line lacks it.
typealias PeerAddress = (host: String, port: Int?)
