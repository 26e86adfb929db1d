import Canvas
import KeyValue
import RaftCore
import RaftEvents
import Testing

@testable import Dashboard

/// The marks of cut and held links, and their directions.
struct LinkMarkTests {
    @Test("a link that is cut in one direction shows which, and one that is cut in both has its mark in the middle")
    func cuts() {
        var stage = Stage(5, rows: 40, columns: 120)
        #expect(!stage.screen.contains("╳ cut"))
        stage.emit(.link(1, 2, isCut: true))
        #expect(stage.screen.contains("╳1>2 ") || stage.screen.contains("1>2╳"))
        #expect(stage.screen.contains("╳1>2 one way ─┘"))
        stage.emit(.link(2, 1, isCut: true))
        #expect(!stage.screen.contains("1>2"))
        #expect(stage.screen.contains("? vote ╳ cut ─┘"))
        stage.emit(.link(1, 2))
        #expect(stage.screen.contains("╳2>1") || stage.screen.contains("2>1╳"))
        stage.emit(.link(2, 1))
        #expect(!stage.screen.contains("╳"))
    }

    @Test("a held link shows its direction, or only a mark in a small pane")
    func holds() {
        var large = Stage(5, rows: 50, columns: 160)
        large.emit(.link(3, 1, isHeld: true))
        #expect(large.screen.contains("‖3>1") || large.screen.contains("3>1‖"))
        var stage = Stage(5, rows: 24, columns: 80)
        stage.emit(.link(3, 1, isHeld: true))
        #expect(!stage.screen.contains("3>1"))
        #expect(stage.screen.contains("─ ‖ held ─┘") && !stage.screen.contains("? vote"))
        stage.emit(.link(1, 3, isHeld: true))
        #expect(!stage.screen.contains("3>1") && !stage.screen.contains("1>3"))
    }

    @Test("the help explains the marks of links, also in ASCII")
    func help() {
        for (isASCII, sign) in [(false, "╳1>2"), (true, "X1>2")] {
            var stage = Stage(3, rows: 40, columns: 120, isASCII: isASCII)
            stage.type("?cut from")
            #expect(stage.screen.contains(sign))
        }
    }
}
