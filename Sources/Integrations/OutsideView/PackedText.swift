import Essentials

extension JSONValue {
    /// The JSON value or the text that a text or a list of bytes contains; `nil` if it contains none. Programs that
    /// keep commands as bytes send them so: in Base64, or as numbers.
    package var unpacked: JSONValue? {
        switch self {
        case .text(let text):
            if text.first == "{" || text.first == "[" { return JSONValue(Array(text.utf8)) }
            return Data(base64Encoded: text).flatMap { JSONValue(packed: Array($0)) }
        case .list(let list):
            let bytes = list.compactMap { $0.int.flatMap(UInt8.init(exactly:)) }
            return bytes.count == list.count ? JSONValue(packed: bytes) : nil
        default: return nil
        }
    }

    /// A word like `data` can be read as Base64, too, but gives no text of this length.
    private static let packedMin = 6

    private init?(packed bytes: [UInt8]) {
        if bytes.first == UInt8(ascii: "{"), let value = JSONValue(bytes) {
            self = value
        } else {
            let text = String(validating: bytes, as: UTF8.self)
            let isReadable = text?.unicodeScalars.allSatisfy { $0.value >= 0x20 && $0.value != 0x7f } ?? false
            guard let text, isReadable, bytes.count >= JSONValue.packedMin else { return nil }
            self = .text(text)
        }
    }
}
