import Drawing
import RaftCore
import ScreenContent

// The time diagram, a node's own view, and the checks of a decision.

extension JSON {
    /// The width of the diagram's latest part that a browser gets, in letters.
    private static let columnsMax = 400

    /// The diagram with the terminal's columns, so that both keep the same order and the same room for labels.
    init(_ diagram: TimeDiagram) {
        let columns = TimeColumns(diagram, isRoomy: true)
        let offset = max(0, columns.end - JSON.columnsMax)
        let width = columns.end - offset
        func column(_ moment: TimeDiagram.Moment?) -> Int { moment.map { columns[$0] - offset } ?? width }
        func labels(on track: TimeColumns.Track) -> JSON {
            JSON(
                list: (columns.labels[track] ?? []).filter { $0.column >= offset }.map {
                    JSON(fields: [
                        "column": JSON($0.column - offset), "words": JSON(strings: $0.words),
                        "isFault": JSON($0.isFault),
                    ])
                })
        }
        let lanes = diagram.lanes.map { lane in
            let marked = columns.phases(of: lane).map { $0.phase }
            let ends = marked.dropFirst().map { column($0.start) } + [width]
            let phases = zip(marked, ends).filter { $1 > 0 && $0.role != .unknown }.map { phase, end in
                JSON(phase, start: column(phase.start), end: end)
            }
            return JSON(fields: [
                "name": JSON(lane.node), "alias": diagram.names[lane.node].map { JSON($0) },
                "phases": JSON(list: phases), "labels": labels(on: .node(lane.node)),
                "tallies": labels(on: .tallies(lane.node)),
            ])
        }
        let calls = diagram.calls.filter { column($0.end) >= 0 }
        var tracks: [TimeColumns.Track] = []
        for track in calls.compactMap({ columns.tracks[$0.start.index] }) where !tracks.contains(track) {
            tracks.append(track)
        }
        let clients = tracks.map { track in
            let own = calls.filter { columns.tracks[$0.start.index] == track }
            return JSON(fields: [
                "name": JSON(own[0].clientName), "labels": labels(on: track),
                "calls": JSON(list: own.map { JSON($0, start: column($0.start), end: column($0.end)) }),
            ])
        }
        let arrows = diagram.arrows.filter { column($0.end) >= 0 }.map {
            JSON($0, start: column($0.start), end: column($0.end))
        }
        let idleTimes = columns.idleTimes.filter { $0.column >= offset }.map {
            JSON(fields: ["column": JSON($0.column - offset), "words": JSON($0.length.inWords)])
        }
        self.init(fields: [
            "width": JSON(width), "lanes": JSON(list: lanes), "clients": JSON(list: clients),
            "arrows": JSON(list: arrows), "faults": labels(on: .faults), "idleTimes": JSON(list: idleTimes),
        ])
    }

    private init(_ phase: TimeDiagram.Phase, start: Int, end: Int) {
        let look =
            switch phase.role {
            case .leader: "leader"
            case .candidate: "candidate"
            case .follower, .unknown: "follower"
            case .paused, .down, .halted: "faulty"
            }
        self.init(fields: [
            "start": JSON(start), "end": JSON(end), "look": JSON(look),
            "ink": phase.role == .follower ? JSON("plain") : JSON(inkOf: phase.term),
        ])
    }

    private init(_ call: TimeDiagram.Call, start: Int, end: Int) {
        self.init(fields: [
            "start": JSON(start), "end": JSON(end), "isStale": JSON(call.isStale),
            "words": JSON(strings: call.end == nil ? call.words.map { $0 + " waits" } : call.words),
        ])
    }

    private init(_ arrow: TimeDiagram.Arrow, start: Int, end: Int) {
        self.init(fields: [
            "from": JSON(arrow.from), "to": JSON(arrow.to), "start": JSON(start), "end": JSON(end),
            "ink": arrow.isAnswer ? JSON("plain") : JSON(inkOf: arrow.term), "isAnswer": JSON(arrow.isAnswer),
            "fate": JSON(arrow.end == nil ? "travelling" : arrow.isLost ? "lost" : "arrived"),
        ])
    }

    init(_ view: Viewpoint) {
        let peers = view.peers.map { peer in
            JSON(fields: [
                "name": JSON(peer.id), "contact": JSON(peer.contact.words), "isSilent": JSON(peer.isSilent),
                "wasHeard": JSON(peer.contact != .never && peer.contact != .unobserved),
                "lastMessage": peer.lastMessage.map { JSON($0) }, "belief": peer.belief.map { JSON($0) },
            ])
        }
        self.init(fields: ["node": JSON(view.card), "peers": JSON(list: peers), "doubt": JSON(view.doubt)])
    }

    init(_ checks: Checks, age: Interval) {
        let steps = checks.steps.map { step in
            let look =
                switch step.answer {
                case .yes: "yes"
                case .no: "no"
                case .skipped: "skipped"
                case .off: "off"
                case .done, .unknown: "quiet"
                }
            return JSON(fields: [
                "answer": JSON(step.answer.word), "look": JSON(look), "text": JSON(step.text),
                "detail": JSON(step.detail), "section": JSON(step.subject.section),
            ])
        }
        self.init(fields: [
            "title": JSON(checks.title), "ink": JSON(inkOf: checks.term), "steps": JSON(list: steps),
            "outcome": JSON(checks.outcome), "age": age >= .milliseconds(1) ? JSON("\(age.inWords) ago") : nil,
        ])
    }
}
