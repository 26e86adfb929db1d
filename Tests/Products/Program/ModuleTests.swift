import Foundation
import Testing

/// What the modules may import.
struct ModuleTests {
    /// A file of a module, with the modules that it imports and the types that it declares.
    private struct Source {
        var layer: String
        var module: String
        var name: String
        var imports: [String]
        /// The names of its top-level types.
        var types: [String]
    }

    private static let root = ManualPage.root

    private static let allSources: Result<[Source], any Error> = Result { try readSources() }

    /// All files below Sources.
    private func sources() throws -> [Source] { try Self.allSources.get() }

    private static func readSources() throws -> [Source] {
        let folder = Self.root.appending(path: "Sources").path + "/"
        let names = FileManager.default.enumerator(atPath: folder)?.compactMap { $0 as? String } ?? []
        return try names.filter { $0.hasSuffix(".swift") }.map { name in
            let text = try String(contentsOfFile: folder + name, encoding: .utf8)
            let lines = text.utf8.split(separator: UInt8(ascii: "\n"))
            let types = lines.compactMap(topLevelType)
            let imports = lines.prefix(40).map { String(Substring($0)) }
                .filter { $0.contains("import ") }
                .compactMap { $0.wholeMatch(of: /\s*(?:@\w+ |internal |public )*import (\w+)/).map { String($0.1) } }
            let folders = name.split(separator: "/").map(String.init)
            return Source(layer: folders[0], module: folders[1], name: name, imports: imports, types: types)
        }
    }

    private static func topLevelType(declaredIn line: Substring.UTF8View) -> String? {
        guard line.first != UInt8(ascii: " "), line.first != UInt8(ascii: "/") else { return nil }
        let keywords: Set<Substring> = ["actor", "class", "enum", "protocol", "struct", "typealias"]
        let words = Substring(line).split { !$0.isLetter && !$0.isNumber }
        guard words.first != "import" else { return nil }
        return words.drop { !keywords.contains($0) }.dropFirst().first.map(String.init)
    }

    @Test("each module depends on exactly the modules that its files import")
    func dependencies() throws {
        let package = try String(contentsOf: Self.root.appending(path: "Package.swift"), encoding: .utf8)
        var declared: [String: Set<Substring>] = [:]
        for target in package.matches(of: /(?:module|program)\(\s*"([\w-]+)"((?:,\s*\[[^\]]*\])?)/) {
            declared[String(target.1)] = Set(target.2.split { !$0.isLetter && !$0.isNumber })
        }
        let system: Set = [
            "Darwin", "Dispatch", "Foundation", "FoundationEssentials", "Glibc", "MachO", "Synchronization",
        ]
        let used = Dictionary(grouping: try sources(), by: \.module)
            .mapValues { Set($0.flatMap(\.imports)).subtracting(system) }
        #expect(used.count > 15)
        for (module, imports) in used { #expect(declared[module] == Set(imports.map { $0[...] }), "\(module)") }
    }

    @Test("only Platform imports the system's C library")
    func platform() throws {
        let names = try sources().filter { $0.imports.contains("Glibc") }.map(\.name)
        #expect(names == ["System/Platform/Platform.swift"])
    }

    @Test(
        "the engine knows no planner, no sentences and no clients over HTTP",
        arguments: ["RealNode", "RaftTransport"])
    func engine(module: String) throws {
        let imports = Dictionary(grouping: try sources(), by: \.module).mapValues { $0.flatMap(\.imports) }
        var (known, new): (Set<String>, [String]) = ([], [module])
        while let next = new.popLast() { if known.insert(next).inserted { new += imports[next] ?? [] } }
        #expect(known.isSuperset(of: ["RaftCore", module]))
        for taught in ["ClusterControl", "Explanations", "Script", "NodeForHTTP", "HTTPAPI"] {
            #expect(!known.contains(taught), "\(module) depends on \(taught)")
        }
    }

    @Test("the screen imports no module of other programs' nodes")
    func guests() throws {
        let guests: Set = ["EtcdCluster", "ProgramCluster"]
        #expect(try sources().filter { $0.layer == "Screen" && !guests.isDisjoint(with: $0.imports) }.map(\.name) == [])
    }

    @Test("the architecture's diagram has the layers of the package, in their order and with their modules")
    func diagram() throws {
        let package = try String(contentsOf: Self.root.appending(path: "Package.swift"), encoding: .utf8)
        let layers = package.matches(of: /(?m)^    "(\w+)": \[$((?s).*?)^    \],$/)
        let page = try ManualPage(Self.root.appending(path: "assets/docs/contributors/architecture.md"))
        let diagram = try #require(page.text.firstMatch(of: /```mermaid\n((?s).*?)```/)).1
        let boxes = diagram.replacing("<br/>", with: " ").matches(of: /\["(\w+): (.*)"\]/).reversed()
        #expect(layers.count > 3)
        #expect(boxes.map(\.1) == layers.map(\.1))
        for (box, layer) in zip(boxes, layers) {
            let modules = layer.2.matches(of: /(?m)^        \.?\w+\(\s*(?:name: )?"([\w-]+)"/).map(\.1)
            #expect(Set(box.2.split { ", ".contains($0) }) == Set(modules), "\(layer.1)")
        }
    }

    @Test("the layer Terminal knows nothing of Raft")
    func terminal() throws {
        let sources = try sources()
        let layers = Dictionary(sources.map { ($0.module, $0.layer) }) { first, _ in first }
        let imported = sources.filter { $0.layer == "Terminal" }.flatMap(\.imports).compactMap { layers[$0] }
        #expect(Set(imported) == ["System", "Terminal"])
    }

    @Test("no two top-level types have the same name")
    func typeNames() throws {
        // The page has its own version of the module Platform.
        let sources = try sources().filter { $0.name != "Products/WebPage/Runtime/Platform.swift" }
        let types = sources.flatMap(\.types)
        #expect(types.contains("Raft") && types.contains("TerminalSession"))
        #expect(Dictionary(grouping: types) { $0 }.filter { $0.value.count > 1 }.keys.sorted() == [])
    }

    @Test("no module imports one of a higher layer")
    func layers() throws {
        let package = try String(contentsOf: Self.root.appending(path: "Package.swift"), encoding: .utf8)
        let order = package.matches(of: /(?m)^    "(\w+)": \[$/).map { String($0.1) }
        let sources = try sources()
        var heights: [String: Int] = [:]
        for source in sources {
            let height: Int = try #require(order.firstIndex(of: source.layer))
            heights[source.module] = height
        }
        for source in sources {
            let higher = source.imports.filter { heights[$0, default: 0] > heights[source.module, default: 0] }
            #expect(higher.isEmpty, "\(source.name)")
        }
    }
}
