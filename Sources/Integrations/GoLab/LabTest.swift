import OutsideView
import RaftCore
import RaftEvents

/// One test of a lab, according to the recording of its network. In labs on sharding, a test has several groups of
/// servers, each with its own Raft.
package struct LabTest: Sendable {
    package let name: String
    /// The meaning of the messages, according to the whole recording.
    package let dialect: Dialect
    private let recording: [UInt8]
    private var printed: [TestLine]
    private let servers: LabServers
    /// The servers of each group.
    private let nodes: [[LabName: NodeID]]

    /// The number of groups of servers that call each other.
    package var groups: Int { nodes.count }

    /// Whether servers call each other, but it isn't known which of them.
    package var hasUnknownCallers: Bool { servers.areCalled && nodes.isEmpty }

    /// - Parameters:
    ///   - recording: Lines of the recorder. The last one may be cut off.
    ///   - printed: What the test has printed, with times since 1970.
    ///   - began: When the recording began, in nanoseconds since 1970.
    ///   - failed: When the test had failed at the latest; `nil` if it hasn't failed, and `Int64.max` if the time
    ///     isn't known. Not every failure is printed.
    package init(
        _ recording: [UInt8], printed: [TestLine] = [], began: Int64 = 0, failed: Int64? = nil,
        corrections: DialectCorrections = DialectCorrections()
    ) {
        self.recording = recording
        var test: String?
        var servers = LabServers()
        var learner = LabDialect(corrections)
        LabTest.forEachLine(of: recording) {
            test = test ?? $0.test
            servers.add($0)
            learner.add($0, servers)
        }
        dialect = learner.dialect
        name = test ?? "a test without a name"
        self.servers = servers
        nodes = servers.groups()
        var lines = printed
        if let failed, !printed.contains(where: { PrintedLine($0.text).reportsFailure }) {
            lines.append(TestLine(at: failed, text: "\(PrintedLine.failure)\(name)"))
        }
        self.printed = lines.map { TestLine(at: $0.at == .max ? .max : $0.at - began, text: $0.text) }
    }

    /// Returns the same test with more printed lines before its first message.
    package func starting(with lines: [String]) -> LabTest {
        var test = self
        test.printed = lines.map { TestLine(at: 0, text: $0) } + printed
        return test
    }

    /// Derives the events of a group, and handles each of them. A long test has more of them than fit into memory.
    ///
    /// - Returns: The reasons why a rule can't be checked.
    @discardableResult
    package func forEachEvent(
        of group: Int = 0, _ handle: (Event) throws -> Void
    ) rethrows -> Set<String> {
        try replay(group) { events, _ in try events.forEach(handle) }
    }

    /// Handles the events of each recorded line, with the observer that has derived them.
    private func replay(_ group: Int, _ handle: ([Event], LabObserver) throws -> Void) rethrows -> Set<String> {
        guard group < groups else { return [] }
        var observer = LabObserver(servers, nodes: nodes[group], dialect)
        var lines = printed[...]
        var start: Int64?
        try LabTest.forEachLine(of: recording) { line in
            let time = line.at - (start ?? line.at)
            start = start ?? line.at
            while let next = lines.first, next.at <= time { observer.handle(lines.removeFirst()) }
            observer.handle(line, at: time)
            try handle(observer.takeEvents(), observer)
        }
        // The silence after the last message can be the reason for a failure, so these lines keep their times.
        for line in lines { observer.handle(TestLine(at: line.at == .max ? 0 : line.at, text: line.text)) }
        try handle(observer.takeEvents(), observer)
        return observer.gaps
    }

    /// Describes the end of a group in a test that has failed.
    ///
    /// - Parameter reasons: The test's own words about its failure.
    /// - Returns: Facts that may explain the failure, and lines with each server's last state.
    package func failure(of group: Int = 0, reasons: [String] = []) -> (sentences: [String], servers: [String]) {
        var report = FailureReport(nodes: nodes[group].count, reasons: reasons)
        var beforeShutdown = report
        var shutdown = Shutdown()
        var hasEnded = false
        _ = replay(group) { events, observer in
            // The nodes may run on after the test.
            for event in events where !hasEnded {
                if shutdown.mayBegin(with: event) {
                    beforeShutdown = report
                    beforeShutdown.advance(to: event.at)
                }
                report.handle(event, disconnected: observer.disconnected)
                hasEnded = event.reportsFailure
            }
        }
        if shutdown.isComplete { report = beforeShutdown }
        return (report.sentences, report.table)
    }

    private static func forEachLine(of recording: [UInt8], _ handle: (LabLine) throws -> Void) rethrows {
        for line in recording.split(separator: UInt8(ascii: "\n")) {
            // A test that ends its process can cut the last line off.
            if let line = LabLine(line) { try handle(line) }
        }
    }
}

/// A line that a test has printed.
package struct TestLine: Sendable {
    /// In nanoseconds.
    package var at: Int64
    package var text: String

    package init(at: Int64, text: String) { (self.at, self.text) = (at, text) }
}
