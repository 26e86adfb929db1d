import ClusterTime
import RaftCore
import RaftEvents
import Testing

@testable import EtcdCluster

@Suite("a link between two members")
struct ProxyLinkTests {
    private var link = SizedLink<WireMessage>(latency: .milliseconds(5) ... .milliseconds(5))
    private var random = Generator(seed: 1)

    @Test("the bytes that wait on a link are limited, and there is room again when they have left")
    mutating func boundsBytes() {
        let large = message(1, bytes: SizedLink<WireMessage>.waitingBytesMax)
        #expect(put(large) == "waits")
        #expect(put(message(2)) == "lost")
        #expect(link.next(by: .zero + .seconds(1))?.number == 1)
        #expect(put(message(3)) == "waits")
        #expect(link.clear().map(\.number) == [3])
    }

    @Test("duplicated messages have their own numbers, and a snapshot isn't duplicated")
    mutating func doubles() {
        _ = put(message(1))
        _ = put(message(2, .snapshot))
        var last: UInt64 = 10
        let handled = link.handle(.duplicate, .oldest(2)) {
            last += 1
            return last
        }
        #expect(handled.copies.map(\.message.copyOf) == [1])
        #expect(link.clear().map(\.number) == [1, 11, 2])
    }

    private mutating func put(_ message: WireMessage) -> String {
        switch link.put(message, at: .zero, isFrozen: false, random: &random) {
        case .passes: "passes"
        case .waits: "waits"
        case .lost: "lost"
        }
    }

    private func message(_ number: UInt64, _ type: MessageType = .append, bytes: Int = 10) -> WireMessage {
        let bytes = [UInt8](repeating: 0, count: bytes)
        return WireMessage(number: number, from: n1, to: n2, message: RaftMessage(type: type), bytes: bytes)
    }
}
