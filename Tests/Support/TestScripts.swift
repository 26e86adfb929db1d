import Foundation

/// The scripts in `Tests/Clusters/Script/Scripts`.
package enum TestScripts {
    private static let directory = URL(filePath: #filePath).appending(path: "../../Clusters/Script/Scripts")
        .standardized

    package static let names: [String] = {
        let files = try? FileManager.default.contentsOfDirectory(atPath: directory.path)
        return (files ?? []).filter { $0.hasSuffix(".raft") }.sorted()
    }()

    package static func text(of name: String) throws -> String {
        try String(contentsOf: directory.appending(path: name), encoding: .utf8)
    }
}
