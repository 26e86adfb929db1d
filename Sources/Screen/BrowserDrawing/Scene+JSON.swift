import Canvas
import Dashboard
import Drawing
import RaftCore
import ScreenContent

extension Scene {
    /// The scene as JSON, in parts that `scene.js` paints. A part that the scene lacks is `null`.
    ///
    /// Most parts change rarely, so a sender leaves out those that the browser already has.
    package var parts: [(name: String, json: JSON)] {
        var picture: Picture?
        var logs: JSON?
        var lens: JSON?
        var versions: [JSON] = []
        switch content {
        case .picture(let shown):
            picture = shown
            versions = (headline?.versions ?? []).map { version in
                JSON(fields: [
                    "text": JSON(version.text), "remark": JSON(version.remark), "hasCalls": JSON(version.hasCalls),
                ])
            }
            logs = JSON(shown.logs, shown.cards, held: shown.heldLogs)
        case .time(let diagram): lens = JSON(fields: ["diagram": JSON(diagram)])
        case .viewpoint(let view):
            lens = JSON(fields: ["viewpoint": JSON(view)])
            logs = JSON(view.logs, [view.card])
            versions = [JSON(fields: ["text": JSON(view.sentence)])]
        case .checks(let checks, let age, let shown):
            lens = JSON(fields: ["checks": JSON(checks, age: age)])
            logs = JSON(shown.logs, shown.cards)
        case .futures(let futures): lens = JSON(fields: ["futures": JSON(futures)])
        case .lacking(let reason): lens = JSON(fields: ["lack": JSON(reason)])
        }
        let top = JSON(fields: [
            "versions": JSON(list: versions), "isAlarming": JSON(headline?.isAlarming ?? false),
            "alarms": JSON(strings: alarms), "notes": JSON(strings: notes),
        ])
        let parts: [(String, JSON?)] = [
            ("step", step.map { JSON($0) }), ("headline", top), ("lens", lens),
            ("network", picture.map { JSON(networkOf: $0, selected: selected) }),
            ("motion", picture.map { JSON(motionIn: $0, rate: rate) }), ("logs", logs),
            ("calls", picture.map { JSON(waiting: $0.headline.waitingCalls, note: note, isAlarming: isNoteAlarming) }),
            ("history", history.map { JSON($0) }),
        ]
        return parts.map { ($0, $1 ?? .null) }
    }
}

extension JSON {
    fileprivate init(_ step: LessonStep) {
        let choices = step.choices.map {
            JSON(fields: ["text": JSON($0.text), "isRight": JSON($0.isRight), "isGuess": JSON($0.isGuess)])
        }
        self.init(fields: [
            "name": JSON(step.name), "title": JSON(step.title), "number": JSON(step.number), "count": JSON(step.count),
            "text": JSON(step.text), "choices": JSON(list: choices), "takesGuess": JSON(step.takesGuess),
            "remark": JSON(step.remark), "isTrouble": JSON(step.isTrouble), "hasGivenLogs": JSON(step.hasGivenLogs),
            "unexplained": step.unexplained.map { JSON(strings: $0) },
        ])
    }

    /// A node's name: `n1`.
    package init(_ node: NodeID) { self.init("\(node)") }

    /// The name of a term's colour, which is a class in `scene.css`.
    package init(inkOf term: Term) {
        let name =
            switch Ink(term) {
            case .orange: "orange"
            case .sky: "sky"
            case .green: "green"
            case .yellow: "yellow"
            case .purple: "purple"
            case .teal: "teal"
            case .pink: "pink"
            case .lime: "lime"
            case .plain, .red, .grey, .shade: "plain"
            }
        self.init(name)
    }
}
