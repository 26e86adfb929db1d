import Basics
import RaftCore

/// The history in the words and colours of the screen.
package struct ShownHistory: Sendable {
    /// The lines up to the moment on the screen, the oldest first.
    package let lines: [History.Line]
    /// The lines after that moment.
    package let laterLines: [History.Line]
    package var allLines: [History.Line] { lines + laterLines }
    private let names: NodeNames
    private let staleReads: [UInt64]

    package enum Tone: Hashable, Sendable {
        case plain
        /// A step towards an outcome.
        case step
        case term(Term)
        case fault
        case repair
    }

    package init(_ lines: [History.Line], later: [History.Line], names: NodeNames, staleReads: [UInt64]) {
        self.lines = lines
        laterLines = later
        self.names = names
        self.staleReads = staleReads
    }

    package func text(of line: History.Line) -> String { wordings(of: line) { [$0.text] }[0] }

    /// Returns the line in several lengths, the longest first.
    package func wordings(of line: History.Line) -> [String] { wordings(of: line) { $0.wordings } }

    /// Adds the nodes' names, a stale read and a run's period to the given texts of a line's news.
    private func wordings(of line: History.Line, from plainTexts: (News) -> [String]) -> [String] {
        var news = line.news
        let count = staleCount(in: news)
        // The open write isn't the one that makes the read stale.
        if count > 0, case .answered(var answer) = news {
            answer.overlapped = nil
            news = .answered(answer)
        }
        var texts = plainTexts(news).map { names.put(into: $0, keeping: names.isEmpty ? [] : news.quotes) }
        if count > 0 { texts = ShownHistory.markingStale(texts, of: news, count: count) }
        let (first, last) = (line.period.lowerBound.historyTime, line.period.upperBound.historyTime)
        guard line.isSpread, first != last else { return texts }
        return ["\(texts[0].dropLast()) (\(first) to \(last))."] + texts
    }

    private static func markingStale(_ texts: [String], of news: News, count: Int) -> [String] {
        guard case .calls = news else {
            return [texts[0] + " Stale read: it missed a finished write."] + texts.map { $0 + " Stale read." }
        }
        return texts.map { $0.dropLast() + count.word(", with a stale read.", ", with stale reads.") }
    }

    package func tone(of line: History.Line) -> Tone {
        switch line.news {
        case .fault(let fault) where fault.isSetting: .plain
        case .fault(let fault): fault.isRepair ? .repair : .fault
        case .skipped, .outage: .fault
        case .won(_, let term, _), .elections(_, _, _, let term): .term(term)
        case let news where staleCount(in: news) > 0: .fault
        case let news: news.topicOfStep == nil ? .plain : .step
        }
    }

    /// The audit finds a stale read after its answer, so the line itself doesn't know.
    private func staleCount(in news: News) -> Int {
        switch news {
        case .answered(let answer): staleReads.count { $0 == answer.call }
        case .calls(let tally): staleReads.count(where: tally.numbers.contains)
        default: 0
        }
    }
}

extension History.Line {
    package var time: String { at.historyTime }

    /// True if the line's time alone would misplace some of its news.
    fileprivate var isSpread: Bool {
        guard case .caughtUp = news else { return news.isRun }
        return period.upperBound - period.lowerBound > NewsFinder.mergedTimeMax
    }
}

extension Instant {
    /// `9.41`, and from a minute on `1:09.41`.
    package var historyTime: String {
        func twoDigits(_ number: Int64) -> String { number < 10 ? "0\(number)" : "\(number)" }
        let hundredths = max(0, nanoseconds) / 10_000_000
        let (minutes, seconds) = (hundredths / 100).quotientAndRemainder(dividingBy: 60)
        return (minutes == 0 ? "\(seconds)" : "\(minutes):\(twoDigits(seconds))") + "." + twoDigits(hundredths % 100)
    }
}
