import DashboardState
import Drawing
import RaftCore
import RaftEvents

/// The timeline that a browser's user drags: all events that are kept, divided into a fixed number of places.
package struct Ruler: Hashable, Sendable {
    package static let places: Int = 200

    /// The terms in ascending order, each with its first place.
    package let bands: [Band]
    /// At most one mark for each place, in ascending order.
    package let marks: [Mark]
    /// The place of the moment on the screen.
    package let place: Int

    package struct Band: Hashable, Sendable {
        package let place: Int
        package let term: Term
    }

    package struct Mark: Hashable, Sendable {
        package let place: Int
        package let sign: String
    }
}

extension Screen {
    /// `nil` before the first event, and beside a node's own view.
    package var ruler: Ruler? {
        guard moment.lens?.hidesCluster != true, let first = moment.run.derived.firstMoment else { return nil }
        guard let axis = TimelineBar(moment).timelineAxis(columns: Ruler.places) else { return nil }
        var bands: [Ruler.Band] = []
        for band in moment.run.derived.bar.bands {
            let place = axis.column(of: band.at)
            if bands.last?.place == place { bands.removeLast() }
            bands.append(Ruler.Band(place: place, term: band.term))
        }
        var kinds = [TimelineMarks.Kind?](repeating: nil, count: Ruler.places)
        for mark in moment.run.derived.bar.marks where mark.at >= first {
            let place = axis.column(of: mark.at)
            kinds[place] = max(kinds[place] ?? mark.kind, mark.kind)
        }
        let marks = kinds.enumerated().compactMap { place, kind in
            kind.map { Ruler.Mark(place: place, sign: symbols.sign(of: $0).0) }
        }
        return Ruler(
            bands: bands, marks: marks, place: !moment.isPast ? Ruler.places - 1 : axis.column(of: moment.run.now))
    }
}
