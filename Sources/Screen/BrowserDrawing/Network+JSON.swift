import RaftCore
import ScreenContent

// The nodes, their links and the walls; and what moves between them.

extension JSON {
    init(networkOf picture: Picture, selected: NodeID?) {
        let sides = picture.sides.map { side in
            JSON(fields: [
                "nodes": JSON(list: side.nodes.map { JSON($0) }), "spoken": JSON(side.tally.spoken),
                "tally": JSON(strings: side.tally.lines(isNamed: true)),
                "shortTally": JSON(strings: side.tally.lines(isNamed: false)),
                "verdict": JSON(side.verdict), "isStuck": JSON(side.hasMajority == false),
            ])
        }
        let links = picture.links.map { link in
            JSON(fields: [
                "one": JSON(link.one), "other": JSON(link.other), "there": JSON(link.there), "back": JSON(link.back),
                "isInUse": JSON(link.isInUse),
            ])
        }
        let clients = picture.clients.map { client in
            JSON(fields: [
                "node": client.node.map { JSON($0) }, "request": JSON(client.request),
                "look": JSON(lookOf: client.outcome),
                "answer": JSON(strings: client.words),
            ])
        }
        self.init(fields: [
            "nodes": JSON(list: picture.cards.map { JSON($0) }), "seats": JSON(list: picture.seats.map { JSON($0) }),
            "sides": JSON(list: sides), "isPreview": JSON(picture.isPreview), "links": JSON(list: links),
            "selected": selected.map { JSON($0) }, "clients": JSON(list: clients),
        ])
    }

    init(_ card: Picture.Card) {
        let look =
            switch card.role {
            case .leader: "leader"
            case .candidate: "candidate"
            case .follower, .learner: "follower"
            case .paused, .down, .halted: "faulty"
            case .outsider, .starting, .removed, .unknown: "absent"
            }
        self.init(fields: [
            "name": JSON(card.id), "alias": (card.isOwn ? "you" : card.name).map { JSON($0) }, "look": JSON(look),
            "role": JSON(strings: card.role.words),
            "term": card.term.map { JSON("\($0)") }, "ink": JSON(inkOf: card.term ?? .zero),
            "fact": card.fact.map { _ in JSON(strings: card.factWords) },
            "spokenFact": card.spokenFact.map { JSON($0) }, "tally": card.fact.flatMap { JSON(tallyOf: $0) },
            "linkMark": card.linkMark.map { JSON($0) }, "isFactFault": JSON(card.fact?.isFault ?? false),
            "condition": card.condition.map { JSON($0.words[0]) }, "missedTerm": card.missedTerm.map { JSON("\($0)") },
        ])
    }

    /// The parts of a card's tally; `nil` if the fact has none.
    private init?(tallyOf fact: Picture.Fact) {
        guard let tally = fact.tally else { return nil }
        self.init(fields: [
            "subject": JSON(fact.subject), "marks": JSON(strings: tally.marks),
        ])
    }

    private init(_ passage: Picture.Passage) {
        let name =
            switch passage {
            case .open: "open"
            case .held: "held"
            case .cut: "cut"
            }
        self.init(name)
    }

    /// The timers and the messages. Each has its share in thousandths, and the real milliseconds that the whole way
    /// takes, or 0 if it stands still. With these, the browser moves them by itself until the next scene.
    init(motionIn picture: Picture, rate: Double) {
        func thousandths(_ share: Double) -> JSON { JSON(Int(share * 1_000)) }
        func milliseconds(_ time: Interval) -> JSON {
            JSON(rate > 0 ? Int(min(1e9, Double(time.nanoseconds) / 1e6 / rate)) : 0)
        }
        let timers = picture.cards.compactMap { card in
            card.timer.map {
                JSON(fields: ["node": JSON(card.id), "share": thousandths($0), "time": milliseconds(card.timerLength)])
            }
        }
        let messages = picture.messages.map { message in
            let (progress, share) = message.progress.nameAndShare
            var words: JSON?
            if case .words(let all) = message.content { words = JSON(strings: all) }
            return JSON(fields: [
                "number": JSON("\(message.number)"), "from": JSON(message.from), "to": JSON(message.to),
                "ink": JSON(inkOf: message.isPreVote ? .zero : message.term), "words": words,
                "isAnswer": JSON(message.isAnswer), "isChosen": message.isChosen ? JSON(true) : nil,
                "detail": message.detail.map { JSON($0) }, "count": JSON(message.count), "progress": JSON(progress),
                "share": thousandths(share), "time": milliseconds(message.travelTime),
            ])
        }
        self.init(fields: ["timers": JSON(list: timers), "messages": JSON(list: messages)])
    }
}

extension Picture.Progress {
    fileprivate var nameAndShare: (String, Double) {
        switch self {
        case .travelling(let share): ("travelling", share)
        case .held: ("held", 0)
        case .blocked(let share): ("blocked", share)
        case .undeliverable: ("undeliverable", 1)
        case .dropped: ("dropped", 1)
        }
    }
}
