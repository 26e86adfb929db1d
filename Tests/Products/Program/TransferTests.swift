import Effort
import TestSupport
import Testing

/// Transfers of a large snapshot between processes. The files differ even for the same entries, because each process
/// stores its keys in its own order.
@Suite(.long, .serialized, .timeLimit(.minutes(10)))
struct TransferTests {
    /// Starts two of three nodes with a store of 45 MB, and then the third with an empty disk. Runs `script` once the
    /// first part of the leader's snapshot has arrived there.
    private func play(_ script: String) throws -> String {
        let directory = try TemporaryDirectory()
        let text = """
            cd "$1"; ip=127.$((RANDOM % 250 + 2)).$((RANDOM % 250 + 2)).1
            start() {
                peers=; for n in 1 2 3; do [ $n = $1 ] || peers+=,$n=$ip:800$n; done
                "$program" node --id $1 --raft $ip:800$1 --http $ip:900$1 --peers ${peers#,} --data-dir . \\
                    --snapshot-every 10 --election-timeout 2s 2>> log-$1 & pids[$1]=$!
            }
            ask() { # NODE METHOD PATH [BODY]
                exec 3<> /dev/tcp/$ip/900$1 || return
                { printf '%s %s HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: %d\\r\\nConnection: close\\r\\n\\r\\n' \\
                    "$2" "$3" ${#4}; printf %s "$4"; } >&3
                cat <&3
            } 2> errors
            role() { ask $1 GET /status | sed -n 's/.*"role" : "\\(.*\\)".*/\\1/p'; }
            find_leader() { for leader in 1 2; do [ "$(role $leader)" = leader ] && return; done; return 1; }
            # A slow disk can cost a leader its place, so a client sends a write until it is acknowledged.
            put() { find_leader && ask $leader PUT /kv/$1 "$2" > answer && grep -q '^HTTP/1.1 200' answer; }
            until_so() {
                until eval "$1"; do
                    [ $SECONDS -lt 280 ] || { echo "still not so: $1"; kill -9 ${pids[@]}; exit 1; }
                    sleep 0.02
                done
            }
            program=$0; start 1; start 2; start 3
            until_so "ask 3 GET /health | grep -q '^HTTP/1.1 200'"
            { kill -9 ${pids[3]}; wait ${pids[3]}; } 2> errors
            value=$(head -c 900000 /dev/zero | tr '\\0' v)
            for n in {1..50}; do until_so 'put k$n "$n$value"'; done
            for n in 1 2; do
                until_so "put more; ask $n GET /status | grep -Eq 'snapshot. : ([3-9][0-9]|[0-9]{3})'"
            done
            start 3
            until_so 'compgen -G "n3/snapshot.received-*" > found'
            \(script)
            until_so 'ask 3 GET "/kv/k50?read=local" | grep -q 50vvv'
            for n in 1 20 49; do ask 3 GET "/kv/k$n?read=local" | tail -n 1 | head -c 8; echo; done
            kill -9 ${pids[@]}; wait
            """
        return try Program.command(["bash", "-c", text, Program.path, directory.path]).output
    }

    private let values = "1vvvvvvv\n20vvvvvv\n49vvvvvv\n"

    @Test("a late node receives a store of 45 MB, even if it is killed during the transfer")
    func followerDies() throws {
        let output = try play("kill -9 ${pids[3]}; wait ${pids[3]}; start 3")
        #expect(output == values, "\(output)")
    }

    @Test("a late node receives a store of 45 MB, even if the leader is killed and the next one has another file")
    func leaderDies() throws {
        let output = try play(
            "cmp -s n1/snapshot n2/snapshot && echo same; until_so find_leader; kill -9 ${pids[$leader]}")
        #expect(output == values, "\(output)")
    }
}
