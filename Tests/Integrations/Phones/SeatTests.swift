import RaftCore
import Testing

@testable import Phones

/// A phone's turns, and the limits on what it sends.
struct SeatTests {
    private let start = ContinuousClock.now

    private func result(_ ticket: Int?, entries: [String] = ["a"], keep: Int = 0) -> TurnResult {
        TurnResult(
            ticket: ticket, changes: .init(hardState: "v", memory: "m", keep: keep, entries: entries, messages: ["out"])
        )
    }

    /// Returns a running seat whose phone has got turn 1, with one input.
    private func seat() throws -> PhoneSeat {
        var seat = PhoneSeat()
        seat.give(to: "phone")
        _ = (seat.start(), seat.write("in"))
        try seat.finish(with: TurnResult(), next: 1, at: start)
        #expect(try seat.turn(1, isDue: false, at: start)?.inputs == ["in"])
        return seat
    }

    @Test("a late result of a reloaded page has no effect, and the new page gets the same inputs")
    func reload() throws {
        var seat = try seat()
        try seat.finish(with: TurnResult(), next: 2, at: start)
        try seat.finish(with: result(1), next: 3, at: start)
        #expect(seat.takeMessages().isEmpty)
        #expect(throws: SeatError.outdated) { try seat.turn(2, isDue: true, at: start) }
        let turn = try seat.turn(3, isDue: false, at: start)
        #expect(turn?.inputs == ["in"] && turn?.state?.entries == [])
    }

    @Test("another phone continues with the log and the memory, and after a crash with the disk alone")
    func takeover() throws {
        var seat = try seat()
        try seat.finish(with: result(1), next: 2, at: start)
        #expect(seat.takeMessages() == ["out"])
        seat.give(to: "other")
        try seat.finish(with: TurnResult(), next: 3, at: start)
        let turn = try seat.turn(3, isDue: false, at: start)
        #expect(turn?.inputs == [] && turn?.state?.entries == ["a"] && turn?.state?.memory == "m")
        seat.stop(wipes: false)
        let hasDisk = seat.start()
        try seat.finish(with: result(3, entries: ["late"]), next: 4, at: start)
        #expect(hasDisk && seat.state.entries == ["a"] && seat.state.memory == nil)
    }

    @Test("a silent phone is away")
    func silence() throws {
        let seat = try seat()
        #expect(seat.isPresent(at: start) && !seat.isPresent(at: start + PhoneSeat.timeout))
    }

    @Test("a state beyond the limits is refused whole")
    func limits() throws {
        let long = [String(repeating: "a", count: 301)]
        for bad in [
            result(1, entries: long), result(1, keep: 1), result(1, entries: .init(repeating: "a", count: 5_001)),
        ] {
            var seat = try seat()
            #expect(throws: SeatError.beyondLimits) { try seat.finish(with: bad, next: 2, at: start) }
            #expect(seat.takeMessages().isEmpty && seat.state.hardState == nil)
        }
    }

    @Test("seats are closed until a cluster opens them, and the first five browsers get one each")
    func seats() throws {
        let seats = PhoneSeats()
        #expect(throws: SeatError.noneFree) { try seats.take(by: "a") }
        let old = seats.open {}
        for browser in ["a", "a", "b", "c", "d", "e"] { try seats.take(by: browser) }
        #expect(throws: SeatError.noneFree) { try seats.take(by: "f") }
        #expect(seats.free(NodeID(2)))
        try seats.take(by: "f")
        let new = seats.open {}
        old.close()
        #expect(seats.holders == ["a", "f", "c", "d", "e"])
        new.close()
        #expect(seats.holders.isEmpty)
    }

    private static let request =
        #"{"src":"n3","dest":"n2","body":{"type":"append_entries","msg_id":1,"term":2,"prev_log_index":0,"#
        + #""prev_log_term":0,"entries":[{"term":1}],"leader_commit":0}}"#

    @Test("a phone speaks as its own node, and only so often")
    func sender() throws {
        var messages = PhoneMessages()
        let lines = (1...500).compactMap { _ in messages.admit(Self.request, from: NodeID(1), at: start) }
        #expect(lines.count == 400 && lines[0].starts(with: #"{"src":"n1","#.utf8))
        #expect(messages.admit(Self.request, from: NodeID(1), at: start + .seconds(2)) != nil)
    }

    @Test(
        "a message that no honest node sends is dropped",
        arguments: [
            (#""term":2"#, #""term":9007199254740992"#), (#""term":2"#, #""term":11"#),
            (#"{"term":1}"#, #"{"term":3}"#),
            (#"index":0"#, #"index":99999"#), (#"index":0"#, #"index":-1"#), ("append_entries", "tick"), ("n2", "n1"),
            (#""msg_id":1"#, #""msg_id":1,"term":99"#), ("}}", ""),
        ])
    func forged(old: String, new: String) {
        var messages = PhoneMessages()
        #expect(messages.admit(Self.request.replacing(old, with: new), from: NodeID(1)) == nil)
    }
}
