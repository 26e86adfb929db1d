import Foundation
import ScreenContent

/// The screens on which each kind of sentence was seen.
struct Sightings {
    struct Sighting {
        let sentence: String
        let screen: String
        /// The latest commands, the oldest first.
        let commands: [String]
        /// Facts by which situations differ, such as the number of leaders.
        let traits: Set<String>
    }

    private(set) var byKind: [String: [Sighting]] = [:]

    /// Returns the names of a claim's cases, such as `News.repaired` and `RepairStep.wentBack`.
    static func kinds(of value: Any) -> [String] {
        let mirror = Mirror(reflecting: value)
        let type = "\(mirror.subjectType)"
        guard mirror.displayStyle == .tuple || files[type] != nil else { return [] }
        let own = files[type] == nil ? [] : ["\(type).\(mirror.children.first?.label ?? "\(value)")"]
        return own + mirror.children.flatMap { kinds(of: $0.value) }
    }

    /// The enums of sentences, with their files.
    private static let files = [
        "Claim": "Headline/Claim", "News": "History/News", "RepairStep": "History/RepairStep",
        "FaultNews": "History/FaultNews", "StepNews": "History/StepNews",
    ]

    /// Reads the names of all cases from the source, because enums with values can't list theirs.
    static func allKinds() throws -> Set<String> {
        var kinds: Set<String> = []
        for (type, file) in files {
            let path = URL(filePath: #filePath).appending(
                path: "../../../../../Sources/Screen/ScreenContent/\(file).swift")
            let lines = try String(contentsOf: path.standardized, encoding: .utf8).split(separator: "\n")
            let rest = lines.drop { !$0.contains("enum \(type):") }
            let indent = String(rest.first?.prefix { $0 == " " } ?? "")
            for line in rest.prefix(while: { $0 != indent + "}" }) where line.hasPrefix(indent + "    case ") {
                kinds.insert("\(type)." + line.dropFirst(indent.count + 9).prefix(while: \.isLetter))
            }
        }
        return kinds
    }

    mutating func add(_ sighting: Sighting, of claim: Any) {
        for kind in Sightings.kinds(of: claim) { byKind[kind, default: []].append(sighting) }
    }

    mutating func add(_ other: Sightings) { byKind.merge(other.byKind, uniquingKeysWith: +) }

    /// Writes a file for each kind, with up to five screens. Each one differs most from those before it.
    func write(to folder: String) throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        for (kind, all) in byKind {
            var chosen = [all[0]]
            func distance(_ one: Sighting) -> Int {
                chosen.map { $0.traits.symmetricDifference(one.traits).count }.min() ?? 0
            }
            while chosen.count < 5, let next = all.max(by: { distance($0) < distance($1) }), distance(next) > 0 {
                chosen.append(next)
            }
            let texts = chosen.map {
                "Sentence: \($0.sentence)\nLatest commands: \($0.commands.joined(separator: "; "))\n\($0.screen)\n"
            }
            try texts.joined(separator: "\n").write(toFile: "\(folder)/\(kind).txt", atomically: true, encoding: .utf8)
        }
    }
}
