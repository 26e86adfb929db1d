import Basics
import Canvas
import DashboardState
import TextColumns

/// The address of the audience's web page, and what the audience may do there.
struct AudiencePage: View {
    let moment: Moment

    func lines(columns: Int) -> [Page.Line] {
        guard let audience = moment.audience else { return [Page.Line("opening the page …", .faint)] }
        if let error = audience.error {
            let lines = Glyph.wrapped("The page can't be opened: \(error)", columns: columns)
            return lines.map { Page.Line($0, .fault) } + [
                Page.Line(""), Page.Line("close it, then press A to try again", .faint, link: .audience(.close)),
            ]
        }
        let heading =
            audience.isOffline
            ? [
                "This machine is in no network, so only", "it can open the page. Join one, and",
                "the address appears here.",
            ]
            : ["Open this on a phone or laptop", "in the same network:"]
        let lines =
            heading.map { Page.Line($0) } + [
                Page.Line(""), Page.Line("  \(audience.address)", .plain.bold),
            ] + audience.otherAddresses.prefix(3).map { Page.Line("  or \($0)") } + [
                Page.Line(""),
                Page.Line("\(audience.present.of("device is", "devices are")) here."),
            ] + roomCheck(audience)
            + (audience.lacksOwnCluster ? [Page.Line("\"Try it yourself\" needs raft-tui.html.", .faint)] : []) + [
                Page.Line(""),
                .fact(
                    "use the cluster", audience.canPlay ? "between lessons" : "not allowed",
                    link: .audience(.play(!audience.canPlay))),
                .fact(
                    "keys and values", audience.isFree ? "any text" : "from a list",
                    link: .audience(.free(!audience.isFree))),
                Page.Line("close the page for everybody", .faint, link: .audience(.close)),
            ]
        return symbols.isASCII ? lines : beside(lines, Self.blocks(of: audience.code))
    }

    /// Returns whether phones reach this machine, and what to do if they don't.
    private func roomCheck(_ audience: AudienceStatus) -> [Page.Line] {
        if audience.wasReached {
            return [Page.Line("\(symbols.tick) Phones reach this machine.", .plain.bold)]
        }
        guard audience.isLonely else { return [Page.Line("Check the room: open it on one phone.", .faint)] }
        return [
            "No phone has reached it: networks and", "virtual machines can keep them out.",
            "Your own hotspot carries five phones as", "nodes. For votes, count hands: :hands",
        ].map { Page.Line($0, .plain) }
    }

    /// Returns `lines` with a QR code to their right. Its squares are dark on a light background in every theme.
    private func beside(_ lines: [Page.Line], _ code: [String]) -> [Page.Line] {
        let style: Style =
            moment.display.theme == .light || moment.display.background == .light ? .plain : .plain.filled
        return (0..<max(lines.count, code.count)).map { row in
            var line = row < lines.count ? lines[row] : Page.Line("")
            guard row < code.count else { return line }
            let width = line.pieces.reduce(0) { $0 + Glyph.width(of: $1.text) }
            line.pieces += [(String(repeating: " ", count: max(1, 42 - width)), .plain), (code[row], style)]
            return line
        }
    }

    /// Returns a QR code with two of its rows in each line.
    private static func blocks(of code: [String]) -> [String] {
        stride(from: 0, to: code.count, by: 2).map { row in
            let below = row + 1 < code.count ? code[row + 1] : String(repeating: " ", count: code[row].count)
            return String(zip(code[row], below).map(Canvas.block))
        }
    }
}
