import Synchronization

/// A kind of client error.
package enum Complaint: String, CaseIterable, Sendable {
    case garbage
    case slowRequest = "slow_request"
    case slowReader = "slow_reader"
    case tooLarge = "too_large"
    case tooManyConnections = "too_many_connections"
    case memoryIsFull = "memory_full"
    case tooManyReaders = "too_many_readers"
    case foreignHost = "foreign_host"
    case foreignOrigin = "foreign_origin"
    case wrongSecret = "wrong_secret"

    var message: String {
        switch self {
        case .garbage: "malformed HTTP request"
        case .slowRequest: "request timed out"
        case .slowReader: "client reads its response too slowly"
        case .tooLarge: "request too large"
        case .tooManyConnections: "connection limit reached"
        case .memoryIsFull: "memory limit for requests and responses reached"
        case .tooManyReaders: "limit of event streams reached"
        case .foreignHost: "unknown host name in a request"
        case .foreignOrigin: "cross-origin request rejected"
        case .wrongSecret: "fault request without a valid token"
        }
    }
}

/// Counts client errors, and logs each kind at most once per interval, so that a client can't fill the disk with
/// messages.
package final class ClientErrorLog: Sendable {
    private struct Tally {
        var count: UInt64 = 0
        var logged: UInt64 = 0
        var lastLogged: ContinuousClock.Instant?
    }

    private let tallies = Mutex<[Complaint: Tally]>([:])
    private let warn: @Sendable (String, [String: String]) -> Void
    private let interval: Duration

    init(interval: Duration, warn: @escaping @Sendable (String, [String: String]) -> Void) {
        self.warn = warn
        self.interval = interval
    }

    /// Counts an error, and logs it unless its kind was logged recently.
    package func note(_ complaint: Complaint) {
        let now = ContinuousClock.now
        let unloggedCount = tallies.withLock { tallies -> UInt64? in
            var tally = tallies[complaint, default: Tally()]
            defer { tallies[complaint] = tally }
            tally.count += 1
            if let last = tally.lastLogged, now - last < interval { return nil }
            defer { (tally.logged, tally.lastLogged) = (tally.count, now) }
            return tally.count - tally.logged
        }
        guard let unloggedCount else { return }
        warn(complaint.message, ["count": "\(unloggedCount)"])
    }

    /// Number of errors of each kind.
    package var counts: [(complaint: Complaint, count: UInt64)] {
        let tallies = tallies.withLock { $0 }
        return Complaint.allCases.map { ($0, tallies[$0]?.count ?? 0) }
    }
}
