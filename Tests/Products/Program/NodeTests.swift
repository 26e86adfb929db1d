import TestSupport
import Foundation
import RaftTransport
import Testing

@testable import Program

/// A node in a process of its own, from its start to its end.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct NodeTests {
    /// Starts a node without its peers on free ports, and runs the shell script `script` once it serves. In the script,
    /// `ask METHOD PATH` sends a request to the node, and `log` is the file with the node's log.
    private func play(_ script: String, _ options: String = "--http 127.0.0.1:0", before: String = "") throws -> String
    {
        let directory = try TemporaryDirectory()
        let text = """
            cd "$1"; log=log; : > $log
            umask 022; echo 'a secret that is long enough for tests' > secret
            ask() {
                exec 3<>"/dev/tcp/127.0.0.1/$port"
                printf '%s %s HTTP/1.1\\r\\nHost: localhost\\r\\nContent-Length: 0\\r\\nConnection: close\\r\\n\\r\\n' "$1" "$2" >&3
                cat <&3
            }
            \(before)
            "$0" node --id 1 --raft 127.0.0.1:0 --peers 2=127.0.0.1:1,3=127.0.0.1:1 --data-dir . \(options) 2> $log & node=$!
            until port=$(sed -n 's|.* url=http://.*:\\([0-9]*\\) .*|\\1|p' $log) && [ -n "$port" ]; do
                kill -0 $node || { cat $log; exit 1; }; sleep 0.02
            done
            \(script)
            kill $node 2> kill; wait $node; echo "status $?"
            """
        let ending = try Program.command(["bash", "-c", text, Program.path, directory.path])
        #expect(ending.errors.isEmpty, "\(ending.errors)")
        #expect(ending.output.hasSuffix("status 0\n"), "\(ending.output)")
        return ending.output
    }

    @Test("a client that waits for an answer still gets one when the node is terminated")
    func answersAtTheEnd() throws {
        let output = try play(
            """
            ask PUT /kv/x > answer & asked=$!
            until ask GET /metrics | grep -q '^http_connections 2'; do :; done
            # The connection is there. While these are answered, its request is read, too.
            for _ in 1 2 3 4 5; do ask GET /status > other; done
            kill -TERM $node; wait $asked; cat answer
            """)
        // 504 if the node had started the write, 503 if it hadn't.
        #expect(output.contains(#/HTTP/1.1 50[34] /#))
    }

    @Test("a node logs its advertised address, and warns only if its address or its secret is exposed")
    func advertised() throws {
        let output = try play(
            "cat log", "--http 0.0.0.0:0 --advertise 127.0.0.7 --secret-file secret")
        #expect(output.contains("url=http://127.0.0.7:"))
        #expect(output.contains("address=0.0.0.0:0 "))
        #expect(output.contains("file=secret "))
        let alone = try play("cat log", "--http 127.0.0.1:0 --secret-file secret", before: "chmod 600 secret")
        #expect(!alone.contains("warning"))
    }

    #if os(Linux)
        @Test("an ACL on the secret causes a warning only if it names another user", arguments: [0, 1])
        func accessList(offset: Int) throws {
            // As systemd's LoadCredential= sets it: the owner, one user, the group, the mask, and all others.
            let grant = """
                import os, struct
                entries = [(1, 4, 0), (2, 4, os.geteuid() + \(offset)), (4, 0, 0), (16, 4, 0), (32, 0, 0)]
                packed = b"".join(struct.pack("<HHI", *entry) for entry in entries)
                os.setxattr("secret", "system.posix_acl_access", struct.pack("<I", 2) + packed)
                """
            let output = try play("cat log", "--http 127.0.0.1:0 --secret-file secret", before: "python3 -c '\(grant)'")
            #expect(output.contains("file=secret ") == (offset != 0))
        }
    #endif

    @Test("if the process may have only few files open, the node allows fewer HTTP connections and logs that")
    func fewFiles() throws {
        let output = try play("cat log", before: "ulimit -n 600")
        #expect(output.contains("connections=344 "))
    }

    @Test("an advertised address is an IP address or a name, with or without a port")
    func advertisedAddresses() throws {
        for (text, address) in [
            ("192.168.1.7", "192.168.1.7:0"), ("192.168.1.7:80", "192.168.1.7:80"), ("::1", "[::1]:0"),
            ("[::1]", "[::1]:0"), ("[fe80::1]:9001", "[fe80::1]:9001"), ("name:80", "name:80"),
        ] {
            #expect(AdvertisedAddress(argument: text).map { "\($0.address)" } == address)
        }
        for text in ["", "0.0.0.0", "0.0.0.0:1", "::", "[::]:9001", "1.2.3", "1.2.3.4:x", "1.2.3.4:99999"] {
            #expect(AdvertisedAddress(argument: text) == nil, "\(text)")
        }
    }

    @Test("the token equals the one that openssl derives from the secret")
    func token() throws {
        let secret = try #require(Secret(Array("a secret that is long enough for tests".utf8)))
        let token = SecretFile.token(of: secret)
        #expect(token == "72e1fa6eb3edae89076f2103770ba10a350c06c7e86d939e8f71bbd1f5a0825d")
    }
}
