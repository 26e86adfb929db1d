import RaftCore
import RaftEvents

/// The contents of the timeline bar: terms as bands, faults and violations as marks.
package struct TimelineMarks: Sendable {
    package struct Mark: Sendable {
        package var at: Instant
        package var kind: Kind
    }

    /// The kind of a mark, in ascending importance. If simultaneous marks don't all fit, the most important ones are
    /// shown.
    package enum Kind: Int, Sendable, Comparable {
        case fault
        case violation

        package static func < (left: Kind, right: Kind) -> Bool { left.rawValue < right.rawValue }
    }

    /// A term, and when the first node entered it.
    package struct Band: Sendable {
        package var at: Instant
        package var term: Term
    }

    package private(set) var marks: [Mark] = []
    package private(set) var bands: [Band] = []
    /// The time of the cluster's start or last reset.
    package private(set) var start: Instant?

    private static let marksMax = 4_096
    /// Marks of the same kind within this time are merged.
    private static let closeness = Interval.milliseconds(10)

    mutating func apply(_ event: Event) {
        switch event.kind {
        case .began: self = TimelineMarks(start: event.at)
        case .node(_, let term, _) where term > bands.last?.term ?? .zero:
            bands.append(Band(at: event.at, term: term))
            if bands.count > TimelineMarks.marksMax { bands.removeFirst(TimelineMarks.marksMax / 2) }
        default: break
        }
        if let kind = TimelineMarks.kind(of: event) { add(kind, at: event.at) }
    }

    /// Keeps only the present term.
    mutating func restart(at moment: Instant) {
        marks = []
        bands = bands.suffix(1).map { Band(at: moment, term: $0.term) }
    }

    package mutating func addViolation(at moment: Instant) { add(.violation, at: moment) }

    private mutating func add(_ kind: Kind, at moment: Instant) {
        if let last = marks.last(where: { $0.kind == kind }), moment - last.at < TimelineMarks.closeness { return }
        marks.append(Mark(at: moment, kind: kind))
        if marks.count > TimelineMarks.marksMax { marks.removeFirst(TimelineMarks.marksMax / 4) }
    }

    private static func kind(of event: Event) -> Kind? {
        switch event.kind {
        case .node(_, _, .raft(.halted)): .violation
        case .node(_, _, .stopped), .node(_, _, .paused), .node(_, _, .failed): .fault
        case .node(_, _, .disk(let condition)): condition == .ok ? nil : .fault
        case .link(let link): link.isCut ? .fault : nil
        case .violation: .violation
        default: nil
        }
    }
}
