import Foundation
import Testing

/// Ends the output of plain `swift test` with a sentence about the tests that it leaves out.
struct QuickRunNotice: SuiteTrait {
    func prepare(for test: Test) {
        guard ProcessInfo.processInfo.environment["RAFT_TUI_ALL_TESTS"] != "1" else { return }
        atexit {
            print(
                """
                These were only the quick tests. `make test` also runs those of the dashboard, the simulator, disks, \
                sockets and the whole program.
                """)
        }
    }
}
