import Basics
import DashboardState
import Drawing
import Script

// The audience's web page, and the votes on a lesson's question.

extension Model {
    mutating func openAudience() {
        guard !run.activity.isTrace else { return reject("a replay has no audience: start raft-tui without a trace") }
        overlays.open(.audience)
        if classroom.audience == nil { effects.append(.screen(.audience(.open))) }
    }

    /// Passes an order to the web page. Before the audience may use the cluster, a finished lesson's faults are undone.
    mutating func order(_ order: AudienceOrder) {
        if order == .close { overlays.closeAll() }
        if order == .play(true), run.activeLesson?.phase == .passed { leaveActivity() }
        effects.append(.screen(.audience(order)))
    }

    /// Lets the audience vote on a question that is asked aloud, or ends or repeats the vote.
    mutating func advanceVote() {
        guard classroom.audience != nil, moment.isAsking, run.activeLesson?.isAtLatest == true else {
            return say("no question is open: the audience votes when a lesson asks")
        }
        if moment.poll == nil { run.activeLesson?.isVoteWanted = true } else { order(.vote) }
    }

    /// Records a show of hands on the question on the screen.
    mutating func count(hands: [Int]) {
        guard case .question(let question, _)? = run.activeLesson?.slide else {
            return reject("hands works while a lesson shows a question")
        }
        if moment.poll?.question == question, let audience = classroom.audience,
            audience.votes.contains(where: { $0 > 0 })
        {
            return reject("the audience votes by phone: close its page with A to count hands")
        }
        guard hands.count == question.choices.count else {
            return reject("the question has \(question.choices.count) choices: type a number of hands for each")
        }
        classroom.plan.story[votesOn: question] = hands
        say("\(hands.reduce(0, +).of("hand", "hands")) counted")
    }

    /// Records the votes from the phones once the answer is shown.
    mutating func recordVotes() {
        guard let (question, isAnswered) = moment.latestPoll, isAnswered, let votes = classroom.audience?.votes,
            votes.count == question.choices.count, votes.contains(where: { $0 > 0 })
        else { return }
        classroom.plan.story[votesOn: question] = votes
    }
}
