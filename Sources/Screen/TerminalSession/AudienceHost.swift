import AudienceServer
import BrowserDrawing
import Canvas
import ClusterControl
import CommandLineIO
import Dashboard
import DashboardState
import Drawing
import Essentials
import HTTP
import KeyValue
import Phones
import Platform
import RaftCore
import RaftEvents
import Script

/// The audience's web page, served while the dashboard runs. It shows the lecturer's screen, and collects votes and
/// client calls.
@MainActor
final class AudienceHost {
    private let audience: Audience
    private let code: AudienceCode
    private let pipe: WakingPipe
    /// The port of the page, or why there is none.
    private let results = Inbox<Result<Int, Failure>>()
    private var serving: Task<Void, Never>?
    /// The port of the page; `nil` until it is open.
    private(set) var port: Int?
    /// The ports to try, in this order.
    private let ports: [Int]
    /// This machine's addresses, and the time at which they were read.
    private var network = (hosts: HTTPServers.addresses, readAt: ContinuousClock.now)
    private let opened = ContinuousClock.now
    private var status = AudienceStatus()
    private var shownStatus: AudienceStatus?
    /// The audience's open calls: the web page's number of each call, by the cluster's number of it.
    private var calls: [UInt64: Int] = [:]
    private var question = ""

    private static let usualPorts = 8_080...8_089
    /// If no browser has opened the page after this time, the audience's devices probably can't reach this machine.
    private static let warningDelay = Duration.seconds(20)
    /// The time between two checks whether this machine has joined another network, in nanoseconds.
    private static let networkPause: Int64 = 2_000_000_000
    private static let voteTime = Duration.seconds(20)

    /// - Parameter port: The port that the room's phones know from an earlier run.
    init(code: AudienceCode, port: Int?, seats: PhoneSeats) {
        ports = Self.usualPorts.filter { $0 == port } + Self.usualPorts.filter { $0 != port }
        self.code = code
        let pipe = WakingPipe()
        self.pipe = pipe
        let page = PageFile.local.flatMap { try? Files.bytes($0.path) }
        audience = Audience(ownCluster: page.flatMap(OwnCluster.init), seats: seats) { pipe.wake() }
        serve()
    }

    /// Opens the page's port, after closing the present one.
    private func serve() {
        let (audience, code, results, former) = (audience, code, results, serving)
        former?.cancel()
        port = nil
        serving = Task.detached { [ports] in
            await former?.value
            for port in ports where !Task.isCancelled {
                do {
                    let options = ServiceOptions(besideDashboard: port, isShared: true)
                    let service = AudienceService(audience, code: code, options: options)
                    try await service.run { _ in results.put(.success(port)) }
                    return
                } catch {
                    if port == ports.last { results.put(.failure(Failure("\(error)"))) }
                }
            }
        }
    }

    /// Descriptors that become readable when there are votes, calls or results.
    var descriptors: [Int32] { [pipe.descriptor, results.descriptor] }

    /// Nanoseconds until the page's state may change without an event.
    var delay: Int64 { status.endsIn != nil ? 500_000_000 : AudienceHost.networkPause }

    func close() {
        serving?.cancel()
        serving = nil
    }

    // MARK: - The lecturer's side

    /// Carries out the lecturer's command.
    func carryOut(_ order: AudienceOrder) {
        audience.update { room in
            switch order {
            case .open, .close, .presenter: break
            case .play(let isAllowed): status.canPlay = isAllowed
            case .free(let isFree): room.play.isFree = isFree
            case .vote:
                if room.poll?.isOpen == true { room.close(at: .now + AudienceHost.voteTime) } else { room.voteAgain() }
            }
        }
    }

    /// Gives the lecturer's view to the phone with this code; `nil` to none. Returns a sentence about it.
    func confirmPresenter(_ code: String?) throws -> String {
        guard audience.confirmLectern(code) else {
            throw Failure("no phone shows this code: open the page on yours, and tap \"I am the lecturer\" at its end")
        }
        return code == nil ? "no phone has your notes now" : "your phone has your notes, and Page Down"
    }

    /// Removes and returns the keys that were pressed on the lecturer's phone.
    func takeKeys() -> [Key] { audience.takePresses().map { $0 ? .pageDown : .pageUp } }

    /// Updates the question on the page, and the nodes that the audience may use.
    func follow(_ moment: Moment) {
        audience.followSeats()
        let poll = moment.latestPoll
        let nodes =
            !moment.activity.isScript && status.canPlay ? moment.run.present.nodes.map { Int($0.id.rawValue) } : []
        let now = "\(poll?.question.sentence ?? "") \(poll?.isAnswered ?? false) \(nodes) \(moment.isOwnClusterOffered)"
        guard now != question else { return }
        question = now
        audience.update { room in
            room.ask(poll?.question.sentence, choices: poll?.question.choices ?? [])
            // The command that the audience has chosen is no right answer.
            if let poll, poll.isAnswered { room.reveal(poll.question.commands.isEmpty ? poll.question.answer : nil) }
            (room.play.nodes, room.play.isAllowed) = (nodes, !nodes.isEmpty)
            room.play.ownCluster = moment.isOwnClusterOffered ? audience.ownCluster?.offer : nil
        }
        if case .election(let isSplit)? = poll?.question.kind { audience.beginElection(isSplit: isSplit) }
    }

    /// Shows the lecturer's screen on the page.
    func show(_ canvas: Canvas, of screen: Screen) {
        guard audience.hasReaders else { return }
        let scene = screen.audienceScene
        audience.show(
            screen: canvas, stage: { Dictionary(uniqueKeysWithValues: scene.parts.map { ($0.name, $0.json.text) }) },
            caption: screen.activeLesson?.slide?.text ?? "")
        let own = PresenterView(screen.moment)
        var view = LecturerPhoneView()
        (view.heading, view.sentence, view.next) = (own.heading, own.sentence, own.next)
        (view.notes, view.choices) = (own.notes, own.choices)
        audience.show(view)
    }

    /// Returns the page's state if it has changed since the last call.
    func takeStatus() -> AudienceStatus? {
        pipe.acknowledge()
        for result in results.take() {
            switch result {
            case .success(let port): self.port = port
            case .failure(let error): status.error = "\(error)"
            }
        }
        followNetwork()
        var (room, present) = audience.room
        if let end = room.poll?.end, end <= .now {
            audience.update { $0.close() }
            room = audience.room.room
        }
        (status.present, status.votes) = (present, room.poll?.counts ?? [])
        (status.votesBefore, status.isVoting) = (room.poll?.before, room.poll?.isOpen ?? false)
        status.endsIn = room.poll?.end.map { max(0, Int(ContinuousClock.now.duration(to: $0) / .seconds(1)) + 1) }
        (status.isFree, status.lacksOwnCluster) = (room.play.isFree, audience.ownCluster == nil)
        status.electorate = room.poll?.electorate ?? 0
        let own = network.hosts + ["[::1]"]
        status.wasReached =
            status.wasReached
            || audience.addresses.contains { !$0.hasPrefix("127.") && !own.contains($0) && !own.contains("[\($0)]") }
        status.isLonely = !status.wasReached && ContinuousClock.now - opened > AudienceHost.warningDelay
        guard status != shownStatus else { return nil }
        shownStatus = status
        return status
    }

    /// Updates the page's address and its QR code.
    private func followNetwork() {
        if .now - network.readAt >= .nanoseconds(AudienceHost.networkPause) {
            let hadOnlyIPv6 = network.hosts.areIPv6
            network = (HTTPServers.addresses, .now)
            if network.hosts.areIPv6 != hadOnlyIPv6 { serve() }
        }
        if let port { status.move(to: network.hosts, port: port, path: code.text) }
    }

    // MARK: - The audience's calls

    /// Runs the audience's client calls on the cluster.
    func perform(on cluster: (any Cluster)?, given clusterState: ClusterState) {
        for call in audience.takeCalls() {
            guard let cluster, clusterState.rate > 0 else {
                audience.answer(call.id, "The cluster's clock stands still. Try again later.")
                continue
            }
            do throws(CommandError) {
                let number = try cluster.perform(.client(call.command), given: clusterState)
                if let number { calls[number] = call.id }
            } catch {
                audience.answer(call.id, error.description)
            }
        }
    }

    /// Forwards the cluster's responses to the audience.
    func handle(_ events: [Event]) {
        guard !calls.isEmpty else { return }
        for event in events {
            switch event.kind {
            case .returned(let answer):
                if let call = calls.removeValue(forKey: answer.call) { audience.answer(call, "\(answer.result)") }
            case .began: endCalls()
            default: break
            }
        }
    }

    /// Ends the open calls, because another cluster has its own numbers for calls.
    func endCalls() {
        for call in calls.values { audience.answer(call, "no answer: the cluster was replaced") }
        calls = [:]
    }
}

extension AudienceStatus {
    /// Sets the page's addresses for a machine with these hosts, the likeliest first.
    mutating func move(to hosts: [String], port: Int, path: String, drawing: (String) -> [String] = QRCode.rows) {
        let (addresses, before) = (hosts.map { "http://\($0):\(port)/\(path)" }, address)
        address = addresses.first ?? "http://127.0.0.1:\(port)/\(path)"
        (otherAddresses, isOffline) = (Array(addresses.dropFirst()), hosts.isEmpty)
        if address != before { code = isOffline ? [] : drawing(address) }
    }
}

extension AudienceCall {
    /// The call as a command.
    fileprivate var command: ClientCommand {
        let key = Array(key.utf8)
        let request: Request = value.map { .write(.set(key: key, value: Array($0.utf8))) } ?? .get(key: key, .readindex)
        let via = node.flatMap { NodeID(rawValue: UInt8(clamping: $0)) }.map { NodeReference.node($0) }
        return ClientCommand(request, client: client, via: via, isBackground: true)
    }
}

/// QR codes from the program `qrencode`, if it is installed.
enum QRCode {
    /// The rows of the code for `text`, with a `#` for each dark square; empty if `qrencode` isn't installed.
    static func rows(of text: String) -> [String] {
        var output: [UInt8] = []
        let environment = ProcessInfo.processInfo.environment
        _ = try? ChildProcess.run("qrencode", ["-t", "ASCII", "-m", "2", text], environment: environment) { bytes in
            output += bytes
            return true
        }
        // Each square is two characters wide.
        return output.split(separator: UInt8(ascii: "\n")).map { line in
            String(decoding: line.enumerated().filter { $0.offset % 2 == 0 }.map(\.element), as: UTF8.self)
        }
    }
}

/// The file with the dashboard for browsers.
package enum PageFile {
    package static let name: String = "raft-tui.html"

    /// The page in the current directory, or the installed one.
    package static var local: URL? {
        let program = URL(filePath: System.programPath ?? "/").deletingLastPathComponent()
        let places = [
            URL(filePath: name), program.deletingLastPathComponent().appending(path: "share/raft-tui/\(name)"),
        ]
        return places.first { FileManager.default.fileExists(atPath: $0.path) }
    }
}
