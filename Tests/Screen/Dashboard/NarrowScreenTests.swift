import Canvas
import Effort
import Testing

@testable import Dashboard

/// The screen of an upright phone.
struct NarrowScreenTests {
    @Test("a narrow screen shows the network, the logs and the story")
    func whole() throws { try GoldenTests.check(OpenView.picture.dashboard(rows: 40, columns: 44).model, "narrow") }

    @Test(
        "every view fits narrow screens", arguments: Effort.sample(of: OpenView.allCases),
        [(24, 40), (40, 44), (31, 79)])
    func views(view: OpenView, size: (rows: Int, columns: Int)) {
        GoldenTests.checkRows(of: view.dashboard(rows: size.rows, columns: size.columns).model)
    }
}
