import Canvas
import ScreenContent
import TextColumns

/// The screen's columns for the keys of the stores.
///
/// A key asks for room by its name and its first value, so a write to a key that is in sight doesn't change which keys
/// fit. A value that has grown gets the room that is left, from left to right, so its own column stays in place.
package struct StoreLayout {
    package struct Column {
        /// The key's position in ``Picture/Logs/keys``.
        package let place: Int
        /// The columns of the texts. A gap follows them, unless the pane ends there.
        package let columns: Range<Int>
    }

    /// The keys that fit, from left to right.
    package private(set) var columns: [Column] = []

    /// The width up to which a key gets all that it asks for, even in a narrow pane.
    private static let claimMin = 7
    /// The narrowest column in which any text keeps a letter beside its ellipsis.
    private static let legibleWidth = 3
    private static let steadyWidth = 6

    package init(_ logs: Picture.Logs, in area: Range<Int>) {
        let least =
            logs.isSteady ? StoreLayout.steadyWidth : area.count < StoreLayout.claimMin ? 2 : StoreLayout.legibleWidth
        let claimMax = max(StoreLayout.claimMin, (area.count - 1) / 2)
        let names = logs.keys.map { $0.name }
        var keys: [(place: Int, width: Int, usual: Int, now: Int)] = []
        // The last column needs no gap.
        var free = area.count + 1
        for (place, key) in logs.keys.enumerated() {
            let now = logs.values(at: place).widthSideBySide
            let usual = max(least, key.name.spelledOut(among: names).width, key.firstValue.width)
            let claim = min(max(min(usual, claimMax), min(now, StoreLayout.legibleWidth)), area.count)
            guard claim < free else { break }
            keys.append((place, claim, usual, now))
            free -= claim + 1
        }
        keys.sort { logs.keys[$0.place].rank < logs.keys[$1.place].rank }
        while free > 0 {
            let cramped = keys.indices.filter { keys[$0].width < keys[$0].usual }
            guard let narrowest = cramped.min(by: { keys[$0].width < keys[$1].width }) else { break }
            keys[narrowest].width += 1
            free -= 1
        }
        var start = area.lowerBound
        for key in keys {
            // Under traffic, values would move the columns after them all the time.
            let mayGrow = !logs.isSteady || key.place == keys.last?.place
            let growth = mayGrow ? max(0, min(free, key.now - key.width)) : 0
            free -= growth
            columns.append(Column(place: key.place, columns: start..<start + key.width + growth))
            start += key.width + growth + 1
        }
    }
}

extension Picture.Logs {
    /// Returns the nodes' values of one of ``keys``.
    package func values(at place: Int) -> [String] { rows.compactMap { $0.store?.values[place].text } }
}
