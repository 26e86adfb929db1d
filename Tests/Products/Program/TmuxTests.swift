import Foundation
import Testing

/// The terminal of the other tests.
@Suite(.timeLimit(.minutes(10)))
struct TmuxTests {
    @Test("the screen is never read in the middle of a frame, also if a mark arrives in two pieces")
    func wholeFrames() throws {
        let tmux = try Tmux()
        let painter = #"""
            for frame in $(seq 100); do
                printf '\033[?20'; sleep 0.001
                printf '26h\033[H\033[2Jtop %s\n' "$frame"; sleep 0.005
                printf 'bottom %s\n\033[?2026l' "$frame"; sleep 0.005
            done
            """#
        try painter.write(toFile: tmux.homePath + "/paint", atomically: true, encoding: .utf8)
        try tmux.shell("sh ~/paint", until: "bottom")
        while true {
            let screen = try tmux.screen
            let frame = try #require(screen.firstMatch(of: /top (\d+)\nbottom \1\n/), "\(screen)")
            if frame.1 == "100" { return }
        }
    }
}
