import RaftCore

/// A steady load of writes. Each client waits for a result before it sends its next write.
package struct Load: Hashable, Sendable, Codable {
    /// Writes per second of cluster time.
    package var rate: Int
    /// The number of clients. If the cluster answers slowly, all of them wait, and the rate drops.
    package var clients: Int

    package static let rates = 1...100_000
    package static let clientCounts = 1...256
    package static let defaultClients = 16
    /// The number of different keys that the clients write.
    private static let keys: UInt64 = 1_000
    private static let keyDigits = String(keys - 1).count
    private static let name = "load"
    private static let keyPrefix = Bytes("\(name)-".utf8)

    package init(rate: Int, clients: Int = Load.defaultClients) {
        self.rate = rate
        self.clients = clients
    }

    /// Returns the name of the client with this number. Numbers start at 1.
    package static func client(_ number: Int) -> String { "\(name)\(number)" }

    /// Returns the number of a load's client; `nil` for other clients.
    package static func number(of client: String) -> Int? {
        guard client.hasPrefix(name) else { return nil }
        let digits = client.dropFirst(name.count)
        return digits.allSatisfy { $0.isASCII && $0.isNumber } ? Int(digits) : nil
    }

    /// Returns the request of the call with this number.
    package static func request(ofCall call: UInt64) -> Request {
        .write(.set(key: key(call % keys), value: Array(String(call).utf8)))
    }

    /// Returns true if `key` is one of those that the clients write.
    static func writes(_ key: Bytes) -> Bool {
        guard key.starts(with: keyPrefix) else { return false }
        let digits = key.dropFirst(keyPrefix.count)
        // The digits are those of a number below `keys`, without a leading zero.
        let hasLength = digits.count == 1 || (2...keyDigits).contains(digits.count) && digits.first != UInt8(ascii: "0")
        return hasLength && digits.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
    }

    private static func key(_ number: UInt64) -> Bytes { keyPrefix + String(number).utf8 }
}
