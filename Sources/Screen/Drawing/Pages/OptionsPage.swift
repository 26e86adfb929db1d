import Canvas
import ClusterControl
import DashboardState
import RaftEvents
import TextColumns

/// The protocol's options, which can be changed while the cluster runs.
struct OptionsPage: View {
    let moment: Moment

    var lines: [Page.Line] {
        guard let settings = clusterState.settings else { return [] }
        if !clusterState.shows(.settings) { return [Page.Line("the options of such nodes can't be seen", .faint)] }
        let switches: [(name: String, sentence: String, change: (Bool) -> OptionChange)] = [
            ("prevote", "a node asks for pre-votes before it starts an election (thesis §9.6)", { .preVote($0) }),
            ("checkquorum", "a leader steps down when no majority answers (thesis §6.2)", { .checkQuorum($0) }),
            ("noop", "a new leader appends an empty entry of its term (paper §8)", { .noop($0) }),
            ("lease", "a leader answers lease reads at once (thesis §6.4.1)", { .lease($0) }),
            ("stay-candidate", "a refused candidate stays one (paper, Figure 4)", { .stayCandidate($0) }),
            ("back-by-one", "nextIndex goes back by one (Figure 2)", { .backByOne($0) }),
        ]
        let timeout = settings.electionTimeout.map(DurationText.text(of:)).joined(separator: "..")
        return switches.map { item in
            let isOn = settings.options.contains(item.name)
            return line(item.name, isOn ? "on" : "off", item.sentence, .perform(.option(item.change(!isOn))), isOn)
        } + [
            line("election-timeout", timeout, "how long a node waits for a leader", .type("option election-timeout ")),
            line(
                "heartbeat", DurationText.text(of: settings.heartbeat), "how often a leader sends heartbeats",
                .type("option heartbeat ")),
            line(
                "snapshot-every", settings.snapshotEvery.map(String.init) ?? "off",
                "after how many entries a node takes a snapshot", .type("option snapshot-every ")),
            line(
                "snapshot-trailing", settings.snapshotTrailing.map(String.init) ?? "?",
                "how many of these entries stay in the log", .type("option snapshot-trailing ")),
        ] + (latency.map { [line("latency", $0, "how long a message takes", .type("latency "))] } ?? [])
    }

    /// The range of all links' latencies; `nil` if no link has reported one.
    private var latency: String? {
        let ends = clusterState.links.values.flatMap { [$0.latencyMin, $0.latencyMax] }
        guard let least = ends.min(), let most = ends.max() else { return nil }
        return (least == most ? [least] : [least, most]).map(DurationText.text(of:)).joined(separator: "..")
    }

    private func line(
        _ name: String, _ value: String, _ sentence: String, _ link: Page.Link, _ isOn: Bool = true
    ) -> Page.Line {
        var line = Page.Line(
            [
                (name.padded(to: 19, gap: 1), .plain.bold),
                (value.padded(to: 14, gap: 1), isOn ? .plain.bold : .faint),
                (sentence, .plain),
            ], link: moment.run.limits[.options] == nil ? link : nil)
        line.detail = "\(name): \(sentence)."
        return line
    }
}
