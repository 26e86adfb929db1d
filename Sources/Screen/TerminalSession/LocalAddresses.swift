import CSupport
import NIOCore

/// The addresses under which other devices in the network reach this machine.
struct LocalAddresses {
    /// An address of a network device.
    struct Candidate {
        let device: String
        let address: String

        var isIPv6: Bool { address.contains(":") }
    }

    /// The addresses, the likeliest first; empty if this machine is in no network.
    let all: [String]

    /// Chooses among the devices' addresses.
    ///
    /// - Parameter routed: The addresses that this machine uses towards the rest of the world.
    init(_ candidates: [Candidate], routed: [String]) {
        let reachable = candidates.filter { candidate in
            !["127.", "169.254.", "fe80:", "::1"].contains { candidate.address.hasPrefix($0) }
        }
        let first = reachable.filter { routed.contains($0.address) }
        let real = first + reachable.filter { !routed.contains($0.address) && !LocalAddresses.isVirtual($0.device) }
        let chosen = real.isEmpty ? reachable : real
        // Phones reach an IPv4 address in every network that has them.
        let usual = chosen.filter { !$0.isIPv6 }
        all = (usual.isEmpty ? chosen : usual).map(\.address)
    }

    /// This machine's addresses now.
    static var now: LocalAddresses {
        let devices = ((try? System.enumerateDevices()) ?? []).filter { device_is_connected($0.name) }
        // These networks exist only in documentation (RFC 5737, RFC 3849).
        let routed = ["192.0.2.1", "2001:db8::1"].compactMap { destination -> String? in
            var source = [CChar](repeating: 0, count: 64)
            guard route_source(destination, &source, source.count) else { return nil }
            return String(decoding: source.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
        }
        return LocalAddresses(
            devices.compactMap { device in
                device.address?.ipAddress.map { Candidate(device: device.name, address: $0) }
            }, routed: routed)
    }

    /// Whether a device connects only programs on this machine, such as containers, or a private network elsewhere.
    private static func isVirtual(_ device: String) -> Bool {
        [
            "docker", "br-", "veth", "virbr", "vmnet", "vboxnet", "bridge", "lxc", "cni", "podman", "flannel", "cali",
            "tun", "tap", "utun", "wg", "tailscale", "zt",
        ].contains { device.hasPrefix($0) }
    }
}

extension String {
    /// An IP address as the host in a URL.
    package var asURLHost: String { contains(":") ? "[\(self)]" : self }
}

extension [String] {
    /// True if these hosts of URLs are IPv6 addresses. ``LocalAddresses`` never mixes both kinds.
    var areIPv6: Bool { first?.hasPrefix("[") == true }
}
