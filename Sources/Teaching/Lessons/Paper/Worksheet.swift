import ClusterControl
import Explanations
import RaftCore
import RaftEvents
import Script
import ScriptPlayer

// A lesson on paper: a sheet for students, and a key with the answers.
//
// The sheet must not give an answer away. Everything that the script says or shows after a question follows from the
// answer. From the first question on, the sheet therefore has only the questions, with room for notes. The logs are
// drawn again when the script starts a new cluster.
//
// A chapter's test is taken without a screen. Its questions name all events since the first logs, so the sheet has
// nothing to follow along, and no link to the answers.

extension Script {
    /// Returns a sheet for students, in Markdown: the story and the logs up to the first question, and all questions
    /// without their answers.
    ///
    /// - Parameters:
    ///   - cluster: A simulated cluster, on which the script is played.
    ///   - link: The address at which a browser plays it.
    /// - Throws: ``CommandError`` if the script has no sentences, or doesn't reach its end.
    package func worksheet(on cluster: some Cluster, link: String? = nil, isTest: Bool = false) throws(CommandError)
        -> String
    {
        let slides = try slides(on: cluster)
        var sheet = Worksheet(slides, isTest: isTest)
        sheet.page.addHeading(topic ?? "A lesson")
        if let source { sheet.page.add(source, after: "Source: ") }
        sheet.page.add("Name:")
        if let link, !isTest {
            sheet.page.add("Answer on paper first. Then see what happens, step by step, in a browser:")
            sheet.page.add("<\(link)>")
        }
        for index in slides.indices { sheet.add(at: index) }
        return sheet.page.text
    }

    /// The key to the sheet, in Markdown: each question with its answer, the sentences that follow it, and the logs
    /// then. The logs are left out if the cluster can't play the script.
    package func answers(on cluster: some Cluster) -> String {
        var tables = ((try? self.slides(on: cluster)) ?? []).map { $0.table }[...]
        var drawn: LogTable?
        var page = MarkdownPage()
        page.addHeading("Answers: " + (title ?? "A lesson"))
        func draw(_ table: LogTable?, after heading: String) {
            guard let table, table.isInformative, table != drawn else { return }
            if drawn?.hasEntries != true, table.hasEntries { page.add(Worksheet.legend, after: "") }
            page.add(heading)
            page.addTable(table.cells(marksCommits: true, showsRoles: true))
            drawn = table
        }
        var number = 0
        for statement in statements {
            switch statement.kind {
            case .ask(let question):
                guard let answer = question.answer else {
                    _ = tables.popFirst()
                    continue
                }
                number += 1
                let table = tables.popFirst() ?? nil
                draw(table, after: "The logs at question \(number):")
                if let warning = table?.warning { page.add(warning, after: "") }
                page.add(question.sentence, after: "\(number). ")
                page.add(question.choices[answer - 1], after: "   Answer: ")
            case .say(let sentence):
                let table = tables.popFirst() ?? nil
                guard number > 0 else { continue }
                page.add(sentence, after: "   ")
                draw(table, after: "The logs then:")
            default: break
            }
        }
        if number == 0 { page.add("This script asks nothing.") }
        return page.text
    }

    /// The title up to its colon. What follows can be an answer, as in "Split vote: a term without a leader".
    private var topic: String? { title?.split(separator: ": ", maxSplits: 1).first.map(String.init) }

    /// What the script says and asks, each with the logs at that moment.
    private func slides(on cluster: some Cluster) throws(CommandError) -> [PaperSlide] {
        guard slideCount > 0 else { throw CommandError("the script has no sentences: add lines with say and ask") }
        var scriptSimulation = ScriptSimulation(self)
        switch scriptSimulation.play(on: cluster) {
        case .passed: break
        case .failed(let line, let reason): throw CommandError("the script stopped at line \(line): \(reason)")
        case .unstartable(let reason): throw CommandError(reason)
        }
        var scenes = scriptSimulation.player.scenes[...]
        var slides: [PaperSlide] = []
        var isNewCluster = true
        for (index, statement) in statements.enumerated() {
            switch statement.kind {
            case .say, .ask:
                slides.append(
                    PaperSlide(
                        kind: statement.kind, table: scenes.popFirst().flatMap { LogTable($0) },
                        isNewCluster: isNewCluster, isAboutNow: isAboutNow(at: index)))
                isNewCluster = false
            // A cluster that starts between a question and its answer shows the answer.
            case .command(.reset): isNewCluster = slides.last?.isQuestion != true
            default: break
            }
        }
        return slides
    }

    /// Whether nothing happens between a question and its answer, so the logs already show the answer.
    private func isAboutNow(at index: Int) -> Bool {
        guard case .ask = statements[index].kind else { return false }
        for statement in statements[(index + 1)...] {
            switch statement.kind {
            case .say, .ask: return true
            case .expect: continue
            default: return false
            }
        }
        return true
    }
}

extension LogTable {
    /// A sentence about the rules that are off, without which a question has another answer.
    fileprivate var warning: String? {
        let rules = rulesOff.map { "\"\(RuleLine.sentence(ofRule: $0))\"" }
        return rules.isEmpty
            ? nil : "In the next question, this rule is switched off: \(rules.joined(separator: ", "))."
    }
}

/// A sentence or a question on paper.
private struct PaperSlide {
    var kind: Statement.Kind
    /// The logs at that moment; `nil` before the nodes start.
    var table: LogTable?
    /// Whether a new cluster was started since the slide before.
    var isNewCluster: Bool
    /// Whether it is a question that the logs already answer.
    var isAboutNow: Bool

    var isQuestion: Bool { if case .ask = kind { true } else { false } }
}

/// A sheet while it is written.
private struct Worksheet {
    var page = MarkdownPage()
    private let slides: [PaperSlide]
    private let isTest: Bool
    private var questions = 0
    private var drawn: LogTable?
    /// Whether a question was asked about this cluster, so its logs may show the answer.
    private var isAfterQuestion = false
    /// Whether to leave out the parentheses around entries that are not committed, because they would show an answer.
    private var hidesCommits = false

    static let legend =
        "An entry is its term and what it writes. In parentheses: the node doesn't know it to be committed."
    private static let notes = String(repeating: ".", count: 70)

    init(_ slides: [PaperSlide], isTest: Bool) {
        self.slides = slides
        self.isTest = isTest
    }

    mutating func add(at index: Int) {
        let slide = slides[index]
        if slide.isNewCluster { isAfterQuestion = false }
        switch slide.kind {
        case .say(let sentence) where questions == 0:
            page.add(sentence, after: "")
            draw(at: index)
        case .ask(let question) where question.isPrediction:
            draw(at: index)
            if let warning = slide.table?.warning { page.add(warning, after: "") }
            add(question)
            isAfterQuestion = true
        default: break
        }
    }

    private mutating func add(_ question: Question) {
        questions += 1
        page.add(question.sentence, after: "**Question \(questions).** ", indent: 0)
        page.addList(question.choices, after: "- [ ] ")
        page.add("Why? " + Worksheet.notes)
        if !isTest { page.add("What happened? " + Worksheet.notes.dropFirst(10)) }
    }

    /// Draws the logs if they have changed. After a question, adds an empty table for the students instead.
    private mutating func draw(at index: Int) {
        guard let table = slides[index].table, table != drawn, table.isInformative else { return }
        // Roles can give an answer away, too.
        guard questions == 0 || table.hasEntries else { return }
        if isAfterQuestion {
            guard !isTest, drawn.map(table.hasSameLogs) != true else { return }
            page.add("Follow the lesson up to the next question, and draw the logs as they are there:")
            page.addTable(LogTable.empty(after: drawn, nodes: table))
        } else {
            if drawn?.hasEntries != true, table.hasEntries { page.add(Worksheet.legend, after: "") }
            let isAnswer = slides[index...].contains { $0.isAboutNow && $0.table?.hasSameLogs(as: table) == true }
            hidesCommits = hidesCommits || isAnswer && table.hasLeader
            page.addTable(table.cells(marksCommits: !hidesCommits, showsRoles: questions == 0))
            if hidesCommits { page.add("The parentheses are missing here. Add them.") }
        }
        drawn = table
    }
}
