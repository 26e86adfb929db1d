import NIOCore
import Testing

@testable import HTTP
@testable import HTTPAPI

/// The JSON bodies that the server and the client exchange.
struct BodyTests {
    private func received<Body: Codable>(_ body: Body) throws -> Body {
        let bytes = ByteBuffer(json: body).readableBytesView
        return try #require(HTTPResponse(status: 200, body: Array(bytes)).json(Body.self))
    }

    @Test("keys and values that aren't UTF-8 reach the client unchanged")
    func bytes() throws {
        #expect(try received(KeysBody([[0xff, 0x25], [0x61]])).all == [[0x61], [0xff, 0x25]])
        #expect(try received(ErrorBody("no", present: [0xff, 0])).present == [0xff, 0])
        #expect(try received(ErrorBody("no", present: [0x61])).present == [0x61])
    }
}
