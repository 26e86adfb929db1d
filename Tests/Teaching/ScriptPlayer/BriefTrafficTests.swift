import Script
import ScriptPlayer
import Testing

struct BriefTrafficTests {
    private func brief(_ lines: String) throws -> [Statement.Kind] {
        try Script(parsing: lines.replacing(";", with: "\n"), nodes: 5).withBriefTraffic.statements.map(\.kind)
    }

    private func kinds(_ lines: String) throws -> [Statement.Kind] {
        try Script(parsing: lines.replacing(";", with: "\n"), nodes: 5).statements.map(\.kind)
    }

    @Test("a restored run has 50 writes of each load, and all other lines at their times")
    func cut() throws {
        #expect(
            try brief("load 25/s; sleep 1s; kill 1; sleep 60s; set x 1; sleep 5s; load off")
                == kinds("load 25/s; sleep 1s; kill 1; sleep 1s; load off; sleep 59s; set x 1; sleep 5s"))
    }

    @Test("a short load stays as it is")
    func short() throws {
        #expect(try brief("load 25/s; sleep 2s; load off") == kinds("load 25/s; sleep 2s; load off"))
    }

    @Test("a load that never ends runs again after the last line")
    func endless() throws {
        #expect(try brief("load 50/s; sleep 9s") == kinds("load 50/s; sleep 1s; load off; sleep 8s; load 50/s"))
    }
}
