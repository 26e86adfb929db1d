import Effort
import Foundation
import Testing
import TestSupport

/// Runs the setup on a pretended computer, whose compiler, sudo and package manager are small scripts.
@Suite(.timeLimit(.minutes(10)))
struct SetupTests {
    private let computer: TemporaryDirectory

    init() throws {
        computer = try TemporaryDirectory()
        let links = """
            cd "$1"; ln -s "$2/assets" .; touch calls
            for tool in bash sh env dirname readlink mkdir rm grep sort tail; do ln -s "$(command -v $tool)" .; done
            """
        #expect(try Program.command(["sh", "-ec", links, "-", computer.path, ManualPage.root.path]).status == 0)
        try pretend("uname", "echo Linux")
        try pretend("id", "echo 1000")
        try pretend("swift", "echo Swift version 6.4.1")
        try pretend("clang", #"case "$*" in *Sodium*) exit 1; esac"#)
        try pretend("sudo", "echo sudo >>calls; exit 1")
        try pretend("apt-get", #"[ "$1" = update ] || echo "$*" >>calls"#)
    }

    private func pretend(_ program: String, _ script: String) throws {
        let path = "\(computer.path)/\(program)"
        try "#!/bin/sh\n\(script)\n".write(toFile: path, atomically: false, encoding: .utf8)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path)
    }

    private func setUp(_ purpose: String) throws -> (ending: Program.Ending, calls: [Substring]) {
        let command = #"cd "$1" && SWIFT=swift OS_RELEASE=os-release PATH=$1 assets/scripts/setup.sh $2"#
        let ending = try Program.command(["sh", "-c", command, "-", computer.path, purpose])
        return (ending, try String(contentsOfFile: computer.path + "/calls", encoding: .utf8).split(separator: "\n"))
    }

    @Test("the dashboard needs neither libsodium nor qrencode, and no sudo", arguments: [true, false])
    func student(hasPackageManager: Bool) throws {
        if !hasPackageManager { try FileManager.default.removeItem(atPath: computer.path + "/apt-get") }
        let (ending, calls) = try setUp("program")
        #expect(ending.status == 0 && calls.isEmpty, "\(ending.errors)")
    }

    @Test("after one refusal of sudo, the setup prints the command for the administrator")
    func administrator() throws {
        let (ending, calls) = try setUp("demo")
        #expect(ending.status == 1 && calls == ["sudo"])
        #expect(ending.errors.hasSuffix("apt-get install -y --no-install-recommends libsodium-dev curl\n"))
    }

    @Test("root is told what is missing, and gets it in one call")
    func root() throws {
        try pretend("id", "echo 0")
        try pretend("clang", #"case "$*" in *stdio.h*) ;; *) exit 1; esac"#)
        let (ending, calls) = try setUp("test")
        let packages = "libncurses-dev zlib1g-dev libsodium-dev curl tmux iproute2 procps python3 qrencode"
        #expect(ending.status == 0 && ending.output.hasPrefix("installing \(packages) "))
        #expect(calls == ["install -y --no-install-recommends \(packages)"])
    }

    @Test(
        "on other systems, the long tests ask for Debian before they install anything, and the usual tests don't",
        .long,
        arguments: [
            ("ubuntu", "apt-get", "chromium"), ("fedora", "dnf", "chromium WebKitWebDriver xvfb-run"),
            ("arch", "pacman", "etcd chromium WebKitWebDriver xvfb-run"),
            ("macos", "brew", "etcd chromium WebKitWebDriver xvfb-run"),
        ])
    func otherSystem(name: String, installer: String, programs: String) throws {
        try FileManager.default.removeItem(atPath: computer.path + "/apt-get")
        try pretend(installer, #"echo "$*" >>calls"#)
        try pretend("os-release", "ID=\(name)")
        try pretend("id", "echo 0")
        let long = try setUp("more")
        #expect(long.ending.status == 1 && long.calls.isEmpty)
        #expect(long.ending.errors.hasPrefix("the long tests need Debian: "))
        #expect(long.ending.errors.hasSuffix(": \(programs)\n"))
        let usual = try setUp("test")
        #expect(usual.ending.status == 0 && usual.calls.last?.contains("tmux") == true)
        for program in programs.split(separator: " ") { try pretend(String(program), "") }
        #expect(try setUp("page-tests").ending.status == 0)
    }

    @Test("the setup waits for a busy package manager, and says so once")
    func busy() throws {
        try pretend("id", "echo 0")
        try pretend("sleep", "echo sleep >>calls")
        try pretend(
            "apt-get",
            #"""
            [ "$(grep -c sleep calls)" -ge "$([ "$1" = update ] && echo 1 || echo 3)" ] && echo "$1" >>calls && exit
            echo 'E: Could not get lock /var/lib/dpkg/lock-frontend' >&2; exit 100
            """#)
        let (ending, calls) = try setUp("secrets")
        #expect(ending.status == 0 && calls == ["sleep", "update", "sleep", "sleep", "install"])
        #expect(ending.errors == "another program is using the package manager: waiting up to 15 minutes for it ...\n")
    }

    @Test(
        "the setup waits for dnf5 and pacman, and shows which file pacman's lock is",
        arguments: [
            ("dnf", "Transaction failed: Failed to obtain rpm transaction lock. Another transaction is in progress."),
            ("pacman", "error: failed to init transaction (unable to lock database)\nremove /var/lib/pacman/db.lck"),
        ])
    func busyElsewhere(installer: String, error: String) throws {
        try FileManager.default.removeItem(atPath: computer.path + "/apt-get")
        try pretend("id", "echo 0")
        try pretend("sleep", "echo sleep >>calls")
        try pretend(installer, #"[ "$(grep -c sleep calls)" -lt 2 ] || exit 0; echo '\#(error)' >&2; exit 1"#)
        let (ending, calls) = try setUp("secrets")
        #expect(ending.status == 0 && calls == ["sleep", "sleep"], "\(ending.errors)")
        #expect(ending.errors.ranges(of: "db.lck").count == (installer == "pacman" ? 1 : 0))
    }

    @Test(
        "the setup gives up with the package manager's error", .long,
        arguments: ["Could not get lock", "No space left"])
    func stuck(error: String) throws {
        try pretend("id", "echo 0")
        try pretend("sleep", "echo sleep >>calls")
        try pretend("apt-get", "echo 'E: \(error)' >&2; exit 100")
        let (ending, calls) = try setUp("secrets")
        #expect(ending.status == 1 && ending.errors.contains(error))
        #expect(calls.count == (error.hasSuffix("lock") ? 300 : 0))
    }

    @Test("an optional package that can't be installed is no failure", arguments: ["program", "demo"])
    func optional(purpose: String) throws {
        try pretend("id", "echo 0")
        try pretend("apt-get", #"case "$*" in *qrencode*) exit 100; esac"#)
        #expect(try setUp(purpose).ending.status == 0)
    }
}
