import Lessons
import Script
import Testing

@testable import EtcdCluster

/// Scripts that can and can't be played on etcd.
struct EtcdLessonTests {
    @Test("a lesson for etcd uses only commands that etcd supports", arguments: Lesson.onEtcd)
    func possible(lesson: Lesson) throws {
        #expect(try lesson.script().refusal(by: EtcdCluster.refusal) == nil)
    }

    @Test(
        "a script that etcd can't play is rejected with the line",
        arguments: [
            ("cluster 3\nhold-timer 1\nwait leader\nhold-timer 2", "line 4: "), ("wait leader\nalign 1 2", "line 2: "),
            ("hold-timer 1 2\nwait leader\nfree-timer 1", "line 3: "), ("option prevote off", "line 1: "),
            ("boot 1 term=1 log=1", "line 1: "),
        ])
    func impossible(text: String, line: String) throws {
        let refusal = try #require(Script(parsing: text, nodes: 3).refusal(by: EtcdCluster.refusal))
        #expect(refusal.hasPrefix(line))
    }

    @Test("timers can be held only from the start on, until all are freed")
    func timers() throws {
        let script = try Script(parsing: "cluster 3\nhold-timer 1 2\nwait leader\nfree-timer", nodes: nil)
        #expect(script.refusal(by: EtcdCluster.refusal) == nil)
        let timing = try EtcdTiming(pace: 0.1)
        #expect(timing.withoutElections.election == 50_000 && timing.withoutElections.heartbeat == timing.heartbeat)
    }
}
