import Essentials
import Platform

/// The `etcd` program on this machine.
package struct EtcdProgram: Hashable, Sendable {
    /// Its path, or its name if it is in `PATH`.
    package let path: String
    /// Its version, like `3.5.1`.
    package let version: String

    /// The versions that were tested with this program.
    private static let tried = ["3.4.", "3.5.", "3.6."]

    /// The name on the screen. It mentions if a version was never tested.
    static func name(version: String) -> String {
        "etcd \(version)" + (tried.contains(where: version.hasPrefix) ? "" : " (not tried)")
    }
}

extension EtcdProgram {
    /// Finds etcd, and determines its version.
    ///
    /// - Parameter path: The user's choice; `nil` for the one in `PATH`.
    package init(path: String? = nil) throws(EtcdFailure) {
        let program = path ?? "etcd"
        let output: String
        do throws(SystemError) {
            output = try EtcdProgram.output(of: program, ["--version"])
        } catch {
            guard path == nil, error.number == ENOENT else { throw EtcdFailure("can't run \(program): \(error)") }
            throw EtcdFailure(
                "etcd isn't installed: run 'apt install etcd-server' or 'brew install etcd', or name its path")
        }
        guard let version = EtcdProgram.version(in: output) else {
            throw EtcdFailure("\(program) isn't etcd: '--version' printed no etcd version")
        }
        // Earlier ones have other paths for requests, and lack options that members are started with.
        guard !["0.", "2.", "3.0.", "3.1.", "3.2.", "3.3."].contains(where: version.hasPrefix) else {
            throw EtcdFailure(
                "raft-tui needs etcd 3.4 or later, and \(program) is \(version): name another program's path")
        }
        self.init(path: program, version: version)
    }

    /// Returns the version that `etcd --version` has printed.
    static func version(in output: String) -> String? {
        let label = "etcd Version: "
        return output.split(separator: "\n").first { $0.hasPrefix(label) }.map { String($0.dropFirst(label.count)) }
    }

    /// This process's environment without variables that would configure etcd, or send its messages through an HTTP
    /// proxy.
    static func environment(from variables: [String: String] = ProcessInfo.processInfo.environment) -> [String: String]
    {
        var variables = variables.filter { name, _ in
            !name.hasPrefix("ETCD_") && !name.lowercased().hasSuffix("_proxy")
        }
        // etcd 3.4 starts on ARM only with this variable.
        #if arch(arm64)
            variables["ETCD_UNSUPPORTED_ARCH"] = "arm64"
        #endif
        return variables
    }

    private static func output(of program: String, _ arguments: [String]) throws(SystemError) -> String {
        var text: [UInt8] = []
        _ = try ChildProcess.run(program, arguments, environment: environment()) { bytes in
            text += bytes
            return text.count < 1 << 16
        }
        return String(decoding: text, as: UTF8.self)
    }
}
