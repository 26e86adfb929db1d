import BrowserDrawing
import Canvas
import ClusterControl
import Dashboard
import DashboardState
import Drawing
import EffectRunner
import Homework
import PageLinks
import Platform
import RaftCore
import RaftEvents
import RaftSimulator
import Script
import ScriptPlayer
import TextColumns

/// Answers the browser's requests. A request is a line with a name and numbers, and then any text.
struct Requests {
    private(set) var session: PageSession?

    /// The user's own play for the session that is opened next.
    private var play: String?

    private enum Name: String {
        /// Requests that need no session: check a link, open it, and play a script without a screen.
        case inspect, open, run
        /// The surroundings.
        case size, theme, date
        /// The user's own play as a script, and its return after a reload.
        case ownPlay, resume
        /// The user's input.
        case key, typed, action, line, paste, tap, wheel, close
        /// Clicks in the scene.
        case node, command, choice, lesson, moment, event, entry, logs
        /// Output.
        case frame, isRushing, spoken, keys, actions, wallActions, message, script, link
        /// A task: an edit of its script, the scripts that the browser has kept, and three questions.
        case work, kept, archive, menus, check, workLink
    }

    /// Returns the answer as JSON: `null` if there is none, or an object with `error`.
    mutating func answer(_ request: [UInt8]) -> String {
        let head = request.prefix { $0 != UInt8(ascii: "\n") }
        let words = head.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
        guard let name = Name(rawValue: words[0]) else { preconditionFailure("the page has sent an unknown request") }
        let text = String(decoding: request.dropFirst(head.count + 1), as: UTF8.self)
        do { return try answer(name, words.compactMap { Int($0) }, text)?.text ?? "null" } catch {
            return JSON(fields: ["error": JSON(error.description)]).text
        }
    }

    private mutating func answer(_ name: Name, _ numbers: [Int], _ text: String) throws(CommandError) -> JSON? {
        var size: Size { Size(rows: numbers[0], columns: numbers[1]) }
        var nodes: [NodeID] { numbers.compactMap { NodeID(rawValue: UInt8(clamping: $0)) } }
        switch name {
        case .inspect: return try Requests.contents(of: PageLink(parsing: text))
        case .open:
            // The link, and then the lines of the student's progress.
            let lines = text.split(omittingEmptySubsequences: false) { $0 == "\n" }.map { String($0) }
            session = try PageSession(
                PageLink(parsing: lines[0]), size: size, progress: Set(lines.dropFirst()), play: play)
            play = nil
        case .run: return JSON(strings: try Requests.run(text, seed: UInt64(numbers[0])))
        case .size:
            session?.update(.resized(size))
            session?.frames.forget()
        case .theme:
            session?.model.setup.display.chosenTheme = Theme(rawValue: text) ?? .dark
            session?.frames.forget()
        case .date: session?.date = text
        case .key where isLinkKey(text), .typed where isLinkKey(text): session?.frames.requestLink()
        case .ownPlay: return session?.ownPlay.map { JSON($0) }
        case .resume: play = text
        case .close: for _ in 0..<(session?.model.screen.openCount ?? 0) { session?.update(.action(.close)) }
        case .message:
            guard let moment = session?.model.moment, let number = UInt64(text),
                let (title, lines, message) = MessagePages(moment: moment).excerpt(of: number)
            else { return nil }
            let buttons = JSON(buttons: moment.buttons(forMessage: number, from: message.from, to: message.to))
            return JSON(fields: ["title": JSON(title), "lines": JSON(strings: lines), "buttons": buttons])
        case .action:
            let name = text.prefix { $0 != " " }
            guard let id = ActionID(rawValue: String(name)) else { break }
            session?.update(.action(id, argument: String(text.dropFirst(name.count + 1))))
        case .key: if let key = Key(named: text) { press([key]) }
        case .typed: if let key = Key(named: text) { session?.update(.typed(key, at: RealTime.now)) }
        // A phone's keyboard edits the line by itself, so the page sends all of it.
        case .line:
            if session?.model.screen.typedLine != nil { press([.end, .control("u")] + text.map { .character($0) }) }
        case .paste: press([text.utf8.count > 1 << 20 ? .pasteTooLong : .paste(text)])
        case .tap, .wheel:
            let action: Mouse.Action = name == .tap ? .press : numbers[2] < 0 ? .wheelUp : .wheelDown
            if session?.model.setup.display.mouse == .on {
                press([.mouse(Mouse(action, row: numbers[0], column: numbers[1]))])
            }
        case .node: if let node = nodes.first { point(at: .node(node)) }
        case .command: session?.order(text)
        case .entry: point(at: .entry(nodes[0], offset: numbers[1]))
        case .logs: point(at: .logs(text))
        case .choice: point(at: .choice(numbers[0]))
        case .lesson: point(at: .lesson(text))
        case .moment: point(at: .moment(numbers[0]))
        case .event: point(at: .event(numbers[0]))
        case .actions where nodes.count == 2:
            return session.map { JSON(buttons: $0.model.moment.buttons(forLinkOf: nodes[0], and: nodes[1])) }
        case .actions, .wallActions:
            let menu: Surface = name == .actions ? .nodeMenu : .wallMenu
            return session.map { JSON(buttons: menu.buttons(at: $0.model.moment)) }
        case .isRushing: return session.map { JSON($0.isRushing) }
        case .frame:
            session?.animate()
            return session.flatMap { $0.frames.next(of: $0.model.screen, at: $0.link, on: $0.taskDriver) }
        case .spoken: return session.map { JSON(strings: $0.frames.spokenLines(of: $0.model.screen)) }
        case .keys:
            let groups = session?.model.screen.allButtons ?? []
            return JSON(list: groups.map { JSON(list: [JSON($0.title), JSON(buttons: $0.buttons)]) })
        case .script: return session.map { JSON($0.script(named: text)) }
        case .work: session?.execute(.task(.edit(text)))
        case .kept: session?.continueTask(with: text, isFromOtherWindow: numbers.first == 1)
        case .archive: session?.archive = text.isEmpty ? nil : text
        case .menus:
            guard let taskDriver = session?.taskDriver else { return nil }
            let menus = taskDriver.assignment.menus(for: taskDriver.attempt.state)
            return JSON(list: menus.map(JSON.init(menu:)))
        case .check:
            guard let taskDriver = session?.taskDriver else { return nil }
            let assessment = try Assessment(of: taskDriver.draft.script(), by: taskDriver.assignment.task)
            return JSON(fields: ["isPassed": JSON(assessment.isPassed), "lines": JSON(strings: assessment.lines)])
        case .workLink:
            guard let link = session?.link, let work = session?.taskDriver?.draft.text else { return nil }
            return JSON(try PageLink(link.content, link.variant, work: work).description)
        case .link:
            let link = try PageLink(.script(text), seed: session?.link?.seed)
            _ = try link.script()
            return JSON(link.description)
        }
        return nil
    }

    private func isLinkKey(_ name: String) -> Bool { name == "L" && session?.model.screen.typedLine == nil }

    private func point(at input: SceneInput) { session?.update(.pointed(input)) }

    private func press(_ keys: [Key]) { for key in keys { session?.update(.key(key)) } }

    /// Returns the text of a link's own script, or its task. Nothing is played.
    private static func contents(of link: PageLink) throws(CommandError) -> JSON {
        let script = try link.script()
        var (own, name): (String?, String?) = (nil, script?.isOnlyTask == true ? "task" : nil)
        if case .task(let builtIn) = link.content { name = builtIn }
        if case .script(let text) = link.content { own = text }
        guard let script, let name else { return JSON(fields: ["script": own.map { JSON($0) }]) }
        let assignment = Assignment(script, named: name)
        let task = JSON(fields: [
            "name": JSON(name), "title": JSON(script.title ?? "A task"), "text": JSON(strings: script.instructions),
            "isExercise": JSON(assignment.isExercise),
            "comment": link.variant.map { JSON(Draft.variantMark + $0.word + "\n") },
            "start": JSON(assignment.firstText),
            "work": link.work.map { JSON($0) }, "link": JSON(try PageLink(link.content, link.variant).description),
        ])
        return JSON(fields: ["task": task, "isForeign": JSON(own != nil)])
    }

    /// Plays a script as `raft-tui run --simulated` does. Returns the lines that it prints.
    private static func run(_ text: String, seed: UInt64) throws(CommandError) -> [String] {
        guard let script = try PageLink(.script(text)).script() else { return [] }
        var options = SimulatedCluster.Options(seed: seed)
        options.nodes = script.nodes ?? options.nodes
        let cluster = SimulatedCluster(options)
        var player = Player(script)
        player.requiresEffects = true
        let outcome = cluster.run { events in
            player.handle(events)
            return player.advance(on: cluster)
        }
        return (player.takeLines() + player.report(of: outcome)).map { Glyph.line($0) }
    }
}
