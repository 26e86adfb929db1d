import RaftCore
import RaftEvents

/// The events that are still kept, by their timeline indices.
package struct EventWindow {
    package let indices: Range<Int>
    private let event: (Int) -> Event

    package init(_ indices: Range<Int>, event: @escaping (Int) -> Event) {
        self.indices = indices
        self.event = event
    }

    subscript(index: Int) -> Event { event(index) }

    /// Returns the message that arrives at `index`; `nil` if its sending is no longer kept.
    func message(arrivingAt index: Int) -> MessageSent? {
        guard indices.contains(index), case .delivered(let delivered) = self[index].kind else { return nil }
        for earlier in (indices.lowerBound..<index).reversed() {
            if case .sent(let sent) = self[earlier].kind, sent.number == delivered.number { return sent }
        }
        return nil
    }
}
