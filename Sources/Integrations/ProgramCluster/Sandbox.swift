import Essentials
import Platform

/// Confines the nodes of a stranger's program with bubblewrap. raft-tui itself stays outside, so a node can reach neither
/// the verdicts nor another node.
package struct Sandbox: Hashable, Sendable {
    /// The program's own files, as the command names them.
    package let ownFiles: [String]
    /// The options that are the same for all nodes.
    private let options: [String]

    private static let systemFolders = ["/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/etc", "/opt"]

    /// Without the caller's terminal, a node can't type into it. A session of its own would do that too, but the signals
    /// that pause a node wouldn't reach it.
    private static let isolation =
        ["--unshare-all", "--die-with-parent", "--cap-drop", "ALL", "--proc", "/proc", "--tmpfs", "/tmp"]
        + ["--dev", "/dev", "--dev-bind", "/dev/null", "/dev/tty"]
        + systemFolders.flatMap { ["--ro-bind-try", $0, $0] }

    /// A command that succeeds if bubblewrap works on this machine.
    package static let probe: [String] = ["bwrap"] + isolation + ["true"]

    /// All variables of a node, besides those of its clock and its data.
    package static var environment: [String: String] {
        let own = (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").map(String.init)
        let path = own.filter { folder in systemFolders.contains { folder.isWithin($0) } } + ["/usr/bin", "/bin"]
        return ["PATH": path.joined(separator: ":"), "HOME": "/tmp", "LANG": "C.UTF-8"]
    }

    /// Copies the first folder that the command names. Of the user's working directory and home, it copies only the
    /// files that the command names before that.
    ///
    /// - Parameter directory: An empty directory for the copy.
    package init(for command: ProgramCommand, in directory: String) throws(ProgramFailure) {
        let working = FileManager.default.currentDirectoryPath
        let personal = [working, (ProcessInfo.processInfo.environment["HOME"] ?? working).resolved]
        // These would be visible as parts of the system's folders.
        let hidden = personal.filter { folder in Sandbox.systemFolders.contains { folder.hasPrefix($0 + "/") } }
        ownFiles = Sandbox.ownFiles(of: command, besides: personal, hidden: hidden)
        var options = Sandbox.isolation + hidden.flatMap { ["--tmpfs", $0] } + ["--dir", working, "--chdir", working]
        for (number, name) in ownFiles.enumerated() {
            // FileManager would try to keep the files' owners, and would wait for ever at a named pipe.
            let copy = "\(directory)/\(number)"
            guard Sandbox.succeeds("cp", "-R", "-P", name.resolved, copy) else {
                throw ProgramFailure("can't copy \(name) into a sandbox: check its permissions, and the free space")
            }
            options += ["--bind", copy, name.absolute]
        }
        self.options = options
    }

    /// Makes the copies in a directory deletable, whatever their modes have become.
    package static func unlock(_ directory: String) { _ = succeeds("chmod", "-R", "u+rwX", directory) }

    private static func succeeds(_ program: String, _ arguments: String...) -> Bool {
        (try? ChildProcess.run(program, arguments, environment: environment, group: getpgrp()) { _ in true }) == 0
    }

    private static func ownFiles(of command: ProgramCommand, besides personal: [String], hidden: [String]) -> [String] {
        func isInSystem(_ path: String) -> Bool {
            systemFolders.contains(where: path.isWithin) && !hidden.contains(where: path.isWithin)
        }
        var files: [String] = []
        // A first word without a slash is searched in PATH.
        for word in command.words.dropFirst(command.words[0].contains("/") ? 0 : 1) where !isInSystem(word.absolute) {
            guard access(word, F_OK) == 0 else { continue }
            let isFolder = access(word + "/.", F_OK) == 0
            let folder = isFolder ? word : word.lastIndex(of: "/").map { String(word[...$0]) } ?? "."
            if !personal.contains(where: { $0.isWithin(folder.resolved) }) { return files + [folder] }
            if !isFolder { files.append(word) }
        }
        return files
    }

    /// Returns the words that start a node in the sandbox, before those of its own command.
    ///
    /// - Parameters:
    ///   - data: The directory with the node's disk.
    ///   - shared: Files that the node may read.
    func words(data: String, shared: [String]) -> [String] {
        ["bwrap"] + options + ["--bind", data, data] + shared.flatMap { ["--ro-bind", $0, $0] } + ["--"]
    }
}

extension String {
    fileprivate var absolute: String { URL(filePath: self).absoluteURL.standardized.path }
    fileprivate var resolved: String { URL(filePath: self).resolvingSymlinksInPath().path }

    /// Whether this absolute path is a folder, or lies in it.
    fileprivate func isWithin(_ folder: String) -> Bool {
        (self + "/").hasPrefix(folder == "/" ? folder : folder + "/")
    }
}
