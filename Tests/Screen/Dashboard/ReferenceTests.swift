import Canvas
import Foundation
import Testing

@testable import Dashboard
@testable import Drawing

/// Compares the manual's keys for pages and lists with their actions. The other tables of keys are generated.
struct ReferenceTests {
    /// Returns the keys in the table's rows for these places.
    private func documentedKeys(for places: [String]) throws -> Set<Key> {
        let file = URL(filePath: #filePath).appending(path: "../../../../assets/docs/reference/keys.md")
        let rows = try String(contentsOf: file.standardized, encoding: .utf8).split(separator: "\n")
        let cells = rows.map { $0.split(separator: "|") }.filter { row in
            row.count == 3 && places.contains(row[0].trimmingCharacters(in: .whitespaces))
        }
        return Set(try cells.flatMap { $0[1].matches(of: /`([^`]+)`/) }.map { try #require(Key(named: String($0.1))) })
    }

    private func keysOfOverlay(in model: Model) throws -> Set<Key> {
        Set(try #require(model.overlays.top).actions(at: model.moment).flatMap(\.keys))
    }

    @Test(
        "the reference has exactly the keys of each page",
        arguments: [
            (Page.rules, "the rules"), (.messages, "messages"), (.audience, "the audience (`A`)"), (.options, ""),
        ])
    func pages(page: Page, place: String) throws {
        var model = TestDashboard(3).model
        model.overlays.open(page)
        #expect(try keysOfOverlay(in: model) == documentedKeys(for: ["any page or list", "any page", place]))
    }

    @Test(
        "the reference has exactly the keys of each list",
        arguments: [("s", "the course"), ("F", "the questions (`F`)")])
    func lists(key: String, place: String) throws {
        var dashboard = TestDashboard(3)
        dashboard.type(key)
        #expect(try keysOfOverlay(in: dashboard.model) == documentedKeys(for: ["any page or list", place]))
    }
}
