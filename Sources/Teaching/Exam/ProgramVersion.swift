import Basics
import Essentials
import Platform
import ProgramCluster
import Shell

/// The state of the files that a program consists of. An exam reuses a result only for the same version.
package enum ProgramVersion: Hashable, Sendable {
    case known(digest: String)
    case unknown(because: String)

    /// The digest; `nil` if the version is unknown.
    var digest: String? { if case .known(let digest) = self { digest } else { nil } }

    /// The variables with folders from which programs load code.
    private static let searchPaths = ["PYTHONPATH", "NODE_PATH", "CLASSPATH", "RUBYLIB", "PERL5LIB", "LD_LIBRARY_PATH"]
    private static let signsOfOtherFolders = ["../", "sys.path", "$LOAD_PATH"]
    private static let shells = ["sh", "bash", "dash", "zsh", "ksh", "fish"]

    /// Looks at the executable, at the folders of the files that the command names, and at the working directory. A compiled
    /// program outside the working directory is taken to be independent of it.
    ///
    /// - Parameter others: Other programs. Their folders are left out of the working directory.
    init(of command: ProgramCommand, besides others: [ProgramCommand], resultsAt results: String) {
        guard let executable = command.path else {
            self = .unknown(because: "there is no such program")
            return
        }
        let interpreter = ProgramVersion.interpreter(of: executable)
        let folders = ProgramVersion.folders(namedBy: command)
        let here = (try? Files.realPath(".")) ?? "."
        let loadsCode = interpreter != nil || command.words.count > 1
        let countsHere = loadsCode || folders.contains { $0.hasPrefix(here) }
        // A version manager's python3 is a shell script, too, but only starts the interpreter.
        let isInstalled = !command.words[0].contains("/") && !folders.isEmpty
        let names = (isInstalled ? [] : interpreter ?? []) + command.words
        let scripts = command.words.compactMap(ProgramVersion.text).joined()
        if names.contains(where: { ProgramVersion.shells.contains(URL(filePath: $0).lastPathComponent) }) {
            self = .unknown(because: "a shell script can start any program")
        } else if folders.isEmpty, loadsCode {
            self = .unknown(because: "its command names none of its files")
        } else if let sign = ProgramVersion.signsOfOtherFolders.first(where: scripts.contains) {
            self = .unknown(because: "with \(sign), it can load code from other folders")
        } else if (folders + (countsHere ? [here] : [])).contains((try? Files.realPath(results)) ?? results) {
            self = .unknown(because: "its files aren't apart from the results")
        } else {
            let environment = ProcessInfo.processInfo.environment
            let libraries = ProgramVersion.searchPaths.flatMap { environment[$0]?.split(separator: ":") ?? [] }
            var listing = FileListing(leavingOut: [results])
            for path in [executable] + folders + libraries.map(String.init) { listing.add(path) }
            if countsHere {
                listing.leaveOut(others.flatMap(ProgramVersion.folders).filter { $0 != here })
                listing.add(here)
            }
            let words = Set(scripts.split { !$0.isLetter && !$0.isNumber && $0 != "_" })
            let variables = environment.filter { $0.key != "_" && words.contains($0.key[...]) }
            let settings = variables.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: "\n")
            self =
                listing.isComplete
                ? .known(digest: String(FNV1a.hash(ArraySlice(settings.utf8), seed: listing.digest), radix: 16))
                : .unknown(because: "its folders are unreadable, or have more than \(FileListing.countMax) files")
        }
    }

    /// Returns the text of a script; `nil` for any other file.
    private static func text(ofFile path: String) -> String? {
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_size < 1 << 20,
            let bytes = FileManager.default.contents(atPath: path), !bytes.contains(0)
        else { return nil }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Returns the words of a script's first line, such as `/usr/bin/env python3`; `nil` for a compiled program.
    private static func interpreter(of path: String) -> [String]? {
        var bytes = [UInt8](repeating: 0, count: 256)
        let file = open(path, O_RDONLY | O_CLOEXEC)
        defer { close(file) }
        let count = read(file, &bytes, bytes.count)
        let start = bytes.prefix(max(0, count))
        // The system passes a text file without such a line to the shell.
        guard start.starts(with: "#!".utf8) else { return start.contains(0) ? nil : ["sh"] }
        return String(decoding: start.dropFirst(2).prefix { $0 != 0x0a }, as: UTF8.self).split { $0.isWhitespace }
            .map(String.init)
    }

    /// Returns the folders that a command names, and those of the files that it names, as in `--lib=a:b`.
    private static func folders(namedBy command: ProgramCommand) -> [String] {
        // A program on the search path shares its folder with strangers.
        let words = command.words.dropFirst(command.words[0].contains("/") ? 0 : 1)
        return words.flatMap { [$0] + $0.split { "=:".contains($0) }.map(String.init) }.compactMap { path in
            var status = stat()
            guard stat(path, &status) == 0, let real = try? Files.realPath(path) else { return nil }
            let file = URL(filePath: real)
            let folder = status.st_mode & S_IFMT == S_IFDIR ? file : file.deletingLastPathComponent()
            return ["/bin", "/usr/bin", "/dev"].contains(folder.path) ? nil : folder.path
        }
    }
}
