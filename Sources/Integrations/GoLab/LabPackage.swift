import CommandLineIO
import CTexts
import Essentials
import Platform
import Scratch

/// The files of a lab that simulate its network: `labrpc.go` in most courses.
package struct LabPackage {
    var files: [String]

    /// The options of `go test` whose next argument is their value.
    private static let options: Set = [
        "run", "skip", "bench", "benchtime", "count", "cpu", "parallel", "timeout", "list", "shuffle", "fuzz",
        "fuzztime", "fuzzminimizetime", "vet", "exec", "o", "outputdir", "coverpkg", "covermode", "coverprofile",
        "blockprofile", "blockprofilerate", "cpuprofile", "memprofile", "memprofilerate", "mutexprofile",
        "mutexprofilefraction", "trace", "tags", "ldflags", "gcflags", "asmflags", "mod", "modfile", "pkgdir", "p", "C",
        "toolexec", "buildvcs",
    ]

    /// The packages among the arguments of `go test`.
    package static func packages(in arguments: [String]) -> [String] {
        var isValue = false
        return arguments.prefix { $0 != "-args" && $0 != "--args" }.filter { argument in
            let (wasValue, name) = (isValue, argument.drop { $0 == "-" })
            isValue = !wasValue && argument.hasPrefix("-") && options.contains(String(name))
            return !wasValue && !argument.hasPrefix("-")
        }
    }

    /// The options that say in which directory `go` runs.
    package static func directory(in arguments: [String]) -> [String] {
        guard let first = arguments.first else { return [] }
        if ["-C", "--C"].contains(first) { return Array(arguments.prefix(2)) }
        return first.hasPrefix("-C=") || first.hasPrefix("--C=") ? [first] : []
    }

    /// Finds the package that the tests use.
    ///
    /// - Parameter arguments: Those of `go test`.
    package init(of arguments: [String]) throws {
        let directory = LabPackage.directory(in: arguments)
        try self.init(listing: LabPackage.packages(in: arguments), directory)
        // After a mistyped option, its value looks like a package. Go itself explains that best.
        if files.isEmpty { try self.init(listing: ["."], directory) }
        guard files.isEmpty else { return }
        throw Failure(
            "these tests don't exist, or don't use the package labrpc or another with its function MakeNetwork: "
                + "go to the directory of the lab's tests, such as src/raft")
    }

    /// The directory in which `make` runs with these arguments. Each `-C` continues from the one before.
    static func directory(ofMake arguments: [String]) -> String {
        zip([""] + arguments, arguments).reduce(".") { directory, pair in
            let prefix =
                ["-C", "--directory"].contains(pair.0) ? "" : ["-C", "--directory="].first(where: pair.1.hasPrefix)
            guard let path = prefix.map({ pair.1.dropFirst($0.count) }), !path.isEmpty else { return directory }
            return path.hasPrefix("/") ? String(path) : "\(directory)/\(path)"
        }
    }

    /// Finds the package in the directory of a makefile, or below it.
    package init(ofMake arguments: [String]) throws {
        // Go has -C only since 1.20.
        let (here, directory) = (FileManager.default.currentDirectoryPath, LabPackage.directory(ofMake: arguments))
        guard chdir(directory) == 0 else { throw Failure("can't go to the directory \(directory)") }
        defer { _ = chdir(here) }
        try self.init(listing: ["./..."], [])
        guard files.isEmpty else { return }
        throw Failure(
            "no package here uses labrpc or another with its function MakeNetwork: go to the directory of the makefile")
    }

    /// Returns the text of a file; an empty one if it can't be read, which Go reports itself.
    static func source(of file: String) -> String {
        String(decoding: (try? Files.bytes(file, max: Files.textBytesMax)) ?? [], as: UTF8.self)
    }

    private init(listing packages: [String], _ directory: [String]) throws {
        guard !packages.isEmpty else {
            files = []
            return
        }
        var environment = ProcessInfo.processInfo.environment
        // These options of go test are none of go list.
        environment["GOFLAGS"] = try GoFlags.current().split(separator: " ")
            .filter { flag in !["json", "v"].contains(flag.drop { $0 == "-" }.prefix { $0 != "=" }) }
            .joined(separator: " ")
        let format = """
            {{if not .Standard}}{{$directory := .Dir}}{{range .GoFiles}}{{$directory}}/{{.}}{{"\\n"}}{{end}}{{end}}
            """
        let arguments = ["list"] + directory + ["-e", "-deps", "-test", "-f", format] + packages
        var text: [UInt8] = []
        // Packages that aren't needed can be missing. What go says about them matters only if it fails.
        guard try ChildProgram.run("go", arguments, environment, isSilent: true, { text += $0 }) == 0 else {
            _ = try ChildProgram.run("go", arguments, environment) { _ in }
            throw Failure("go can't list these packages: see above")
        }
        files = Set(String(decoding: text, as: UTF8.self).split(separator: "\n").map(String.init)).sorted()
            .filter {
                $0.hasSuffix(".go") && !$0.hasSuffix("_test.go") && LabOverlay.isNetwork(LabPackage.source(of: $0))
            }
    }
}

/// The options that the user has given to each command of `go`, in the environment or by `go env -w`.
package enum GoFlags {
    package static func current() throws -> String {
        var text: [UInt8] = []
        _ = try ChildProgram.run("go", ["env", "GOFLAGS"], ProcessInfo.processInfo.environment) { text += $0 }
        return String(decoding: text, as: UTF8.self).filter { !$0.isNewline }
    }
}

extension ScratchDirectory {
    /// Writes the files that replace the lab's network. Returns the path of the list for the option `-overlay`.
    package func writeOverlay(of package: LabPackage) throws -> String {
        func text(_ name: String) -> String {
            guard let text = text_of_file(name) else { preconditionFailure("texts.inc lacks \(name)") }
            return String(cString: text)
        }
        let recorder = (text("recorder.go"), text("passage.go"), text("calls.go"))
        var missing: [String] = []
        var copies: [String: String] = [:]
        for file in package.files {
            let source = try Files.readExactly(file)
            missing = LabOverlay.missingFunctions(in: source)
            guard missing.isEmpty else { continue }
            let copy = "\(path)/network\(copies.count).go"
            try Files.write(LabOverlay.recording(source, at: file, with: recorder), to: copy)
            copies[file] = copy
        }
        guard !copies.isEmpty else {
            let file = package.files.last ?? "the lab's network"
            throw Failure("\(file) has no \(missing.joined(separator: ", ")), so its calls can't be recorded")
        }
        let list = try JSONEncoder().encode(["Replace": copies])
        try Files.write(String(decoding: list, as: UTF8.self), to: "\(path)/overlay.json")
        return "\(path)/overlay.json"
    }

    package func names() throws -> [String] { try FileManager.default.contentsOfDirectory(atPath: path) }
}
