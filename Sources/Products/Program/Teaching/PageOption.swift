import ArgumentParser
import Essentials
import PageLinks
import Platform
import TerminalSession

/// The option that says where links lead.
struct PageOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The address of raft-tui.html in links (default: the file on this computer).", valueName: "url"))
    var page: String?

    func address(of link: PageLink) -> String {
        let page = page ?? PageFile.local?.absoluteString ?? PageFile.name
        return "\(page.prefix { $0 != "#" })#\(link)"
    }

}
