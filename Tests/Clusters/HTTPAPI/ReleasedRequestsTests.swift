import TestSupport
import Foundation
import Testing

/// Requests that the released versions support.
@Suite(.ownThreads, .serving, .timeLimit(.minutes(1))) struct ReleasedRequestsTests {
    private let site = Site.current

    @Test("requests of a released version have the same status, and at least the same fields")
    func requests() async throws {
        for line in try Released.latest.lines("requests") {
            // A line can begin with headers: `Name: value | PUT /kv/x 1 -> 200 ok`.
            var headers = line.components(separatedBy: " | ")
            let parts = headers.removeLast().components(separatedBy: " -> ")
            let (request, expected) = (parts[0].split(separator: " ", maxSplits: 2), parts[1].split(separator: " "))
            let body = request.count > 2 ? String(request[2]) : ""
            let answer = try await site.ask(String(request[0]), String(request[1]), headers, body: body)
            #expect("\(answer.code)" == expected[0], "\(line): \(answer.text)")
            guard expected.count > 1 else { continue }
            let fields = try JSONSerialization.jsonObject(with: Data(answer.body)) as? [String: Any] ?? [:]
            for name in expected.dropFirst() { #expect(fields[String(name)] != nil, "\(line): \(answer.text)") }
        }
    }

    @Test("every metric of a released version is still there")
    func metrics() async throws {
        let text = try await site.ask("GET", "/metrics").text
        for name in try Released.latest.lines("metrics") { #expect(text.contains("# TYPE \(name) "), "\(name)") }
    }
}
