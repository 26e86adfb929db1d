import Canvas
import Moment
import RaftCore
import RaftEvents

// The messages in flight.

extension ClusterPane {
    /// A message in flight, and its cell in the pane.
    struct DrawnMessage {
        let row: Int
        let column: Int
        let flight: ClusterState.InFlight
        let kind: Kind
        /// The number of messages of the same kind that it stands for.
        var count = 1

        /// Messages on the same link with the same sign.
        struct Kind: Hashable {
            let from: NodeID
            let to: NodeID
            let sign: String
        }
    }

    /// Draws the messages in flight between their sender and receiver.
    func drawMessages(_ ring: NodePositions, beside marks: Set<[Int]>, on canvas: inout Canvas) {
        let drawn = placedMessages(ring, beside: marks)
        // The most important come last, so that no other message covers them.
        for message in drawn.reversed() {
            let style = symbols.sign(of: message.flight.sent.message).style
            canvas.write(message.kind.sign, row: message.row, column: message.column, style: style)
        }
        // Add labels only to messages that stand still, because the clock is frozen or the screen shows an earlier
        // moment.
        if clusterState.rate == 0 || moment.isPast { drawLabels(drawn, ring, beside: marks, on: &canvas) }
    }

    /// Returns the messages with their cells, the most important first. A message whose cell is taken gets the nearest
    /// free one on its way. If there are many equal messages, the last one stands for the others.
    func placedMessages(_ ring: NodePositions, beside marks: Set<[Int]>) -> [DrawnMessage] {
        let flights = clusterState.inFlight.all.sorted { one, other in
            let (rank, otherRank) = (symbols.sign(of: one.sent.message).rank, symbols.sign(of: other.sent.message).rank)
            return rank != otherRank ? rank > otherRank : one.sent.number > other.sent.number
        }
        var (taken, drawn) = (marks, [DrawnMessage]())
        var places: [DrawnMessage.Kind: [Int]] = [:]
        for flight in flights {
            guard let share = share(of: flight) else { continue }
            let message = flight.sent.message
            let kind = DrawnMessage.Kind(from: message.from, to: message.to, sign: symbols.sign(of: message).sign)
            let same = places[kind, default: []]
            let free =
                same.count >= Self.equalMessagesMax
                ? nil
                : Self.detours.lazy.map { share + $0 }.filter { 0...1 ~= $0 }
                    .compactMap { ring.point(from: message.from, to: message.to, share: $0) }
                    .first { !taken.contains([1 + $0.row, 1 + $0.column]) }
            if let free {
                taken.insert([1 + free.row, 1 + free.column])
                places[kind, default: []].append(drawn.count)
                drawn.append(DrawnMessage(row: 1 + free.row, column: 1 + free.column, flight: flight, kind: kind))
            } else if let last = same.last {
                drawn[last].count += 1
            }
        }
        return drawn
    }

    /// The number of messages of the same kind that are drawn on a link.
    private static let equalMessagesMax = 2

    /// The distances from a message's own cell at which a free one is looked for, as shares of the way.
    private static let detours: [Double] = (0...24).map { (number: Int) -> Double in
        let distance = 0.04 * Double((number + 1) / 2)
        return number.isMultiple(of: 2) ? -distance : distance
    }

    /// Writes each message's number and key fields beside it if there is room, the most important message first.
    private func drawLabels(
        _ drawn: [DrawnMessage], _ ring: NodePositions, beside marks: Set<[Int]>, on canvas: inout Canvas
    ) {
        var taken = marks.union(drawn.map { [$0.row, $0.column] })
        // Numbers of messages come first, because they stand for messages that have no cell.
        for place in drawn.filter({ $0.count > 1 }) + drawn.filter({ $0.count == 1 }) {
            let message = place.flight.sent.message
            // A small pane has room for the fields, but not for the message's number.
            let texts =
                place.count > 1
                ? ["x\(place.count)"]
                : (ring.isSmall ? [] : ["\(message.label)#\(place.flight.sent.number)"]) + [message.label]
            // The number can stand beside any message of the same kind.
            let places = place.count > 1 ? drawn.filter { $0.kind == place.kind } : [place]
            let starts = texts.lazy.filter { !$0.isEmpty }.flatMap { text in
                places.flatMap { place in
                    [place.column + 1, place.column - text.count].prefix(places.count > 1 ? 2 : 1)
                        .map { (text, place, start: $0) }
                }
            }
            let free = starts.first { text, place, start in
                start > 0 && start + text.count < canvas.size.columns - 1
                    && (start...start + text.count).allSatisfy {
                        $0 == place.column || !taken.contains([place.row, $0])
                    }
            }
            guard let (text, home, start) = free else { continue }
            canvas.write(text, row: home.row, column: start, style: symbols.sign(of: message).style)
            taken.formUnion((start..<start + text.count).map { [home.row, $0] })
        }
    }

    /// Returns how far a message has travelled, from 0 at the sender to 1 at the receiver; 0 on a held link. Returns
    /// `nil` if the arrival time is long past, or if it is unknown and the clock is running.
    private func share(of flight: ClusterState.InFlight) -> Double? {
        let isHeld = clusterState.link(from: flight.sent.message.from, to: flight.sent.message.to).isHeld
        guard !isHeld, let due = flight.sent.due else { return isHeld || clusterState.rate == 0 ? 0 : nil }
        let whole = (due - flight.at).nanoseconds
        guard whole > 0 else { return 0 }
        let share = Double((now - flight.at).nanoseconds) / Double(whole)
        return share <= 1.5 ? share : nil
    }
}

extension RecordedMessage {
    /// The fields that matter most, in a few letters: the term, and the entry or the answer.
    fileprivate var label: String {
        switch kind {
        case .voteRequest: return "t\(term)\(isPreVote == true ? "?" : "")"
        case .voteResponse, .timeoutNow: return "t\(term)"
        case .append:
            guard let first = previous?.index.next, let count = entries?.count, count > 0 else { return "t\(term)" }
            return "t\(term):\(first)" + (count > 1 ? "-\(first.advanced(by: count - 1))" : "")
        case .appendResponse:
            return match.map { "\($0)" } ?? lost.map { "\($0)!" } ?? hint.map { "\($0.index)?" } ?? ""
        case .snapshot: return last.map { "\($0.index)" } ?? ""
        case .snapshotResponse: return received.map { "\($0)" } ?? ""
        case .readIndexRequest: return ""
        case .readIndexResponse: return index.map { "\($0)" } ?? "no"
        case .proposal, .transferRequest: return ""
        case .other: return name ?? ""
        }
    }
}
