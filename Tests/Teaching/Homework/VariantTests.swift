import ClusterControl
import Effort
import PageLinks
import RaftCore
import Testing

@testable import Homework
@testable import Script

/// Tasks with other nodes, keys and values, and the points of a script.
struct VariantTests {
    private func assess(_ student: Script, by task: Script) throws -> Assessment {
        try Assessment(of: student, by: task)
    }

    @Test(
        "a variant fails the known solution and that of another year, and has one of its own", .long,
        arguments: Solution.all)
    func solutions(solution: Solution) throws {
        let task = try #require(HomeworkTask(named: solution.task))
        let nodes = try #require(task.script().nodes)
        // A task without a key gets a write of x = 1.
        let text = solution.task == "two-leaders" ? solution.right.replacing("x old", with: "x 1") : solution.right
        let known = try Script(parsing: text, nodes: nodes)
        let variants = try ["spring 27", "autumn 27", "spring 28"].map { try TaskVariant($0) }
        for variant in variants {
            let varied = try variant.of(task)
            #expect(try !assess(known, by: varied).isPassed)
            for other in variants {
                let assessment = try assess(other.renaming(nodes: nodes)(known), by: varied)
                #expect(assessment.isPassed == (other == variant), "\(assessment.lines)")
            }
        }
    }

    @Test("a word gives the same variant in every version, in conditions, sentences and hints")
    func stable() throws {
        let task = try Script(
            parsing: """
                cluster 3
                say "Kill n1 (not n2), a node; write x = old. Read x."
                hint "`kill 1` or `no such line`"
                expect value x = old on 2
                """, nodes: nil)
        let expected = """
            cluster 3
            say "Kill n2 (not n3), a node; write x95 = old22. Read x95."
            hint "`kill 2` or `no such line`"
            expect value x95 = old22 on 3

            """
        #expect(try TaskVariant(" Spring  27").of(task).description == expected)
    }

    @Test("a task that names no node and no key has no variant")
    func invariable() throws {
        #expect(throws: CommandError.self) { try TaskVariant("a").of(Script(parsing: "expect leader", nodes: 5)) }
    }

    @Test("an expectation that is true only by luck gets no point, and the others keep theirs")
    func luck() throws {
        let student = try Script(parsing: "wait leader", nodes: 5)
        for node in 1...5 {
            let task = try Script(parsing: "expect leader \(node)\nexpect leader", nodes: 5)
            #expect(try assess(student, by: task).points == [false, true])
        }
    }

    @Test("a link keeps its variant and its work, and one that is cut is refused")
    func links() throws {
        let link = try PageLink(.task("two-down"), TaskVariant("Frühling 27"), work: "kill 4\n")
        #expect(try PageLink(parsing: link.description) == link)
        #expect(throws: CommandError.self) { try PageLink(parsing: String(link.description.dropLast(4))) }
    }
}
