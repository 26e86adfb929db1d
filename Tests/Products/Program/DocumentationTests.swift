import ArgumentParser
import Effort
import Exam
import Foundation
import ProgramCluster
import Script
import Testing
import TestSupport

@testable import Program

/// Checks the links, commands and tables of the documentation.
@Suite(.serialized, .timeLimit(.minutes(10)))
struct DocumentationTests {
    @Test("every link within the repository leads to an existing file and heading", arguments: ManualPage.all)
    func links(page: ManualPage) throws {
        for match in page.prose.matches(of: /\]\(([^)\s]+)\)/) where !match.1.contains("://") {
            let parts = match.1.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
            let target = parts[0].isEmpty ? page.file : page.file.deletingLastPathComponent().appending(path: parts[0])
            #expect(FileManager.default.fileExists(atPath: target.path), "\(page): \(match.1) leads nowhere")
            guard parts.count == 2 else { continue }
            let anchors = try ManualPage(target.standardized).anchors
            #expect(anchors.contains(String(parts[1])), "\(page): \(match.1) names no heading")
        }
    }

    @Test("the README leads to every page of the manual")
    func index() throws {
        let readme = try ManualPage(ManualPage.root.appending(path: "README.md")).prose
        let pages = ManualPage.all.filter { $0.description.hasPrefix("assets/docs/") }
        #expect(pages.count > 10)
        for page in pages { #expect(readme.contains("](\(page))"), "\(page)") }
    }

    @Test("each Swift file that a page for contributors names exists")
    func namedFiles() throws {
        let files = ["Sources", "Tests"].flatMap { folder in
            let paths = FileManager.default.subpaths(atPath: ManualPage.root.appending(path: folder).path) ?? []
            return paths.map { "/\(folder)/\($0)" }
        }
        let pages = ManualPage.all.filter { $0.description.lowercased().contains("contribut") }
        let names = pages.flatMap { $0.text.matches(of: /`(\w[\w\/+]*\.swift)`/).map { "/" + $0.1 } }
        #expect(names.count > 10)
        for name in Set(names) where name != "/Package.swift" {
            #expect(files.contains { $0.utf8.reversed().starts(with: name.utf8.reversed()) }, "\(name)")
        }
    }

    @Test("the manual lists exactly the exam's scenarios")
    func scenarios() throws {
        let page = try ManualPage(ManualPage.root.appending(path: "assets/docs/reference/exam.md"))
        #expect(page.text.matches(of: /(?m)^\| `([a-z-]+)` \| [A-Z]/).map { String($0.1) } == Mistake.names)
    }

    @Test("the tables, screens and output in a page are the program's own", .long, arguments: ManualPage.all)
    func generatedParts(page: ManualPage) throws {
        let text = try page.regenerated()
        guard text != page.text else { return }
        if ProcessInfo.processInfo.environment["UPDATE_GOLDENS"] != nil {
            try text.write(to: page.file, atomically: true, encoding: .utf8)
        } else {
            Issue.record("\(page) is out of date: make goldens rewrites it")
        }
    }

    @Test("every command line in a page works, or can at least be parsed", .long, arguments: ManualPage.all)
    func commands(page: ManualPage) throws {
        let directory = try page.readersDirectory()
        for line in page.commandLines {
            if line.hasPrefix("make ") {
                let words =
                    ["make", "-n", "-C", ManualPage.root.path] + line.split(separator: " ").dropFirst().map(String.init)
                let ending = try Program.command(words)
                #expect(ending.status == 0, "\(page): \(line): \(ending.errors)")
            }
            let calls = try line.matches(of: /(?:^|\| )(raft-tui(?: [^|>#&]*|$))/).map {
                Array(try ProgramCommand(String($0.1)).words.dropFirst())
            }
            for arguments in calls {
                #expect(throws: Never.self, "\(page): \(line)") { _ = try RaftTUI.parseAsRoot(arguments) }
            }
            guard line.hasPrefix("printf ") || !calls.isEmpty, calls.allSatisfy(ManualPage.isQuick) else { continue }
            let ending = try Program.command(ManualPage.shell(line, in: directory))
            #expect(ending.status == 0, "\(page): \(line): \(ending.output)\(ending.errors)")
        }
    }
}

/// A page of the documentation.
struct ManualPage: CustomTestStringConvertible, CustomStringConvertible {
    static let root = URL(filePath: #filePath).appending(path: "../../../..").standardized

    /// The pages in the repository.
    static let all: [ManualPage] = {
        let top = ((try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []).filter {
            !$0.hasPrefix(".")
        }
        let inner = top.flatMap { folder in
            (FileManager.default.subpaths(atPath: root.appending(path: folder).path) ?? []).map { "\(folder)/\($0)" }
        }
        return (top + inner).filter { $0.hasSuffix(".md") }.sorted().compactMap {
            try? ManualPage(root.appending(path: $0))
        }
    }()

    let file: URL
    let text: String

    init(_ file: URL) throws {
        self.file = file
        text = try String(contentsOf: file, encoding: .utf8)
    }

    var description: String { file.path.replacing(ManualPage.root.path + "/", with: "") }
    var testDescription: String { description }

    /// The text without code.
    var prose: String { text.replacing(/(?m)^```(?s).*?^```$/, with: "").replacing(/`[^`\n]*`/, with: "") }

    /// The headings as GitHub names them in links.
    var anchors: [String] {
        text.replacing(/(?m)^```(?s).*?^```$/, with: "").matches(of: /(?m)^#+ (.*)$/).map { match in
            let heading = String(match.1).lowercased()
            return String(
                heading.filter { $0.isLetter || $0.isNumber || "- _".contains($0) }.map { $0 == " " ? "-" : $0 })
        }
    }

    /// The lines of all blocks of shell commands, without comments.
    var commandLines: [String] {
        text.matches(of: /(?m)^```sh\n((?s).*?)^```$/).flatMap { block -> [String] in
            let lines = String(block.1).replacing(/\\\n */, with: "").split(separator: "\n")
            return lines.map { String($0).replacing(/(^| +)# .*$/, with: "") }
        }.filter { !$0.isEmpty }
    }

    /// The files that a reader is asked to save: `Save this as `NAME`:` and a block.
    var files: [(name: String, text: String)] {
        text.matches(of: /[Ss]ave this as `([^`]+)`:\n\n```\n((?s).*?)^```$/.anchorsMatchLineEndings()).map {
            (String($0.1), String($0.2))
        }
    }

    /// Whether a call of the program ends within seconds and needs no terminal.
    static func isQuick(_ arguments: [String]) -> Bool {
        // The student's program exists only in the page.
        ["help", "lessons", "rules", "run", "check", "tasks", "grade"].contains(arguments.first)
            && !arguments.contains { $0.hasSuffix(".zip") }
            && !arguments.contains("--on")
            || !["--worksheet", "--answers", "--script", "--plain"].allSatisfy { !arguments.contains($0) }
    }
}
