import RaftCore
import RaftEvents
import Script

// The lines that repeat a write or an election up to its interruption.

extension Pin {
    /// Heartbeats share the links with a write. The clock is frozen when the leader appends the entry, because the request
    /// is then the newest message on each link.
    init?(_ steps: ClosedRange<Int>, of write: PinnedWrite, by step: Transcript.Step, _ interruption: InterruptedRound)
    {
        let progress = interruption.progress
        let needsProgress = !interruption.faults.isEmpty || !interruption.answers.isEmpty
        guard case .client(var client) = step.command, progress.isFresh || !needsProgress else { return nil }
        self.init(steps: steps, startsRound: true)
        // These nodes must answer no heartbeat, so that their answer to the write is alone on its link.
        let silenced = interruption.answers.map { $0.peer }
        if !silenced.isEmpty {
            approach += Pin.links(.hold, silenced.map(interruption.link(to:))) + [.sleep(.milliseconds(10))]
            approach += Pin.wait(forAll: silenced.map { .not(.message(interruption.link(from: $0))) })
        }
        let isAppended = write.isStored(on: progress.round.node)
        client.isBackground = true
        approach += [.when(isAppended, .freeze), .command(.client(client)), .wait(for: isAppended)]
        approach += interruption.requests.map { .newest($0.action, on: interruption.link(to: $0.peer)) }
        guard needsProgress else {
            approach.append(.command(.thaw))
            if !progress.isFresh {
                approach.append(.sleep(.milliseconds((interruption.at - step.at).nanoseconds / 1_000_000)))
            }
            return
        }
        let unreached = interruption.untouched(interruption.unreached)
        let unheard = interruption.untouched(interruption.answering) + silenced
        let held = unreached.map(interruption.link(to:)) + unheard.map(interruption.link(from:))
        approach += Pin.links(.hold, held)
        approach += silenced.map { .newest(.deliver, on: interruption.link(to: $0)) }
        approach.append(.command(.thaw))
        approach += Pin.wait(
            forAll: interruption.untouched(interruption.answering + progress.counted).map(write.isStored))
        approach += Pin.wait(forAll: silenced.map { .message(interruption.link(from: $0)) })
        if progress.isDecided { approach.append(.wait(for: write.isCommitted)) }
        action += interruption.answers.map { .oldest($0.action, on: interruption.link(from: $0.peer)) }
        action += interruption.faults
        action += Pin.links(.release, held + silenced.map(interruption.link(to:)))
    }

    /// `timeout` skips the pre-vote, so each link has only the message of this round.
    init(_ steps: ClosedRange<Int>, ofElection interruption: InterruptedRound, holdsTimers: Bool) {
        let progress = interruption.progress
        let candidate = progress.round.node
        self.init(steps: steps, startsRound: true, election: progress.round, holdsTimers: holdsTimers)
        let asked = interruption.requests.map { interruption.link(to: $0.peer) }
        let unreached = asked + interruption.untouched(interruption.unreached).map(interruption.link(to:))
        let unheard = (interruption.answers.map { $0.peer } + interruption.untouched(interruption.answering))
            .map(interruption.link(from:))
        let heard = interruption.untouched(progress.counted).map(interruption.link(from:))
        approach += Pin.links(.hold, unreached + unheard + heard)
        if case .election(isPreVote: true) = progress.round.subject {
            approach.append(.command(.timer(.node(candidate), .milliseconds(1))))
            approach.append(.wait(for: .role(.node(candidate), .precandidate)))
            approach.append(.command(.nodes(.holdTimer, [.node(candidate)])))
        } else {
            approach.append(.command(.nodes(.timeout, [.node(candidate)])))
        }
        approach += Pin.wait(forAll: (asked + unheard + heard).map { .message($0) })
        if progress.isDecided { approach.append(.when(.leads(candidate), .freeze)) }
        approach += Pin.links(.release, heard)
        approach += Pin.wait(forAll: progress.isDecided ? [.leads(candidate)] : heard.map { .not(.message($0)) })
        action += interruption.requests.map { .oldest($0.action, on: interruption.link(to: $0.peer)) }
        action += interruption.answers.map { .oldest($0.action, on: interruption.link(from: $0.peer)) }
        action += interruption.announcements.map { .newest($0.action, on: interruption.link(to: $0.peer)) }
        action += interruption.faults
        action += Pin.links(.release, unreached + unheard)
        if progress.isDecided { action.append(.command(.thaw)) }
    }
}

extension Statement.Kind {
    static func wait(for condition: Condition) -> Statement.Kind { .wait(condition, within: Statement.defaultTimeout) }

    fileprivate static func oldest(_ action: MessageAction, on link: ClusterState.LinkID) -> Statement.Kind {
        .command(.messages(action, .oldest(link.reference, count: 1)))
    }

    fileprivate static func newest(_ action: MessageAction, on link: ClusterState.LinkID) -> Statement.Kind {
        .command(.messages(action, .newest(link.reference)))
    }
}

// One line, or none for an empty list.
extension Pin {
    fileprivate static func links(_ change: LinkChange, _ links: [ClusterState.LinkID]) -> [Statement.Kind] {
        links.isEmpty ? [] : [.command(.links(change, links.map { $0.reference }))]
    }

    fileprivate static func wait(forAll conditions: [Condition]) -> [Statement.Kind] {
        guard let first = conditions.first else { return [] }
        return [.wait(for: conditions.dropFirst().reduce(first) { .and($0, $1) })]
    }
}

extension ClusterState.LinkID {
    var reference: LinkReference { LinkReference(from: .node(from), to: .node(to), isBothWays: false) }
}
