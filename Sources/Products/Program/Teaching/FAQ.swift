import ArgumentParser
import CommandLineIO
import Essentials
import Lessons
import TerminalSession

/// `raft-tui faq`: lists the frequent questions, or presents the answer to one.
struct FAQ: DashboardCommand {
    static let configuration = CommandConfiguration(
        commandName: "faq",
        abstract: "List the questions that learners keep asking, or show an answer.",
        discussion: """
            Words list the questions that match them, the best first. A question's number presents its answer in the \
            dashboard. There, the key F opens the same list.
            """)

    @Argument(help: "Words of a question, or its number.")
    var words: [String] = []

    @OptionGroup var dashboard: DashboardOptions

    var lessonNames: [String] { words }

    func run() throws {
        let query = words.joined(separator: " ")
        if let number = Int(query) {
            guard let answer = FrequentQuestion.all.first(where: { $0.number == number })?.answer else {
                throw Failure("there is no question \(number): raft-tui faq lists them")
            }
            let script = try Lesson.read(answer.name, on: dashboard.on.outsideRaft)
            try dashboard.requireEmptyDataDirectory()
            return try dashboard.open([(answer.name, script)], from: answer.firstStep)
        }
        IgnoredOptions(allBut: "--plain", because: "only a question's number opens the dashboard").report()
        let questions = FrequentQuestion.matching(query)
        guard !questions.isEmpty else { throw Failure("no question has these words: raft-tui faq lists them all") }
        let heading = Console.Row("number", "question (raft-tui faq NUMBER shows the answer)")
        Console.print(list: questions.map { Console.Row("\($0.number)", $0.text) }, heading: heading)
    }
}
