import DashboardState
import Testing

@testable import TerminalSession

struct LocalAddressesTests {
    private static let machines: [(devices: [(String, String)], routed: [String], addresses: [String])] = [
        // Docker's bridge comes first in the list, but no phone reaches it.
        (
            [("lo", "127.0.0.1"), ("docker0", "172.17.0.1"), ("wlan0", "192.168.1.20"), ("wlan0", "fe80::1")],
            ["192.168.1.20"], ["192.168.1.20"]
        ),
        // In doubt all: a cable to the world, and a Wi-Fi of its own.
        ([("eth0", "10.0.0.5"), ("wlan0", "192.168.4.1")], ["10.0.0.5"], ["10.0.0.5", "192.168.4.1"]),
        ([("docker0", "172.17.0.1"), ("eth0", "10.0.0.5")], [], ["10.0.0.5"]),
        ([("docker0", "172.17.0.1")], [], ["172.17.0.1"]),
        ([("docker0", "172.17.0.1"), ("wlan0", "fd00::2")], ["fd00::2"], ["fd00::2"]),
        ([("lo", "::1"), ("eth0", "fe80::2"), ("eth0", "2001:db8:1::7")], ["2001:db8:1::7"], ["2001:db8:1::7"]),
        ([("lo", "127.0.0.1"), ("lo", "::1")], [], []),
    ]

    @Test("the address for phones is one that they can reach", arguments: machines)
    func addresses(devices: [(String, String)], routed: [String], addresses: [String]) {
        let candidates = devices.map { LocalAddresses.Candidate(device: $0.0, address: $0.1) }
        #expect(LocalAddresses(candidates, routed: routed).all == addresses)
    }

    @Test("the audience's address and its code follow the machine to another network")
    func anotherNetwork() {
        var status = AudienceStatus()
        status.move(to: ["192.0.2.7"], port: 8_080, path: "k7fq2m") { [$0] }
        status.move(to: [], port: 8_080, path: "k7fq2m") { [$0] }
        #expect(status.isOffline && status.code.isEmpty)
        status.move(to: ["198.51.100.4"], port: 8_080, path: "k7fq2m") { [$0] }
        #expect(
            !status.isOffline && status.address == "http://198.51.100.4:8080/k7fq2m" && status.code == [status.address])
    }
}
