import HTTP
import NIOCore
import RaftCore

/// Finds the members of a running cluster from some of their addresses.
struct MemberSearch {
    let client: EtcdClient
    let addresses: [MemberAddress]

    /// Sends requests to all addresses, and blocks until they have answered or timed out.
    func find() throws(EtcdFailure) -> (roster: MemberList, version: String) {
        let isSecure = addresses.first?.isSecure == true
        guard addresses.allSatisfy({ $0.isSecure == isSecure }) else {
            throw EtcdFailure("the addresses mix http and https: use one of them for all")
        }
        let questions = addresses.map { client.maintenanceStatus(of: $0.address) }
        var found: [(address: NodeAddress, status: MaintenanceStatus)] = []
        var reasons: [String] = []
        for (address, httpRequest) in zip(addresses, questions) {
            do { found.append((address.address, try httpRequest.wait())) } catch {
                reasons.append("\(address): \(MemberSearch.reason(of: error))")
            }
        }
        guard let first = found.first else {
            throw EtcdFailure("can't ask etcd at \(reasons.joined(separator: "; "))")
        }
        guard found.allSatisfy({ $0.status.cluster == first.status.cluster }) else {
            throw EtcdFailure("the addresses belong to different clusters: name members of one")
        }
        let given = Dictionary(found.map { ($0.status.id, $0.address) }) { first, _ in first }
        var roster = MemberList(given: given, isSecure: isSecure)
        try roster.update(try list(from: first.address))
        return (roster, first.status.version)
    }

    private func list(from address: NodeAddress) throws(EtcdFailure) -> [EtcdMember] {
        do { return try client.members(at: address).wait() } catch {
            throw EtcdFailure("etcd doesn't list its members: \(MemberSearch.reason(of: error))")
        }
    }

    /// Returns why a member doesn't answer as expected, as the end of a sentence.
    static func reason(of error: any Error) -> String {
        switch error {
        case let error as GatewayError: reason("\(error)")
        // A TLS port closes an unencrypted connection without any response.
        case HTTPClientError.broken("connection lost"):
            "connection lost; write https:// if it uses TLS, and name another port if this one has only gRPC (--listen-client-http-urls)"
        case HTTPClientError.broken("unexpected HTTP status 404"):
            "\(noClientPort), or it has no JSON gateway (--enable-grpc-gateway=false, or a version before 3.4)"
        case is HTTPClientError, is EtcdFailure: "\(error)"
        default: noClientPort
        }
    }

    /// Returns etcd's reason for an error, or advice where that reason isn't clear.
    static func reason(_ text: String) -> String {
        text == "user name is empty" ? "the cluster wants a user: restart with --user NAME" : text
    }

    private static let noClientPort = "this isn't etcd's port for clients"
}
