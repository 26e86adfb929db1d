import Essentials
import HTTP
import NIOCore
import Platform
import RaftEvents
import Script

/// Reads one node's event stream, and reconnects when the connection is lost. Everything here runs on one event loop.
final class NodeReader {
    private let address: NodeAddress
    private let client: HTTPClient
    private let inbox: NewsInbox
    private let source: Int
    private let decoder = JSONDecoder()
    private var channel: (any Channel)?
    /// The number of the current connection attempt. Late results of earlier attempts are ignored.
    private var attempt = 0
    private var isOver = false
    private var lastReceived = NIODeadline.now()
    /// Why this reader closes the connection. It replaces the reason that the connection reports.
    private var verdict: StreamNews?

    /// The delay before a reconnect, and between two checks whether the node is silent.
    static let pause = TimeAmount.milliseconds(500)
    /// How long a node may be silent before its status is requested.
    private static let silence = TimeAmount.milliseconds(1_500)

    init(_ source: Int, at address: NodeAddress, client: HTTPClient, inbox: NewsInbox) {
        (self.source, self.address, self.client, self.inbox) = (source, address, client, inbox)
    }

    /// Connects to the node as soon as the inbox has room for its events.
    func connect() {
        guard !isOver else { return }
        // The thread that takes events from the inbox is behind.
        guard inbox.hasRoom else { return retry() }
        attempt += 1
        verdict = nil
        let (box, number) = (NIOLoopBound(self, eventLoop: client.loop), attempt)
        client.connect(to: address) { [address] in
            EventStreamReader(address) { step in box.value.handle(step, of: number) }
        }.assumeIsolated().whenComplete { result in
            switch result {
            case .success(let channel): self.begin(channel, number)
            case .failure(let error): self.end(number, .lost(HTTPClientError.reason(of: error)))
            }
        }
    }

    /// Closes the connection, and doesn't reconnect.
    func stop() {
        isOver = true
        channel?.close(promise: nil)
    }

    private func begin(_ channel: any Channel, _ number: Int) {
        guard number == attempt, !isOver else { return channel.close(promise: nil) }
        self.channel = channel
        lastReceived = .now()
        watch(number)
    }

    private func handle(_ step: EventStreamReader.Step, of number: Int) {
        guard number == attempt, !isOver else { return }
        lastReceived = .now()
        switch step {
        case .opened: inbox.put(.stream(source, .reached))
        case .received(let records):
            var events: [ProcessNews] = []
            for record in records {
                guard let event = try? decoder.decode(Event.self, from: Data(record.data)) else {
                    return leave(.refused("unknown events: use the same version of raft-tui everywhere"))
                }
                events.append(.stream(source, .event(event.parsingCommand)))
            }
            if !inbox.put(events: events) { leave(.skipped) }
        case .refused(let reason): verdict = .refused(reason)
        case .closed(let reason): end(number, verdict ?? .lost(reason))
        }
    }

    private func leave(_ verdict: StreamNews) {
        self.verdict = verdict
        channel?.close(promise: nil)
    }

    private func end(_ number: Int, _ news: StreamNews) {
        guard number == attempt, !isOver else { return }
        attempt += 1
        channel = nil
        inbox.put(.stream(source, news))
        retry()
    }

    private func retry() {
        client.loop.assumeIsolated().scheduleTask(in: NodeReader.pause) { self.connect() }
    }

    // MARK: - Silence

    /// Checks regularly whether a silent node still answers, because a suspended process keeps its connections open.
    private func watch(_ number: Int) {
        client.loop.assumeIsolated().scheduleTask(in: NodeReader.pause) {
            guard number == self.attempt, !self.isOver else { return }
            guard .now() - self.lastReceived > NodeReader.silence else { return self.watch(number) }
            self.probe(number)
        }
    }

    private func probe(_ number: Int) {
        client.ask(HTTPRequest(target: "/status"), of: address, within: .seconds(1)).assumeIsolated()
            .whenComplete { result in
                guard number == self.attempt, !self.isOver else { return }
                switch result {
                case .success:
                    self.lastReceived = .now()
                    self.watch(number)
                case .failure(let error): self.leave(.lost("\(error)"))
                }
            }
    }
}
