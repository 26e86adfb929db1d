import Dashboard
import EffectRunner
import Moment
import Picture
import RaftCore
import RaftEvents
import ScreenSupport

// The checks of what the console and the sentence answer to a move.

extension FactChecker {
    /// A session just before a move.
    struct Question {
        fileprivate let witness: AnswerWitness?
        fileprivate let line: String?
        fileprivate let clusterNumber: Int
        fileprivate let index: Int
        fileprivate let state: ClusterState
        let wasFreeUse: Bool
    }

    func expectAnswer(in session: SimulatedSession) -> Question {
        let wiped = NodeSet(session.present.nodes.filter(\.isWiped).map(\.id))
        let model = session.model
        let isPlain = !model.moment.isPast && model.run.activity.savesCluster
        return Question(
            witness: isPlain ? session.cluster.map { AnswerWitness($0, wiped: wiped) } : nil, line: session.line,
            clusterNumber: model.classroom.clusterNumber, index: model.run.chronicle.timeline.endIndex,
            state: session.present, wasFreeUse: model.run.activity.isFreeUse)
    }

    /// Call this after a move, before time passes.
    func checkConsole(_ question: Question, in session: SimulatedSession) {
        guard let witness = question.witness, let cluster = session.cluster, session.model.moment.hasConsole,
            let answer = session.model.run.console.entries.last, answer.line == question.line, !answer.isTrouble,
            !answer.result.contains("\n")
        else { return }
        report(witness.falsehoods(in: answer.result, cluster).map { "answer \($0)" }, in: session)
        if answer.line.hasPrefix("transfer "), answer.result == "accepted" {
            report(["a transfer gets no outcome"], in: session)
        }
    }

    /// Call this a moment after a move. If nodes or links have changed, or a step was made, the sentence must tell that.
    func checkSentence(_ question: Question, in session: SimulatedSession) {
        let moment = session.model.moment
        guard question.witness != nil, question.clusterNumber == moment.classroom.clusterNumber,
            let claim = moment.picture.claims.first, !claim.isAlarming
        else { return }
        let kinds = moment.run.chronicle.timeline[question.index...].map(\.kind)
        guard kinds.contains(where: { if case .command = $0 { true } else { false } }),
            !kinds.contains(where: { if case .began = $0 { true } else { false } })
        else { return }
        let news = if case .news = claim { claim.text } else { "" }
        let changed = question.state.nodes.filter { before in
            session.present[before.id].map {
                $0.failure == nil && ($0.isRunning != before.isRunning || $0.isPaused != before.isPaused)
            } ?? false
        }
        if !changed.allSatisfy({ news.contains("\($0.id)") }) {
            report(["a node was stopped or started without its sentence"], in: session)
        }
        let cuts = [question.state, session.present].map { Set($0.links.filter { $0.value.isCut }.keys) }
        if cuts[0] != cuts[1], !news.contains(/cut|[hH]eal|split/) {
            report(["a link was cut or healed without its sentence"], in: session)
        }
        let steps = kinds.compactMap { if case .stepped(let step) = $0 { step.to ?? step.from } else { nil } }
        if steps.count == 1, news.isEmpty { report(["a step has no sentence"], in: session) }
    }

    /// Returns the standstills that the sentences since the last command haven't explained.
    ///
    /// - Parameter events: The events since that command.
    static func silences(in events: ArraySlice<Event>, _ state: ClusterState, sentences: String) -> [String] {
        var refusedPreVotes: [NodeID] = []
        var candidates: [NodeID] = []
        for case .node(let node, _, .raft(let observation)) in events.map(\.kind) {
            if case .voteCast(let cast) = observation, cast.reason == .leaderAlive { refusedPreVotes.append(node) }
            if case .roleChanged(let change) = observation, change.role == .candidate { candidates.append(node) }
        }
        func repeated(_ nodes: [NodeID]) -> [NodeID] { nodes.filter { node in nodes.count { $0 == node } > 2 } }
        let isolated = state.groups.filter { $0.count == 1 }.flatMap { $0 }
        let standstills: [(name: String, exists: Bool, words: String)] = [
            ("a refused pre-vote", !repeated(refusedPreVotes).isEmpty, "still"),
            ("a climbing term", repeated(candidates).contains(where: isolated.contains), "raises"),
            (
                "a removed candidate", candidates.count { !state.members.contains($0) && !isolated.contains($0) } > 1,
                "removed"
            ),
        ]
        // Worse trouble has the sentence for itself.
        guard state.hasMajority, state.openCalls.isEmpty, state.leaders.count < 2,
            !sentences.contains(/Broken|Stale|lost|longer than|stalled|are held/)
        else {
            return []
        }
        return standstills.filter { $0.exists && !sentences.contains($0.words) }.map {
            "no sentence explains \($0.name)"
        }
    }
}
