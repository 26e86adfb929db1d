import Basics
import KeyValue

/// Shows values as their length and a digest, like `12 bytes, 5f3a91c2`.
///
/// The digest shows only whether two values are the same. It differs in each run of the program, so that values can't
/// be guessed from it.
enum HiddenValues {
    static func hidden(_ value: Bytes) -> Bytes {
        let digest = String(UInt32(truncatingIfNeeded: value.hashValue), radix: 16)
        let zeros = String(repeating: "0", count: 8 - digest.count)
        return Bytes("\(value.count.of("byte", "bytes")), \(zeros)\(digest)".utf8)
    }

    static func hidden(_ request: Request) -> Request {
        switch request {
        case .write(.set(let key, let value)): .write(.set(key: key, value: hidden(value)))
        case .write(.setIfAbsent(let key, let value)): .write(.setIfAbsent(key: key, value: hidden(value)))
        case .write(.compareAndSet(let key, let old, let new)):
            .write(.compareAndSet(key: key, old: hidden(old), new: hidden(new)))
        case .write(.delete), .write(.increment), .get, .keys: request
        }
    }

    static func hidden(_ result: ClientResult) -> ClientResult {
        switch result {
        case .value(let value): .value(hidden(value))
        case .mismatch(let value?): .mismatch(hidden(value))
        case .ok, .keys, .notFound, .mismatch(nil), .notLeader, .unknown, .error, .refused: result
        }
    }
}
