import Foundation

/// A directory that is removed after the test.
package final class TemporaryDirectory: Sendable {
    package let path = NSTemporaryDirectory() + "raft-tui-tests-" + UUID().uuidString

    package init() throws { try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true) }

    deinit { try? FileManager.default.removeItem(atPath: path) }
}
