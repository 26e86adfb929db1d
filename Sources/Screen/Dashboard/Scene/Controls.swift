import RaftCore
import RaftEvents
import Script

// The buttons around a browser's scene. Each keeps its place while the cluster changes.

extension Model {
    /// The buttons while nothing is open: those of a lesson, of a task, or of a cluster that is used freely.
    var watchingButtons: [Button] {
        if let lecture { return lessonButtons(lecture) }
        let node = viewport.selected
        if display.isWriting {
            return [
                Button("x", "\(clusterState[node]?.isRunning == false ? "revive" : "kill") \(node)"),
                Button("t", "elect \(node)"), Button("Space", "wait 1 s"), Button("u", "undo"),
            ]
        }
        let down = clusterState.nodes.filter { $0.standing == .down && !$0.hasLeft }.map { " \($0.id.rawValue)" }
        return [
            Button("=", "write x←\(nextValue)").primary, Button("read x", line: "get x &"),
            Button("X", "kill the leader").enabled(if: clusterState.leader != nil),
            Button("revive", line: "revive" + down.joined()).enabled(if: !down.isEmpty),
            Button("|", "partition").enabled(if: clusterState.nodes.count > 1),
            Button("H", "heal").enabled(if: clusterState.links.values.contains { $0.isCut }),
        ]
    }

    private func lessonButtons(_ lecture: Lecture) -> [Button] {
        let leave = Button("q q", "play freely")
        guard !lecture.isSilent else { return [leave] }
        let back = Button("Page Up", "back").enabled(if: lecture.place.number > 1 && !lecture.isRestoring)
        let isOver = lecture.isAtLatest && lecture.ending?.isTrouble == false
        if isOver, lecture.isAnswer { return [leave, back, Button("F", "more questions").primary] }
        if isOver, plan.part(after: lecture.name) == nil { return [leave, back, Button("s", "all lessons").primary] }
        let effect =
            switch lecture.isAtLatest && past == nil {
            case true where lecture.needsRestoring: "repeat the step"
            case true where isOver: "next lesson"
            case true where lecture.isWorking: present.rate > 0 ? "skip ahead" : "continue"
            case true where isAsking && chosenCommand == nil: "show the answer"
            default: "next"
            }
        return [leave, back, Button("Page Down", effect).primary]
    }

    /// The buttons beside the ruler: the clock's state, its speed, and the steps through the past.
    package var clockButtons: [Button] {
        let hasClock = !display.isWriting
        return [
            Button("Space", present.rate == 0 ? "run" : "freeze").enabled(if: hasClock),
            Button("[", "slower").enabled(if: hasClock), Button("]", "faster").enabled(if: hasClock),
            Button("Left", "earlier"), Button("Right", "later").enabled(if: past != nil || present.rate == 0),
            Button("End", "now").enabled(if: past != nil),
        ]
    }

    /// A button for each view. That of the view on the screen is primary, and does nothing.
    package var viewButtons: [Button] {
        func button(_ name: String, _ effect: String, isShown: Bool, keys: [String]? = nil) -> Button {
            isShown ? Button(name, effect, keys: []).primary : Button(name, effect, keys: keys)
        }
        let lens = viewport.lens
        return [
            button("b", "picture", isShown: lens == nil && !display.showsDetails),
            button("D", "diagram", isShown: lens == .time),
            button("V", "one node", isShown: lens?.hidesCluster == true),
            button("C", "checks", isShown: lens?.isChecks == true),
            button("b", "details", isShown: lens == nil && display.showsDetails, keys: lens == nil ? nil : ["b", "b"]),
        ]
    }

    /// The actions on the selected node. They are commands, because a key that toggles may mean the opposite by the time
    /// that its button is pressed.
    package var nodeButtons: [Button] {
        guard let node = clusterState[viewport.selected] else { return [] }
        func button(_ effect: String, _ command: String) -> Button {
            Button(effect, line: "\(command) \(node.id.rawValue)")
        }
        var buttons = [node.isRunning ? button("kill", "kill") : button("revive", "revive")]
        if node.isRunning { buttons.append(node.isPaused ? button("resume", "resume") : button("pause", "pause")) }
        buttons.append(button("cut all its links", "isolate"))
        let isAwake = node.isRunning && !node.isPaused
        if isAwake, node.role != .leader { buttons.append(button("start an election", "timeout")) }
        if isAwake { buttons.append(Button("@", "write x←\(nextValue) here")) }
        return buttons + [Button("V", "show what it knows"), Button("Enter", "details")]
    }

    /// Returns the actions on the link between two nodes.
    package func buttons(forLinkOf one: NodeID, and other: NodeID) -> [Button] {
        let ways = [(one, other), (other, one)].filter { !clusterState.link(from: $0, to: $1).isCut }
        let both = "\(one.rawValue)-\(other.rawValue)"
        guard ways.count == 2 else {
            return [Button("heal", line: "heal \(both)")]
                + ways.map { _ in Button("cut both ways", line: "cut \(both)") }
        }
        return [Button("cut", line: "cut \(both)")]
            + ways.map { Button("cut only \($0) → \($1)", line: "cut \($0.rawValue)>\($1.rawValue)") }
    }

    /// The advice below the scene while there is no notice.
    package var advice: String {
        switch mode {
        case .prompt(let prompt): return hint(for: prompt).map { $0.text }.joined()
        case .partition: return "Choose a node to move it across the wall."
        case .watching where lecture == nil && lens == nil: break
        default: return question ?? ""
        }
        if past != nil {
            return "This is the past." + (canBranch ? " What you do here replaces all later events." : "")
        }
        return display.isWriting
            ? "What you do becomes a line of your script." : "Choose a node or a link to see what you can do to it."
    }

    /// The lessons in their order, each with whether it was played to its end.
    package var listedLessons: [(part: LecturePlan.Part, isFinished: Bool)] {
        plan.parts.map { ($0, plan.isFinished($0)) }
    }

    /// The index of the chosen lesson; `nil` while the list is closed.
    package var chosenLesson: Int? { if case .lessons(let index) = mode { index } else { nil } }
}
