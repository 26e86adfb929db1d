import ArgumentParser
import CommandLineIO
import Lessons
import LiveCluster
import PageLinks
import RaftSimulator
import Script

/// The options that print a lesson's worksheet or answers instead of presenting the lesson.
struct Paper: ParsableArguments {
    @Flag(help: "Print a worksheet instead: the logs, and the questions without answers.")
    var worksheet = false

    @Flag(help: "Print the worksheet's answers instead.")
    var answers = false

    @OptionGroup var page: PageOption

    func validate() throws {
        if worksheet, answers { throw ValidationError("Use either --worksheet or --answers.") }
    }

    /// If `--worksheet` or `--answers` was given, prints that page and returns true.
    ///
    /// - Parameter lesson: The name of a built-in lesson, to which the sheet links.
    func print(_ script: Script, lesson: String? = nil) throws -> Bool {
        guard worksheet || answers else { return false }
        IgnoredOptions(allBut: "--worksheet", "--answers", "--page", "--on", because: "no dashboard opens").report()
        IgnoredOptions("--page", if: answers, because: "only a worksheet has a link").report()
        let cluster = SimulatedCluster(.init(nodes: script.nodes ?? LiveCluster.defaultSize))
        let link = try? PageLink(lesson.map { .lesson($0) } ?? .script(script.description))
        let address = link.map(page.address)
        let isTest = lesson.map(Course.tests.contains) ?? false
        try Console.print(
            page: answers ? script.answers(on: cluster) : script.worksheet(on: cluster, link: address, isTest: isTest))
        return true
    }
}
