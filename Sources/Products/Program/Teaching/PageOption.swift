import ArgumentParser
import Essentials
import Platform
import Script

/// The option that says where links lead.
struct PageOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The address of raft-tui.html in links (default: the file on this computer).", valueName: "url"))
    var page: String?

    func address(of link: PageLink) -> String {
        let page = page ?? PageOption.localPage?.absoluteString ?? PageOption.name
        return "\(page.prefix { $0 != "#" })#\(link)"
    }

    private static let name = "raft-tui.html"

    /// The page in the current directory, or the installed one.
    static var localPage: URL? {
        let program = URL(filePath: System.programPath ?? "/").deletingLastPathComponent()
        let places = [
            URL(filePath: name), program.deletingLastPathComponent().appending(path: "share/raft-tui/\(name)"),
        ]
        return places.first { FileManager.default.fileExists(atPath: $0.path) }
    }
}
