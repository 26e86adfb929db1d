import ArgumentParser
import Basics
import CommandLineIO
import Essentials
import Homework
import Lessons
import PageLinks
import Script

/// `raft-tui link`: prints a link to the browser's dashboard.
struct MakeLink: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "link",
        abstract: "Print a link that opens a lesson, a task or your own script in a browser.",
        discussion: """
            The link contains the whole script, which can have \(PageLink.scriptMax) bytes. Exit status: 2 if the script \
            can't be read or is too large, 64 usage.
            """)

    @Argument(
        help: "A lesson, a task, or a file with a script; - for standard input.",
        completion: .file(extensions: ["raft"]))
    var name: String

    @OptionGroup var page: PageOption

    @OptionGroup var variant: VariantOption

    @OptionGroup var start: FirstStep

    @Option(help: "The seed of the simulated nodes (default: 1).")
    var seed: UInt64?

    @Flag(help: "Print an HTML frame for slides and course pages instead of the link.")
    var embed = false

    func run() throws {
        var link = try PageLink(content, variant.variant, seed: seed)
        if let script = try link.script() { link.step = try start.checked(for: script) }
        let isTask = try HomeworkTask(named: name) != nil || link.script()?.isOnlyTask == true
        IgnoredOptions("--seed", if: isTask, because: "a task has its own seeds").report()
        let address = page.address(of: link)
        Console.print(embed ? MakeLink.frame(showing: address) : address)
    }

    /// Returns a frame that is as wide as its place. The page fits down to 560 by 315 pixels.
    private static func frame(showing address: String) -> String {
        """
        <iframe src="\(address.inHTML)" title="A Raft cluster" loading="lazy" allow="clipboard-write" \
        style="width: 100%; height: 560px; border: 0"></iframe>
        """
    }

    private var content: PageLink.Content {
        get throws {
            if HomeworkTask(named: name) != nil { return .task(name) }
            let isFile =
                name == "-" || name.contains { "./".contains($0) } || FileManager.default.fileExists(atPath: name)
            return isFile && Lesson(named: name) == nil
                ? .script(try Files.readExactly(Files.expanded(name))) : .lesson(name)
        }
    }
}
