/// The lines of a cluster that are worth telling besides its elections, each subject once.
struct OtherLines {
    /// A line with the other members that wrote the same.
    struct Item {
        var line: LogLine
        var alsoBy: [String] = []
        /// Lines with a higher weight are kept if there are too many for the screen.
        let weight: Int
    }

    private(set) var items: [Item] = []

    /// Shorter delays do no harm.
    private static let delayMin = 0.5

    init(_ logs: ClusterLogs) {
        var places: [[EtcdEvent?]: Int] = [:]
        // Members that start together fail to reach each other at first.
        let firstElection = logs.news.first { if case .leader = $0.event { true } else { false } }
        let beginning = logs.news.first?.event.isStart == true ? firstElection?.moment ?? -.infinity : -.infinity
        for line in logs.news {
            let isBeginning = line.moment <= beginning + LogTime.rounding
            guard let weight = OtherLines.weight(of: line), weight > 1 && !line.event.isStart || !isBeginning else {
                continue
            }
            guard let key = OtherLines.key(of: line), let place = places[key] else {
                if let key = OtherLines.key(of: line) { places[key] = items.count }
                items.append(Item(line: line, weight: weight))
                continue
            }
            if let writer = line.writer, writer != items[place].line.writer {
                if !items[place].alsoBy.contains(writer) { items[place].alsoBy.append(writer) }
                continue
            }
            let count = items[place].line.count + line.count
            if line.event.seconds ?? 0 > items[place].line.event.seconds ?? 0 { items[place].line = line }
            items[place].line.count = count
        }
    }

    /// Returns the key by which similar lines are grouped; `nil` for a line that is reported alone.
    private static func key(of line: LogLine) -> [EtcdEvent?]? {
        let writer = line.writer.map { EtcdEvent.reached(peer: $0) }
        switch line.event {
        case .started, .signalled, .closed: return nil
        case .added, .removed, .alarm: return [line.event]
        case .failure(let peer, _, _): return [.failure(peer: peer, .unknown, isProbe: false)]
        case .notice: return [line.event, writer, .alarm(line.quote.words, isRaised: true)]
        case .reached: return [line.event]
        default: return [line.event.subject, writer]
        }
    }

    private static func weight(of line: LogLine) -> Int? {
        switch line.event {
        case .crashed, .expelled, .alarm, .notice(.lastWords), .notice(.certificate): 4
        case .started, .signalled, .closed, .added, .removed, .slowSync, .clockDrift, .quorumLost: 3
        case .notice(.timeouts), .notice(.identity): 1
        case .notice: 2
        case .lateHeartbeat(let seconds): seconds ?? 1 > delayMin ? 2 : nil
        case .slowRequest(let seconds): seconds > delayMin ? 2 : nil
        case .failure, .reached, .ignored: 1
        default: nil
        }
    }

    /// Returns at most `count` statements about lines that aren't in the report yet, and the number of the others.
    func statements(besides told: [LogLine], count: Int) -> (statements: [ReportStatement], rest: Int) {
        let new = items.filter { item in
            !told.contains {
                $0.order == item.line.order
                    || OtherLines.key(of: $0) != nil && OtherLines.key(of: $0) == OtherLines.key(of: item.line)
            }
        }
        let kept = new.sorted { ($0.weight, $0.line.moment) > ($1.weight, $1.line.moment) }.prefix(count)
        let statements = kept.sorted { $0.line.isBefore($1.line) }.map {
            ReportStatement.wrote($0.line, alsoBy: $0.alsoBy)
        }
        let refusals = kept.map(\.line).filter { $0.event == .notice(.certificate) }
        let isExplained = told.contains { if case .failure(_, .certificate, _) = $0.event { true } else { false } }
        let fit = isExplained ? nil : Fit.certificate(refusals, of: nil)
        return (statements + (fit.map { [.fits([$0])] } ?? []), new.count - kept.count)
    }
}
