import Canvas
import DashboardState
import EffectRunner
import Effort
import Lessons
import RaftCore
import RaftEvents
import ScreenContent
import ScreenSupport
import Script
import Testing

@testable import Dashboard

/// Lessons at their own pace, for a user who never hurries a step.
struct LessonPaceTests {
    private static let names =
        Course.items.filter { $0.task == nil }.map(\.name) + FrequentQuestion.all.map(\.answer.name)

    /// The news on the screen. Heartbeats and timers always move, so they aren't news.
    private static func news(in session: SimulatedSession) -> String {
        let moment = session.model.moment
        let nodes = moment.clusterState.nodes.map { "\($0.standing) \($0.term) \($0.log.last) \($0.commit)" }
        return "\(session.activeLesson?.step ?? 0) \(moment.subtitle ?? "") \(nodes)"
    }

    @Test("no step waits for more than 15 seconds without news", .long, arguments: names)
    func silence(name: String) {
        let session = SimulatedSession(isPaced: true)
        var latest = (news: "", time: session.time)
        var longest = (seconds: 0.0, news: "")
        session.onLook = { session in
            let news = LessonPaceTests.news(in: session)
            let seconds = Double(session.time - latest.time) / 1e9
            if seconds > longest.seconds { longest = (seconds, latest.news) }
            if news != latest.news || session.activeLesson?.isWorking != true { latest = (news, session.time) }
        }
        session.wait(10)
        session.replaceCluster(by: .lesson(name, step: Lesson.firstStep(of: name)))
        while session.awaitStep(), session.activeLesson?.ending == nil, session.model.moment.courseItem == name {
            session.press(.pageDown, andWait: 1)
        }
        #expect(session.failures.isEmpty && session.activeLesson?.isWorking != true)
        #expect(longest.seconds <= 15, "\(longest.news)")
    }

    @Test(
        "the chart of the lesson on availability shows what each answer says", .long, arguments: [1, 2, 3] as [UInt64])
    func availability(seed: UInt64) {
        let session = SimulatedSession(seed: seed, isPaced: true)
        session.wait(10)
        session.replaceCluster(by: .lesson("availability", step: 1))
        var steps: [(outages: Int, answered: Int, wait: Double)] = []
        while session.awaitStep(), let activeLesson = session.activeLesson, activeLesson.ending == nil {
            #expect(session.screen.contains(" 0 lost") && session.screen.contains(" ms wait"), "\(session.screen)")
            let (service, now) = (session.model.run.derived.service, session.model.run.presentNow)
            if case .sentence? = activeLesson.slide {
                let second = service.lastSecond(before: now)
                steps.append((service.outages(since: .zero).count, second.answered, second.wait ?? 0))
            }
            session.press(.pageDown)
        }
        // The start, a dead follower, a dead leader, two slow followers, a third, no majority, and a majority again.
        #expect(steps.prefix(7).map(\.outages) == [0, 0, 1, 1, 1, 1, 2])
        #expect(steps.prefix(7).map { $0.answered >= 38 } == [true, true, true, true, true, false, true])
        #expect(steps.prefix(5).map { $0.wait < 20 } == [true, true, true, true, false])
        #expect((200..<220).contains(steps[4].wait) && steps[5].answered == 0)
    }
}
