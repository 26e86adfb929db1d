import Canvas
import ClusterControl
import DashboardState
import Drawing
import Explanations
import Lessons
import RaftCore
import RaftEvents

// The keys of all pages, the letters of some, and the links on their lines.

extension PageOverlay {
    func actions(at moment: Moment) -> [Action] {
        let layout = layout(at: moment)
        let (cursor, link) = (layout.cursor, layout.chosen?.link)
        func choice(_ id: ActionID, _ index: Int) -> Action {
            Action(id) { self.choose(index, in: &$0) }
        }
        let enter = Action(.accept) { self.follow(link, in: &$0) }
        let hasEncore = page == .summary && moment.plan.isOver && moment.plan.encore != nil
        return [
            Action(.close, also: ["Backspace", "q"]) { $0.overlays.pop() }
                .button(.barEnd) { _ in Button("close", name: self.page == .audience ? "n" : "Esc") }
                .label(.browser, text: "close"),
            choice(.up, cursor.moved(by: -1)).label(.browser, text: "up"),
            choice(.down, cursor.moved(by: 1)).label(.browser, text: "down"),
            choice(.top, 0),
            choice(.bottom, cursor.moved(by: cursor.count)),
            Action(.earlier) { $0.goBack(by: 1) },
            Action(.later) { $0.run.goForward($0.moment.stride) },
            enter.label(.browser, text: page.effectOfEnter),
        ] + letters(on: layout, at: moment) + [
            // In the key bar, Enter comes last, because it comes and goes with the selected line.
            enter.label(.bar, text: layout.lines.isEmpty || link != nil ? page.effectOfEnter : nil),
            Action(.pageDown, body: turnForward)
                .button(.bar) { _ in hasEncore ? Button("more, then the encore", name: "n") : nil },
            Action(.pageUp) {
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
        let timeline = model.run.derived.timeline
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
                letter(.watchRule, "watch why it exists") { self.playStory(layout.cursor.index, in: &$0) }
                    .label(.bar, text: story(inRow: layout.cursor.index) == nil ? nil : "watch why it exists"),
                letter(.switchRule, "on or off", needs: .rules) { self.switchRule(layout.cursor.index, in: &$0) }
                    .label(.bar, text: RulesPage.rows[layout.cursor.index]?.rule == nil ? nil : "on or off"),
            ]
                + wayToSwitch(from: layout.cursor.index)
        case (.audience, _):
            [
                letter(.audienceUse, "use the cluster or not") {
                    $0.order(.play($0.classroom.audience?.canPlay != true))
                },
                letter(.audienceText, "any text or a list") { $0.order(.free($0.classroom.audience?.isFree != true)) },
                letter(.audienceClose, "close the web page") { $0.order(.close) },
            ]
        default: []
        }
    }

    /// Names the key that leads to a rule with a switch, unless the row has one.
    private func wayToSwitch(from row: Int) -> [Action] {
        guard RulesPage.rows[row]?.rule == nil else { return [] }
        let isBelow = RulesPage.rows[row...].contains { $0?.rule != nil }
        return [.legend((isBelow ? ActionID.down : .up).key, "choose a rule to switch off")]
    }

    private func letter(_ id: ActionID, _ text: String, needs: Capability? = nil, body: @escaping Action.Body) -> Action
    {
        Action(id, needs: needs, body: body).label(.bar, .browser, text: text)
    }

    private func letters(forMessage number: UInt64?, at moment: Moment) -> [Action] {
        func action(_ id: ActionID, _ text: String, _ command: @escaping @Sendable (UInt64, LinkState) -> Command)
            -> Action
        {
            letter(id, text, needs: .messages) { model in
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
            action(.deliver, "deliver") { number, _ in .messages(.deliver, .numbered(number)) },
            action(.drop, "drop") { number, _ in .messages(.drop, .numbered(number)) },
            action(.duplicate, "duplicate") { number, _ in .messages(.duplicate, .numbered(number)) },
            action(.holdLink, "hold its link") { _, link in
                let oneWay = LinkReference(from: .node(link.from), to: .node(link.to), isBothWays: false)
                return .links(link.isHeld ? .release : .hold, [oneWay])
            },
        ]
    }

    /// Returns the rule whose story a row has. The page opens on a heading, which stands for the rule below it.
    private func story(inRow row: Int) -> Rule? { (RulesPage.rows[row] ?? RulesPage.rows[row + 1])?.rule }

    private func playStory(_ row: Int, in model: inout Model) {
        guard let rule = story(inRow: row) else {
            return model.reject("this rule has no story: choose one that can be switched off")
        }
        model.demonstrate(.story(RuleStory(of: rule, keepsRule: false), isInCourse: false))
    }

    private func switchRule(_ row: Int, in model: inout Model) {
        guard let line = RulesPage.rows[row] else { return model.reject("choose a rule first") }
        guard let rule = line.rule else { return model.reject("this rule can't be switched off") }
        model.perform(.rule(rule, isOn: model.run.clusterState.settings?.rulesOff.contains(rule.name) == true))
    }
}
