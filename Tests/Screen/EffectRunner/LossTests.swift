import Canvas
import DashboardState
import EffectRunner
import Effort
import KeyValue
import RaftEvents
import Testing

@testable import Dashboard

/// The ways to a lesson or a reset, while the cluster can't be set aside.
struct LossTests {
    private let session = SimulatedSession()

    private var hasKey: Bool { session.present.leader?.store[Bytes("mine".utf8)] != nil }

    init() { session.model.setup.isTraced = true }

    @Test(
        "each way asks first, and only y goes on", .long,
        arguments: [":lesson commit\n", ":faq 4\n", "s\n", "F\n", ":reset\n", ">reset\n"])
    func asks(keys: String) {
        session.command("set mine 42")
        session.type(keys + "\n", every: 0.4)
        #expect(session.screen.contains("deletes your cluster's data for good"))
        session.press(.escape, andWait: 1)
        if session.line != nil { session.press(.escape, andWait: 1) }
        #expect(hasKey)
        session.type(keys + "y", every: 0.4)
        #expect(!hasKey)
    }

    @Test("nothing is asked without data, or after a key's own warning")
    func doesNotAsk() {
        session.command("reset", "set mine 42")
        session.wait { hasKey }
        session.type("rr", every: 0.5)
        #expect(!hasKey && !session.screen.contains("for good"))
    }
}
