// Every message that is recognised: its words, the rest of an example, and its event. Raft's texts are the same from
// etcd 3.3 to 3.6. The server's differ between the loggers capnslog and zap.

extension Pattern {
    static let all = raft + process + ends + delays + connections + cluster + notices

    private static func each(_ kind: Kind, _ rows: KeyValuePairs<String, String>, _ meaning: @escaping Meaning)
        -> [Pattern]
    {
        rows.map { Pattern(kind, $0.key, $0.value, meaning) }
    }

    private static let raft: [Pattern] =
        [
            Pattern(.raft, " became leader at term ", "3") { $0.ownLeadership },
            Pattern(.raft, " elected leader ", "abcdef02 at term 3") { $0.idAndTerm.map { .leader($0, term: $1) } },
            Pattern(.raft, " changed leader from ", "abcdef02 to abcdef01 at term 3") { $0.change },
            Pattern(.raft, " lost leader ", "abcdef02 at term 3") { $0.idAndTerm.map { .lostLeader($0, term: $1) } },
            Pattern(.raft, " became candidate at term ", "3") { $0.firstNumber.map { .campaign(term: $0 - 1) } },
            Pattern(.raft, " became pre-candidate at term ", "2") { $0.firstNumber.map { .campaign(term: $0) } },
            Pattern(.raft, " is starting a new election at term ", "2") { $0.firstNumber.map { .campaign(term: $0) } },
            Pattern(.raft, " no leader at term ", "2; dropping proposal") {
                $0.firstNumber.map { .leaderless(term: $0) }
            },
            Pattern(.raft, " stepped down to follower since quorum is not active") { _ in .quorumLost },
            Pattern(.raft, " received a Msg", "App message with higher term from abcdef02 [term: 3]") { $0.laterTerm },
            Pattern(.raft, " starts to transfer leadership to ", "abcdef02") { $0.ownTerm.map { .transfer(term: $0) } },
            Pattern(.raft, " received MsgTimeoutNow from ", "abcdef02") { $0.ownTerm.map { .takeover(term: $0) } },
            Pattern(.raft, " switched to configuration voters=(", "2882400001 2882400002)") { $0.voters },
            Pattern(.raft, " became follower at term ", "3") { _ in .routine },
        ]
        + each(
            .raft,
            [" ignored MsgVote from ": ignored, " ignored MsgPreVote from ": ignored, " ignored vote from ": ignored]
        ) {
            $0.ignoredCandidate
        }
        + each(
            .raft,
            [
                " sent MsgVote request to ": vote, " sent MsgPreVote request to ": vote, " sent vote request to ": vote,
                " cast MsgVote for ": vote, " cast MsgPreVote for ": vote, " rejected vote from ": vote,
                " rejected MsgVote from ": vote, " rejected MsgPreVote from ": vote,
            ]
        ) { $0.position }
        + each(.raft, [" received MsgVoteResp ": "", " received MsgPreVoteResp ": "", " received vote ": ""]) { _ in
            .routine
        }

    private static let vote = "abcdef02 at term 3"
    private static let ignored = "abcdef02 at term 2: lease is not expired (remaining ticks: 9)"

    private static let process: [Pattern] =
        [
            Pattern(.server, "starting an etcd server", "\tname=alfa") { .started(name: $0.field("name")) },
            Pattern(.server, "published {Name:", "alfa ClientURLs:[]}") { .ready(name: $0.publishedName) },
            Pattern(.server, "published local member to cluster through raft") { .ready(name: $0.publishedName) },
            Pattern(.server, "ready to serve client requests") { _ in .ready(name: nil) },
        ]
        + each(
            .server,
            [
                "etcd Version: ": "3.4.23", "newRaft ": "abcdef01 [peers: []]", "restarting member ": "abcdef01",
                "starting member ": "abcdef01", "restarting local member": "", "starting local member": "",
                "starting etcd server": "", "starting server... [version: ": "3.4.23]",
                "now serving peer/client/metrics": "",
            ]
        ) { _ in .started(name: nil) }
        + each(
            .server,
            [
                "finished scheduled compaction": "", "stopping peer ": "abcdef02", "stopped peer ": "abcdef02",
                "stopping remote peer": "", "stopped remote peer": "", "stopped HTTP pipelining with ": "remote peer",
            ]
        ) { _ in .routine }

    private static let ends: [Pattern] =
        each(
            .server,
            [
                "received signal; shutting down": "", "received terminated signal, shutting down": "...",
                "received interrupt signal, shutting down": "...",
            ]
        ) { _ in .signalled }
        + each(
            .server,
            [
                "closing etcd server": "", "closed etcd server": "", "skipped leadership transfer": "",
                "aborting publish because server is stopped": "", "stopped publish because server is stopped": "",
            ]
        ) { _ in .closed }
        + each(
            .service,
            [
                ".service: Main process exited, code=": "killed, status=9/KILL",
                ".service: main process exited, code=": "exited, status=0/SUCCESS",
                ".service: Deactivated successfully": ".", ".service: Succeeded": ".",
            ]
        ) { $0.serviceEnd }
        + each(.description, ["Stopping etcd": "...", "Stopping Etcd": " Server..."]) {
            $0.describesEtcd ? .signalled : nil
        }
        + each(.description, ["Stopped etcd": ".", "Stopped Etcd": " Server."]) { $0.describesEtcd ? .closed : nil }
        + each(.description, ["Failed to start etcd": ".", "Failed to start Etcd": "."]) {
            $0.describesEtcd ? .crashed : nil
        }
        // capnslog's usual fatal errors. The journal shows them without a level.
        + each(
            .server,
            [
                "recovering backend from snapshot error": "", "read wal error (": "wal: crc mismatch)",
                "open wal error: ": "wal: file not found", "error validating peerURLs ": "",
                "error verifying flags": "",
                "cannot fetch cluster info from peer urls": "", "cannot access data directory": ": permission denied",
                "error listing data dir": "",
            ]
        ) { $0.levellessCrash }
        + each(
            .runtime, ["panic: ": "nil map", "fatal error: ": "out of memory", "flag provided but not defined: ": "-x"]
        ) { _ in
            .crashed
        }
        + each(.level, ["stacktrace": #"":""}"#, "\"fatal": "\"}", "\"panic": "\"}"]) {
            $0.hasFatalLevel ? .crashed : nil
        }
        + [
            Pattern(.server, capnslogFatal, "etcdmain: no space left on device") { _ in .crashed },
            Pattern(.server, "failed to verify flags") { _ in .crashed },
            Pattern(.server, "tocommit(", "9) is out of range") { $0.rest.has("out of range") ? .crashed : nil },
            Pattern(.server, "listen tcp ", ":2380: bind: in use") {
                $0.rest.has(": bind: ") ? $0.levellessCrash : nil
            },
            Pattern(.raft, " has already been bootstrapped") { $0.levellessCrash },
        ]

    private static let delays: [Pattern] =
        each(
            .server,
            [
                "failed to send out heartbeat on time": " (exceeded the 100ms timeout for 2s, to abcdef02)",
                "leader failed to send out heartbeat on time": "\texceeded-duration=2s",
            ]
        ) { .lateHeartbeat($0.duration(in: "exceeded-duration", or: $0.rest.part(after: " for "))) }
        + each(.server, ["slow fdatasync": "\ttook=2s", "sync duration of ": "2s, expected less than 1s"]) {
            .slowSync($0.duration(in: "took", or: $0.rest.drop { !$0.isNumber }))
        }
        + each(
            .request,
            [
                "apply request took too long": "\ttook=2s", "apply entries took too long [": "2s for 1 entries]",
                "read-only range request ": "\"key:a\" took too long (2s)",
                "request \"header:<ID:": "7>\" took too long (2s)",
            ]
        ) { $0.slowRequest }

    private static let connections: [Pattern] =
        each(
            .server,
            [
                "lost the TCP streaming connection with peer ": "abcdef02",
                "cannot get the version of member ": refused,
                "lost TCP streaming connection with remote peer": zapRefused, "peer became inactive": zapRefused,
                "failed to reach the peerURL(": ") of member " + refused, "failed to reach the peer URL": zapRefused,
                "failed to get version": zapRefused,
            ]
        ) { $0.failure() }
        + each(.server, ["health check for peer ": refused, "prober detected unhealthy status": zapRefused]) {
            $0.failure(isProbe: true)
        }
        // Other messages that begin so are about files.
        + each(.server, ["failed to read ": refused, "failed to dial ": refused]) {
            $0.beginsWithID ? $0.failure() : nil
        }
        + each(
            .server,
            [
                "peer became active": "\tpeer-id=abcdef02",
                "established a TCP streaming connection with peer ": "abcdef02",
                "established TCP streaming connection with remote peer": "\tremote-peer-id=abcdef02",
            ]
        ) { $0.peer.map { .reached(peer: $0) } }
        + each(
            .server,
            [
                "the clock difference against peer ": "abcdef02 is too high [2s > 1s]",
                "prober found high clock drift": "\tremote-peer-id=abcdef02 clock-drift=2s",
            ]
        ) { $0.clockDrift }
        + [
            Pattern(.peer, " became active") { $0.peer.map { .reached(peer: $0) } },
            Pattern(.peer, " became inactive") { $0.failure() },
            Pattern(.server, "the connection to peer ", "abcdef02 is unhealthy") {
                $0.rest.has(" is unhealthy") ? $0.failure() : nil
            },
            Pattern(.server, "request sent was ignored", " (cluster ID mismatch: peer[abcdef02]=7)") {
                $0.ignoredRequest
            },
        ]

    private static let refused = "abcdef02 (connection refused)"
    private static let zapRefused = "\tremote-peer-id=abcdef02 error=\"connection refused\""

    private static let cluster: [Pattern] =
        [
            Pattern(.server, "added member", " abcdef02 [] to cluster") { $0.addition },
            Pattern(.server, "recovered/added member from store", "\trecovered-remote-peer-id=abcdef02") {
                $0.addition
            },
            Pattern(.server, "removed member", " abcdef02") {
                ($0.id("removed-remote-peer-id") ?? $0.firstID).map { .removed($0) }
            },
            Pattern(.server, "alarm NOSPACE", " raised") { .alarm("NOSPACE", isRaised: !$0.rest.has("disarm")) },
            Pattern(.server, "alarm CORRUPT", " raised") { .alarm("CORRUPT", isRaised: !$0.rest.has("disarm")) },
            Pattern(.server, "alarm raised", "\talarm=NOSPACE") {
                $0.field("alarm").map { .alarm($0, isRaised: true) }
            },
            Pattern(.server, "alarm disarmed", "\talarm=NOSPACE") {
                .alarm($0.field("alarm") ?? ($0.rest.has("CORRUPT") ? "CORRUPT" : "NOSPACE"), isRaised: false)
            },
            Pattern(.server, "message exceeded backend quota; raising alarm") { _ in full },
            Pattern(.server, "serving /health false; no leader") { _ in .leaderless(term: 0) },
            Pattern(.server, "serving /health false due to an alarm", "\talarm=NOSPACE") {
                $0.field("alarm")?.has("NOSPACE") == true ? full : nil
            },
            Pattern(.server, "/health error", "; no leader") {
                $0.rest.has("NOSPACE") ? full : $0.rest.has("no leader") ? .leaderless(term: 0) : nil
            },
            Pattern(.request, "failed to apply request", " \"key:a\", err is etcdserver: no space") {
                $0.error.hasSuffix("etcdserver: no space") ? full : nil
            },
        ]
        + each(
            .server,
            [
                "the member has been permanently removed from the cluster": "",
                "the data-dir used by this member must be removed": "",
                "data-dir used by this member must be removed": "",
            ]
        ) { _ in .expelled }

    private static let full = EtcdEvent.alarm("NOSPACE", isRaised: true)

    private static let notices: [Pattern] =
        each(
            .server,
            [
                "not enough started members": "", "not healthy for reconfigure": "",
                "reconfigure breaks active quorum": "",
                "rejecting promote learner": "",
                "rejecting member ": "add request; local member has not been connected",
                "could not get cluster response from ": "http://bravo:2380", "failed to get cluster response": "",
                "forcing restart ": "of member abcdef01",
            ]
        ) { _ in .notice(.membership) }
        + each(
            .server,
            [
                "streaming request ignored (ID mismatch": ")", "ignored streaming request; ID mismatch": "",
                "request cluster ID mismatch": "", "failed to find member ": "abcdef02 in cluster 7",
                "failed to find remote peer in cluster": "",
            ]
        ) { _ in .notice(.identity) }
        + each(.server, ["failed resolving host ": "bravo:2380", "failed to resolve URL Host": ""]) { _ in
            .notice(.names)
        }
        + each(.whole, ["sending database snapshot": "", "receiving database snapshot": ""]) { _ in .notice(.snapshot) }
        + each(
            .server,
            [
                "start to send database snapshot": " [index: 9, to abcdef02]", "failed to send database snapshot": "",
                "receiving database snapshot [": "index:9, from abcdef02]",
                "failed to find [SNAPSHOT-INDEX].snap.db": "",
            ]
        ) { _ in .notice(.snapshot) }
        + each(
            .server,
            [
                "waiting for ReadIndex response took too long": "", "timed out waiting for read index response": "",
                "publish error: etcdserver: request timed out": "",
                "failed to publish local member to cluster through raft": "",
            ]
        ) { _ in .notice(.timeouts) }
        + each(
            .server,
            ["failed to revoke ": "7 (request timed out)", "got unexpected response error (": "request timed out)"]
        ) {
            $0.error.has("timed out") ? .notice(.timeouts) : nil
        }
        + each(.server, ["another etcd process is using ": "db", "db file is flocked by another process": ""]) { _ in
            .notice(.lock)
        }
        + [
            Pattern(.server, "database snapshot [index: ", "9] failed to be sent") {
                $0.rest.has("failed to be sent") ? .notice(.snapshot) : nil
            },
            Pattern(.server, "80% of ", "the file descriptor limit") {
                $0.rest.has("file descriptor") ? .notice(.files) : nil
            },
            Pattern(.server, "dropped internal ", "Raft message since sending buffer is full") { $0.fullBuffer },
            // Probes of the port close their connections at once, which is harmless.
            Pattern(.server, "rejected connection", " (error \"tls: bad certificate\")") {
                [.certificate, .plainText, .timeout].contains(EtcdEvent.Break($0.error)) ? .notice(.certificate) : nil
            },
        ]
}
