import Effort
import Homework
import PageLinks
import RaftCore
import Script
import TestSupport
import Testing

struct LinkFuzzTests {
    @Test("no link crashes its parser")
    func links() throws {
        let samples = [
            try PageLink(.script("cluster 3\nwait leader\nset x 1\n")).description,
            try PageLink(.task("two-down"), TaskVariant("ada"), work: "kill 4 5", step: 2, seed: 7).description,
        ]
        var random = Generator(seed: 1)
        var read = 0
        for round in Effort.rounds(2_000, thorough: 200_000) {
            let text = String(decoding: Array(samples[Int(round % 2)].utf8).mutated(&random), as: UTF8.self)
            guard let link = try? PageLink(parsing: text) else { continue }
            read += 1
            _ = try? PageLink(parsing: link.description)
        }
        #expect(read > 0)
    }
}
