import ArgumentParser
import CommandLineIO
import EtcdCluster
import Platform

/// Options for an etcd cluster that runs already, like those of etcdctl.
struct RemoteEtcdOptions: ParsableArguments {
    @Argument(
        help: ArgumentHelp(
            "The address of a running member, or several with commas between them, like http://127.0.0.1:2379.",
            valueName: "url"))
    var addresses: String?

    @Flag(help: "Allow commands that change the cluster. Each must be entered twice.")
    var write = false

    @Flag(help: "Show and record values, and not only their lengths: they may be secrets.")
    var values = false

    @Option(
        help: "Trust certificates of this authority. (default: ETCDCTL_CACERT, or the system's)", completion: .file())
    var cacert: String?

    @Option(help: "The client's certificate. (default: ETCDCTL_CERT)", completion: .file())
    var cert: String?

    @Option(help: "The key of the client's certificate. (default: ETCDCTL_KEY)", completion: .file())
    var key: String?

    @Option(
        help: ArgumentHelp(
            "The user, as NAME or NAME:PASSWORD. A missing password is asked for. (default: ETCDCTL_USER)",
            valueName: "name"))
    var user: String?

    /// Without an address, rejects the options in this type. With an address, rejects the options for a new cluster.
    func check(against local: EtcdArguments, _ flags: [String]) throws {
        let remoteOptions = [
            "--write": write, "--values": values, "--cacert": cacert != nil, "--cert": cert != nil, "--key": key != nil,
            "--user": user != nil,
        ]
        let localOptions = [
            "--nodes": local.nodes != nil, "--etcd": local.etcd != nil, "--data-dir": local.dataDir != nil,
            "--pace": local.pace != nil, "--": !flags.isEmpty,
        ]
        if addresses == nil, let option = RemoteEtcdOptions.first(of: remoteOptions) {
            throw ValidationError("\(option) is for a cluster that is already running: name the address of a member.")
        }
        if addresses != nil, let option = RemoteEtcdOptions.first(of: localOptions) {
            throw ValidationError("\(option) is for a new cluster: leave it out, or the address.")
        }
    }

    private static func first(of options: [String: Bool]) -> String? { options.filter(\.value).keys.min() }

    /// The options of the running cluster; `nil` if no address is given.
    func options() throws -> RunningEtcd.Options? {
        guard let addresses else { return nil }
        let files = TLSFiles(
            authority: path(cacert, "CACERT"), certificate: path(cert, "CERT"), key: path(key, "KEY"))
        let list = try addresses.split(separator: ",").map {
            try MemberAddress(parsing: String($0), isSecure: !files.isEmpty)
        }
        var options = RunningEtcd.Options(addresses: list)
        // The environment's certificates are meant for any cluster, so they are ignored if this one has no TLS.
        if list.contains(where: \.isSecure) || cacert != nil || cert != nil || key != nil { options.files = files }
        options.user = try (user ?? RemoteEtcdOptions.variable("USER")).map(RemoteEtcdOptions.user)
        (options.canWrite, options.showsValues) = (write, values)
        return options
    }

    private func path(_ option: String?, _ name: String) -> String? {
        (option ?? RemoteEtcdOptions.variable(name)).map(Files.expanded)
    }

    /// The value of etcdctl's environment variable `ETCDCTL_…`; `nil` if it is unset or empty.
    private static func variable(_ name: String) -> String? {
        getenv("ETCDCTL_\(name)").map { String(cString: $0) }.flatMap { $0.isEmpty ? nil : $0 }
    }

    private static func user(_ text: String) throws -> EtcdUser {
        if let colon = text.firstIndex(of: ":") {
            return EtcdUser(name: String(text[..<colon]), password: String(text[text.index(after: colon)...]))
        }
        return EtcdUser(name: text, password: try variable("PASSWORD") ?? password(of: text))
    }

    /// Reads the password from the terminal, without showing it.
    private static func password(of name: String) throws -> String {
        // Without a terminal, `getpass` would read standard input, which contains commands.
        let terminal = Platform.open("/dev/tty", O_RDWR)
        Platform.close(terminal)
        guard terminal >= 0, let typed = getpass("Password of \(name): ") else {
            throw Failure("no terminal to ask for the password of \(name): pass --user \(name):PASSWORD")
        }
        return String(cString: typed)
    }
}
