import Essentials
import HTTP
import KeyValue
import RaftEvents
import Testing

@testable import EtcdCluster

/// Responses that etcd 3.4 and 3.5 have sent.
@Suite("the gateway's responses") struct GatewayTests {
    private static let header =
        #""header":{"cluster_id":"24","member_id":"14502695654980032045","revision":"7","raft_term":"2"}"#

    private static func result(of fields: String, to request: Request) throws -> EtcdResult {
        let answer = try JSONDecoder().decode(GatewayAnswer.self, from: Data("{\(header)\(fields)}".utf8))
        return EtcdResult(answer, to: request)
    }

    private static let record = #"{"key":"YQ==","create_revision":"2","mod_revision":"4","version":"2","value":"Mg=="}"#
    private static let found =
        #","responses":[{"response_range":{"header":{"revision":"4"},"kvs":[\#(record)],"count":"1"}}]"#

    @Test("a value, an empty value and a missing key have different results") func reads() throws {
        let get = Request.get(key: Bytes("a".utf8), .readindex)
        #expect(
            try Self.result(of: #","kvs":[\#(Self.record)],"count":"1""#, to: get).result == .value(Bytes("2".utf8)))
        #expect(
            try Self.result(of: #","kvs":[{"key":"YQ==","mod_revision":"3"}],"count":"1""#, to: get).result
                == .value([]))
        #expect(try Self.result(of: "", to: get).result == .notFound)
        #expect(try Self.result(of: #","kvs":[\#(Self.record)],"count":"1""#, to: get).revision == nil)
    }

    @Test("a write that changed nothing has no revision") func writes() throws {
        let key = Bytes("a".utf8)
        let set = try Self.result(of: "", to: .write(.set(key: key, value: key)))
        #expect(set.result == .ok && set.revision == 7 && set.header?.member == 14_502_695_654_980_032_045)
        let delete = Request.write(.delete(key: key))
        #expect(try Self.result(of: #","deleted":"1""#, to: delete).revision == 7)
        #expect(try Self.result(of: "", to: delete) == EtcdResult(result: .notFound, header: set.header))
    }

    @Test("a comparison that fails returns the present value") func comparison() throws {
        let swap = Request.write(.compareAndSet(key: Bytes("a".utf8), old: [], new: []))
        let done = try Self.result(
            of: #","succeeded":true,"responses":[{"response_put":{"header":{"revision":"7"}}}]"#, to: swap)
        #expect(done.result == .ok && done.revision == 7)
        let mismatch = try Self.result(of: Self.found, to: swap)
        #expect(mismatch.result == .mismatch(Bytes("2".utf8)) && mismatch.revision == nil)
        let missing = try Self.result(
            of: #","responses":[{"response_range":{"header":{"revision":"4"}}}]"#, to: swap)
        #expect(missing.result == .notFound)
    }

    @Test(
        "a write that failed is unknown, unless etcd certainly did nothing",
        arguments: [
            (
                #"{"error":"etcdserver: request timed out","message":"etcdserver: request timed out","code":14}"#,
                ClientResult.unknown
            ),
            (#"{"error":"context deadline exceeded","code":2,"message":"context deadline exceeded"}"#, .unknown),
            (
                #"{"error":"etcdserver: key is not provided","message":"etcdserver: key is not provided","code":3}"#,
                .error("key is not provided")
            ),
            (
                #"{"code":3, "message":"etcdserver: request is too large", "details":[]}"#,
                .error("request is too large")
            ),
            (
                #"{"error":"raft proposal dropped","message":"raft proposal dropped","code":2}"#,
                .error("raft proposal dropped")
            ),
            (#"{"message":"etcdserver: mvcc: database space exceeded","code":8}"#, .unknown),
        ])
    func refusals(text: String, result: ClientResult) throws {
        let error = try JSONDecoder().decode(GatewayError.self, from: Data(text.utf8))
        #expect(EtcdResult(error, to: .write(.delete(key: [1]))).result == result)
    }

    @Test("only a write that never left this machine certainly had no effect") func troubles() {
        let write = Request.write(.delete(key: [1]))
        #expect(EtcdResult(HTTPClientError.broken("connection lost"), to: write).result == .unknown)
        #expect(EtcdResult(HTTPClientError.silent, to: write).result == .unknown)
        #expect(EtcdResult(HTTPClientError.unreachable("connection refused"), to: write).result.name == "error")
    }

    @Test("the range of a prefix ends before the first key without it") func prefixes() {
        func body(_ prefix: Bytes) -> String { GatewayCall(.keys(prefix: prefix, .local)).body }
        #expect(body(Bytes("a".utf8)).hasPrefix(#"{"key":"YQ==","range_end":"Yg==""#))
        #expect(body([1, 0xff]).hasPrefix(#"{"key":"Af8=","range_end":"Ag==""#))
        #expect(body([0xff]).hasPrefix(#"{"key":"/w==","range_end":"AA==""#))
        #expect(body([]).hasPrefix(#"{"key":"AA==","range_end":"AA==""#))
    }

    @Test("the body of every call is JSON", arguments: ReadMode.allCases) func calls(mode: ReadMode) throws {
        let key = Bytes([0, 34, 92, 255])
        let requests: [Request] = [
            .get(key: key, mode), .keys(prefix: key, mode), .write(.set(key: key, value: key)),
            .write(.delete(key: key)), .write(.increment(key: key, by: 1)),
            .write(.compareAndSet(key: key, old: key, new: key)),
        ]
        for request in requests {
            #expect(throws: Never.self) {
                try JSONDecoder().decode(GatewayAnswer.self, from: Data(GatewayCall(request).body.utf8))
            }
        }
    }
}
