import Dashboard
import DashboardState
import EffectRunner
import RaftCore
import RaftEvents
import ScreenContent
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
            clusterNumber: model.run.number, index: model.run.derived.timeline.endIndex,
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

    /// Call this a moment after a move. If nodes or links have changed, or a step was made, the history on the screen must tell that.
    func checkSentence(_ question: Question, in session: SimulatedSession) {
        let moment = session.model.moment
        guard question.witness != nil, question.clusterNumber == moment.run.number,
            !moment.isPast, !moment.hidesWords, moment.display.hasSentence
        else { return }
        let kinds = moment.run.derived.timeline[question.index...].map(\.kind)
        guard kinds.contains(where: { if case .command = $0 { true } else { false } }),
            !kinds.contains(where: { if case .began = $0 { true } else { false } })
        else { return }
        let news = moment.history.lines.filter { $0.index >= question.index }.map(\.news.text).joined(separator: " ")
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
        // Under traffic, a notice tells of a step.
        let isTold = !news.isEmpty || moment.run.hasTraffic && moment.run.notice.text.contains("the clock advances")
        if steps.count == 1, !isTold { report(["a step has no sentence"], in: session) }
    }
}
