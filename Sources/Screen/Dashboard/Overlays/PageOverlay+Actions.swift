import Canvas
import ClusterControl
import Explanations
import Lessons
import Moment
import RaftCore
import RaftEvents
import Views

// The keys of all pages, the letters of some, and the links on their lines.

extension PageOverlay {
    func actions(at moment: Moment) -> [Action] {
        let layout = layout(at: moment)
        let (cursor, link) = (layout.cursor, layout.chosen?.link)
        func choice(_ id: String, key: String, _ index: Int) -> Action {
            Action(id, keys: key) { self.choose(index, in: &$0) }
        }
        let enter = Action("accept", keys: "Enter") { self.follow(link, in: &$0) }
        let hasEncore = page == .summary && moment.plan.isOver && moment.plan.encore != nil
        return [
            Action("close", keys: "Esc", "Backspace", "q") { $0.overlays.pop() }
                .button(.barEnd) { _ in Button("close", name: self.page == .audience ? "n" : "Esc") }
                .label(.browser, text: "close"),
            choice("up", key: "Up", cursor.moved(by: -1)).label(.browser, text: "up"),
            choice("down", key: "Down", cursor.moved(by: 1)).label(.browser, text: "down"),
            choice("top", key: "Home", 0),
            choice("bottom", key: "End", cursor.moved(by: cursor.count)),
            Action("earlier", keys: "Left") { $0.goBack(by: 1) },
            Action("later", keys: "Right") { $0.run.goForward(by: 1) },
            enter.label(.browser, text: page.effectOfEnter),
        ] + letters(on: layout, at: moment) + [
            // In the key bar, Enter comes last, because it comes and goes with the selected line.
            enter.label(.bar, text: layout.lines.isEmpty || link != nil ? page.effectOfEnter : nil),
            Action("page-down", keys: "Page Down", body: turnForward)
                .button(.bar) { _ in hasEncore ? Button("more, then the encore", name: "n") : nil },
            Action("page-up", keys: "Page Up") {
                let isAtStart = self.page == .summary && cursor.index == 0
                isAtStart ? $0.overlays.pop() : self.choose(cursor.moved(by: -10), in: &$0)
            },
        ]
    }

    func handle(_ key: Key, in model: inout Model) -> Bool {
        guard key == .character("n"), page == .summary || page == .audience else { return false }
        turnForward(in: &model)
        return true
    }

    /// Scrolls down. The audience's page and the summary are steps of a lecture, which a presenter's remote must pass.
    private func turnForward(in model: inout Model) {
        let (cursor, plan) = (layout(at: model.moment).cursor, model.classroom.plan)
        if page == .audience { return model.overlays.pop() }
        if page == .summary, cursor.index == cursor.count - 1, plan.isOver, let encore = plan.encore {
            return follow(.lesson(encore.name), in: &model)
        }
        choose(cursor.moved(by: 10), in: &model)
    }

    func follow(_ link: Page.Link?, in model: inout Model) {
        let timeline = model.run.chronicle.timeline
        switch link {
        case .open(let page): model.overlays.open(page)
        case .inspect(let number):
            // Search for the event now and not in each drawing, because it may be far back.
            model.overlays.open(.message(number, sentAt: timeline.lastIndex { $0.isSending(of: number) }))
        case .explain(let index):
            guard timeline.indices.contains(index) else { return model.say("the cause is no longer kept") }
            model.overlays.open(.why(WhyPage(model.moment).causes(of: index)))
        case .showMoment(let index):
            model.overlays.closeAll()
            model.run.showMoment(after: index)
        case .showChecks(let index):
            if model.run.checks(at: index) != nil { model.overlays.closeAll() }
            model.run.showChecks(at: index)
        case .perform(let command): model.perform(command)
        case .type(let line): model.overlays.show(PromptOverlay(Prompt(line, after: model.setup.history)))
        case .lesson(let name): model.replaceCluster(by: .lesson(name, step: 1))
        case .audience(let order): model.order(order)
        case nil: break
        }
    }

    // MARK: - Letters

    private func letters(on layout: Layout, at moment: Moment) -> [Action] {
        switch (page, layout.chosen?.link) {
        case (.message(let number, _), _), (.messages, .inspect(let number)): letters(forMessage: number, at: moment)
        case (.messages, _): letters(forMessage: nil, at: moment)
        case (.rules, _):
            [
                letter("w", "watch why it exists") { self.playStory(layout.cursor.index, in: &$0) },
                letter("x", "on or off", needs: .rules) { self.switchRule(layout.cursor.index, in: &$0) }
                    .label(.bar, text: RulesPage.rows[layout.cursor.index]?.rule == nil ? nil : "on or off"),
            ]
                + (RulesPage.rows[layout.cursor.index]?.rule == nil
                    ? [.legend("Down", "choose a rule to switch off")] : [])
        case (.audience, _):
            [
                letter("u", "use the cluster or not") { $0.order(.play($0.classroom.audience?.canPlay != true)) },
                letter("f", "any text or a list") { $0.order(.free($0.classroom.audience?.isFree != true)) },
                letter("x", "close the web page") { $0.order(.close) },
            ]
        default: []
        }
    }

    private func letter(_ key: String, _ text: String, needs: Capability? = nil, body: @escaping Action.Body) -> Action
    {
        Action(text, keys: key, needs: needs, body: body).label(.bar, .browser, text: text)
    }

    private func letters(forMessage number: UInt64?, at moment: Moment) -> [Action] {
        func action(_ key: String, _ text: String, _ command: @escaping @Sendable (UInt64, LinkState) -> Command)
            -> Action
        {
            letter(key, text, needs: .messages) { model in
                guard let number else { return }
                guard model.moment.pastRefusal == nil else { return model.rejectPast() }
                let state = model.run.clusterState
                guard let message = state.inFlight[number]?.sent.message else {
                    return model.reject("#\(number) is no longer in flight")
                }
                model.perform(command(number, state.link(from: message.from, to: message.to)))
            }
            .label(.bar, .browser, text: moment.pastRefusal == nil ? text : nil)
        }
        return [
            action("d", "deliver") { number, _ in .messages(.deliver, .numbered(number)) },
            action("x", "drop") { number, _ in .messages(.drop, .numbered(number)) },
            action("D", "duplicate") { number, _ in .messages(.duplicate, .numbered(number)) },
            action("h", "hold its link") { _, link in
                let oneWay = LinkReference(from: .node(link.from), to: .node(link.to), isBothWays: false)
                return .links(link.isHeld ? .release : .hold, [oneWay])
            },
        ]
    }

    private func playStory(_ row: Int, in model: inout Model) {
        // The page opens on a heading, which stands for the rule below it.
        guard let rule = (RulesPage.rows[row] ?? RulesPage.rows[row + 1])?.rule else {
            return model.reject("choose a rule with a check mark first")
        }
        model.demonstrate(.story(RuleStory(of: rule, keepsRule: false), isInCourse: false))
    }

    private func switchRule(_ row: Int, in model: inout Model) {
        guard let line = RulesPage.rows[row] else { return model.reject("choose a rule first") }
        guard let rule = line.rule else { return model.reject("this rule can't be switched off") }
        model.perform(.rule(rule, isOn: model.run.clusterState.settings?.rulesOff.contains(rule.name) == true))
    }
}
