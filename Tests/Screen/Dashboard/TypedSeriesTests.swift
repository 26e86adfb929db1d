import Effort
import RaftEvents
import Testing

@testable import Dashboard

/// The pace of clients' commands that are typed one after another.
@Suite(.long)
struct TypedSeriesTests {
    private func secondsToAnswer(_ keys: String, in film: inout Film) -> Double {
        film.type(keys)
        return film.wait(atMost: 0.1) { _ in false } + film.wait { $0.model.present.openCalls.isEmpty }
    }

    @Test("the third and later calls are answered within 1.5 s, and = stays slow", arguments: [0.5, 4, 15])
    func series(pause: Double) {
        var film = Film()
        for line in [":set a 1\n", ":set b 2\n"] {
            film.type("", andWait: pause)
            #expect(secondsToAnswer(line, in: &film) > 2)
        }
        for line in [":set c 3\n", ":get a\n", ":set d 4\n"] {
            film.type("", andWait: pause)
            #expect(secondsToAnswer(line, in: &film) < 1.5)
        }
        for _ in 1...3 {
            film.type("", andWait: pause)
            #expect(secondsToAnswer("=", in: &film) > 2)
        }
    }

    @Test("a fault or a long pause brings the slow motion back", arguments: [("X", 30.0), ("", 70)])
    func end(keys: String, pause: Double) {
        var film = Film()
        for _ in 1...3 { film.type(":set a 1\n", andWait: 6) }
        film.type(keys, andWait: pause)
        #expect(secondsToAnswer(":set a 2\n", in: &film) > 2)
    }
}
