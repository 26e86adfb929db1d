import KeyValue
import RaftCore

extension Request {
    /// The request as it is typed: `get x leader`.
    package var line: String {
        func text(_ mode: ReadMode) -> String { mode == .readindex ? "" : " \(mode.rawValue)" }
        // Without quotes, a prefix such as `local` would be read as the mode.
        func word(forPrefix prefix: Bytes) -> String {
            let word = Word.quoted(prefix)
            return ReadMode(rawValue: word) == nil ? word : "\"\(word)\""
        }
        return switch self {
        case .write(let operation): operation.description
        case .get(let key, let mode): "get \(Word.quoted(key))" + text(mode)
        case .keys(let prefix, let mode, let page):
            "keys" + (prefix.isEmpty ? "" : " \(word(forPrefix: prefix))") + text(mode)
                + (page == nil ? "" : " (one page)")
        }
    }
}
