// The explanations that fit the words of an error.

extension Fit {
    /// The words of etcd, of bbolt, of Go and of the system. The system's come first, because they cause the others.
    private static let errors: [(words: [StaticString], text: String, check: CheckCommand)] = [
        (["no space left"], "the disk of @ is full", .space),
        (
            ["permission denied", "error listing data dir", "failed to list data directory"], "@ may not use a file",
            .permissions
        ),
        (["address already in use"], "another process listens at the address of @", .ports),
        (["cannot assign requested address"], "the machine of @ doesn't have the address in its options", .options),
        (["tocommit("], "the log of @ lacks entries that it had, as after its data was deleted", .files),
        (
            [
                "freepages: failed", "already freed", "invalid page type", "invalid freelist page", "invalid database",
                "unexpected smaller revision",
            ], "the database file of @ is damaged", .kernel
        ),
        (["crc mismatch", "wal: max entry size"], "the write-ahead log of @ is damaged", .kernel),
        (
            ["wal: file not found", "snapshot file doesn", "backend from snapshot", ".snap.db"],
            "the data directory of @ is incomplete", .files
        ),
        (["data inconsistency"], "the data of @ differs from that of other members", .alarms),
        (["already been bootstrapped"], "@ has no data, but the cluster knows that it has run before", .files),
        (
            ["member count is unequal", "error validating peerURLs"],
            "the `--initial-cluster` of @ doesn't fit the members", .members
        ),
        (["cannot fetch cluster info"], "@ got the list of members from no other member", .status),
        (["no such file or directory"], "a file in the options of @ is missing", .options),
        (["killed, status=9/"], "@ was killed, by a person or for lack of memory", .kernel),
        (["cannot be downgraded", "invalid downgrade"], "the version of @ is older than the cluster's", .version),
        (["input/output error", "read-only file system"], "the disk of @ has failed", .kernel),
        (["out of memory", "cannot allocate memory"], "@ got no more memory", .load),
        (["too many open files"], "@ has too many connections for its limit of open files", .ports),
        (
            [
                "verifying flags", "verify flags", "flag provided", "find local name",
                "conflicting environment variable",
                "KeyFile and CertFile", "expected IP in URL", "unexpected TLS cipher", " --",
            ], "the options of @ are invalid", .options
        ),
    ]

    private static let certificates: [(words: [StaticString], text: String)] = [
        (
            ["is valid for", "not valid for any names", "does not match any of", "contain any IP SANs"],
            "a certificate doesn't name the address that is used"
        ),
        (["has expired", "expired certificate"], "a certificate has expired, or a clock is wrong"),
        (["unknown authority"], "a certificate is signed by an authority that the other side doesn't trust"),
        (["incompatible key usage"], "a certificate isn't issued for both servers and clients"),
        (["provide a certificate"], "a caller has no certificate in its options"),
        (["private key"], "a private key doesn't fit its certificate"),
        (["not look like a TLS", "HTTP response to HTTPS"], "one side uses `http://` where the other uses `https://`"),
    ]

    /// Returns the explanations of a leader's line that no majority has answered. They all look alike to it.
    static func silentMajority(after line: LogLine) -> [Fit] {
        let explanations: [(ElectionCause, String, CheckCommand)] = [
            (.network, "the network cut @ off from the majority", .network),
            (.majorityLost, "@ lost its majority, because other members ended", .status),
            (.stall, "the other members stood still: they were paused, got no CPU time, or their disks hung", .status),
        ]
        return explanations.map {
            Fit(cause: $0, member: $0 == .stall ? nil : line.writer, text: $1, check: $2, lines: [line])
        }
    }

    /// Returns the explanation of a fatal error; `nil` if its words aren't known.
    static func crash(_ lines: [LogLine]) -> Fit? {
        let text = lines.map(\.quote.string).joined(separator: "\n")
        return errors.first { $0.words.contains(where: text.has) }.map {
            Fit(member: lines.first?.writer, text: $0.text, check: $0.check, lines: lines, likelihood: .stated)
        }
    }

    /// Returns the explanation of the first line that says why a TLS handshake has failed.
    static func certificate(_ lines: [LogLine], of member: String?) -> Fit? {
        for line in lines {
            let text = line.quote.string
            guard let known = certificates.first(where: { $0.words.contains(where: text.has) }) else { continue }
            return Fit(member: member, text: known.text, check: .certificate, lines: [line], likelihood: .stated)
        }
        return nil
    }
}
