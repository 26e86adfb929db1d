import Explanations
import KeyValue
import RaftCore
import RaftEvents

// Single events in the words of the history, for the chain of causes that explains a line.
extension Event {
    /// True if the event after it in a chain of causes says as much: a sent message before its arrival, for example.
    package func isImplied(by effect: Event) -> Bool {
        switch (kind, effect.kind) {
        case (.sent, .delivered), (.sent, .lost), (.called, .attempted): true
        case (.node(_, _, .raft(.voteCounted)), _), (.node(_, _, .raft(.termChanged)), _), (.began, _): true
        // A leader moves nextIndex as it sends, so that is no reason for the message.
        case (.node(_, _, .raft(.progressed)), .sent): true
        default: false
        }
    }

    /// True for a victory. A chain of causes ends there, because the history has a line that explains it.
    package var isVictory: Bool {
        if case .node(_, _, .raft(.roleChanged(let change))) = kind { change.role == .leader } else { false }
    }

    /// Returns the event as a sentence; `nil` if the history has no words for it.
    ///
    /// - Parameter cause: The event that has caused it.
    package func sentence(after cause: Event?) -> String? {
        switch (kind, cause?.kind) {
        case (.command(let command), _): News.command(command.name, command.text).text
        case (.sent(let sent), _):
            "\(sent.message.from) sent its \(sent.message.noun) to \(sent.message.to)."
        case (.delivered, .sent(let sent)?):
            StepNews.got(sent.message.to, sent.message.noun, from: sent.message.from).text
        case (.lost, .sent(let sent)?):
            News.lost(
                sent.message.noun, from: sent.message.from, to: [sent.message.to], others: 0,
                isChosen: false
            ).text
        case (.called(let call), _): "A client asked for \(call.request.brief)."
        case (.attempted(let attempt), .called(let call)?): "A client sent \(call.request.brief) to \(attempt.to)."
        case (.node(let node, let term, let event), _): Event.sentence(of: event, on: node, in: term)
        default: nil
        }
    }

    private static func sentence(of event: NodeEvent, on node: NodeID, in term: Term) -> String? {
        switch event {
        case .stopped(let stop): FaultNews.stopped([node], stop.how, wasLeader: false).text
        case .started: "\(node) started."
        case .applied(let applied): "\(node) applied entry \(applied.index) to its store."
        case .raft(.roleChanged(let change)): sentence(of: change, on: node, in: term)
        case .raft(.timerSet): "\(node) restarted its election timer."
        case .raft(.voteCast(let cast)) where cast.isGranted:
            StepNews.voted(node, for: cast.candidate, isPreVote: cast.isPreVote).text
        case .raft(.voteCast(let cast)):
            StepNews.refused(node, cast.candidate, reason: cast.reasonInWords(of: node, in: term)).text
        case .raft(.appendRejected(let rejected)):
            StepNews.refused(node, rejected.leader, reason: rejected.reasonInWords(of: node, in: term)).text
        case .raft(.appended(let appended)):
            StepNews.stored(node, appended.first..<appended.first.advanced(by: appended.entries.count)).text
        case .raft(.truncated(let truncated)): News.overwritten(truncated.range, nil, on: node).text
        case .raft(.persisted): "\(node) finished a write to its disk."
        case .raft(.progressed(let progress)): StepNews.learnedMatch(node, of: progress.peer, progress.match).text
        case .raft(.committed(let commit)) where commit.stored == nil: StepNews.learnedCommit(node, commit.to).text
        case .raft(.committed(let commit)): StepNews.committed(node, commit.to, nil).text
        default: nil
        }
    }

    private static func sentence(of change: RoleChange, on node: NodeID, in term: Term) -> String {
        switch change.role {
        case .precandidate: News.askedForPreVotes(node).text
        case .candidate: News.askedForVotes(node, term, hasTimedOut: change.reason == .electionTimeout).text
        case .leader: News.won(node, term, voters: []).text
        case .follower: "\(node) became a follower in term \(term)."
        }
    }
}

extension RecordedMessage {
    /// An answer in a chain of causes is never routine.
    fileprivate var noun: String {
        kind == .appendResponse && !isRejection ? "acknowledgement" : MessageWording(self).noun
    }
}

extension Event {
    /// The parts of the event's sentence that come from a user.
    package var quotes: [String] {
        if case .called(let call) = kind { [call.request.brief] } else { [] }
    }
}
