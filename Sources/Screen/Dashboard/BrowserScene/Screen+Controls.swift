import DashboardState
import Drawing
import Lessons
import RaftCore
import RaftEvents
import Script

// The buttons, lists and advice around a browser's scene.

extension Screen {
    /// The buttons that replace the last line of the screen. They keep their places while the cluster changes.
    package var buttons: [Button] {
        if let top = overlays.top { return top.actions(at: moment).compactMap { $0.button(on: .browser, at: moment) } }
        let surface: Surface = moment.activity.isScript ? .lesson : moment.activity.isTask ? .task : .browser
        return surface.buttons(at: moment)
    }

    /// All keys that work over the cluster now, with their help, by group.
    package var allButtons: [(title: String, buttons: [Button])] {
        let scope = KeyScope.at(moment)
        let shared = moment.lens == nil ? Action.inPanes : Action.inViews
        return (Action.globalGroups + [("Here", scope.own + shared)]).map { title, actions in
            let buttons = actions.filter { !$0.help.sentence.isEmpty }.compactMap { action -> Button? in
                guard let key = action.namedKey, scope.action(for: key, at: moment)?.id == action.id else { return nil }
                let node = key.digit.map { clusterState[NodeID($0)] }
                let text = node.map { $0.map { "Select \($0.id)." } } ?? action.help.sentence
                return action.label(.browser, text: text).button(on: .browser, at: moment)
            }
            return (title, buttons)
        }
    }

    /// The line that is being typed, with its purpose; `nil` while letters are keys.
    package var typedLine: (purpose: String, text: String)? {
        overlays.top?.traits.field.map { ($0.purpose, $0.line.line) }
    }

    /// True while something is open that Esc closes.
    package var isAnythingOpen: Bool { overlays.top != nil }

    /// The number of overlays that lie over each other.
    package var openCount: Int { overlays.count }

    /// The advice below the scene while there is no notice.
    package var advice: String {
        if let prompt = overlays.top?.traits.prompt { return prompt.hint(at: moment).map { $0.text }.joined() }
        if moment.plannedSide != nil { return "Choose a node to move it across the wall." }
        guard overlays.top == nil, !moment.activity.isScript, moment.lens == nil else { return footer.question ?? "" }
        if moment.isPast {
            return "This is the past." + (moment.canBranch ? " What you do here replaces all later events." : "")
        }
        return moment.activity.isTask ? "" : "Choose a node, a link or a message to see what you can do to it."
    }

    /// The index of the chosen lesson; `nil` while their list is closed.
    package var chosenLesson: Int? {
        if case .lessons(let index) = overlays.top?.traits.browserForm { index } else { nil }
    }

    /// The open result of a test or of the course, and the index of its chosen suggestion.
    package var listedReport: (report: CourseReport, chosen: Int)? {
        if case .report(let report, let chosen) = overlays.top?.traits.browserForm { (report, chosen) } else { nil }
    }

    /// The questions that match the typed words, and the index of the chosen one; `nil` while the list is closed.
    package var listedQuestions: (questions: [FrequentQuestion], chosen: Int)? {
        if case .questions(let all, let chosen) = overlays.top?.traits.browserForm { (all, chosen) } else { nil }
    }
}
