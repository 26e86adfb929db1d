import BrowserDrawing
import Canvas
import ClusterControl
import Dashboard
import DashboardState
import Homework
import Lessons
import RaftEvents
import Script

extension Screen {
    /// Everything around the scene or the cells, in parts that `controls.js` shows.
    var controls: [(name: String, json: JSON)] {
        let (plan, notice) = (moment.plan, moment.run.notice)
        let remarks = plan.remarks
        let lessons = plan.parts.map { part in
            JSON(fields: [
                "name": JSON(part.name), "title": JSON(part.title), "isFinished": JSON(plan.isFinished(part)),
                "chapter": JSON(part.chapter), "kind": JSON(part.kind.rawValue),
                "remark": remarks[part.name].map { JSON($0) }, "minutes": JSON(part.minutes ?? 0),
            ])
        }
        let questions = listedQuestions.map { questions, chosen in
            let list = questions.map { JSON(fields: ["name": JSON($0.answer.name), "text": JSON($0.text)]) }
            return JSON(fields: ["list": JSON(list: list), "chosen": JSON(chosen)])
        }
        let (clockButtons, viewButtons) = (Surface.clock.buttons(at: moment), Surface.views.buttons(at: moment))
        let clock = JSON(fields: ["buttons": JSON(buttons: clockButtons), "speed": JSON(moment.shownSpeed.text)])
        let status = JSON(fields: [
            "text": JSON(notice.text.isEmpty ? advice : notice.text), "isTrouble": JSON(notice.isTrouble),
            "isAdvice": JSON(notice.text.isEmpty),
        ])
        return [
            ("theme", JSON(moment.display.theme.rawValue)), ("views", JSON(buttons: viewButtons)),
            ("buttons", JSON(buttons: buttons)), ("clock", clock), ("ruler", ruler.map { JSON($0) } ?? .null),
            ("lensButtons", JSON(buttons: isAnythingOpen ? [] : Surface.futures.buttons(at: moment))),
            ("status", status), ("questions", questions ?? .null), ("lessons", JSON(list: lessons)),
            ("chosenLesson", chosenLesson.map { JSON($0) } ?? .null), ("console", moment.hasConsole ? console : .null),
            ("report", listedReport.map { JSON($0.report, chosen: $0.chosen) } ?? .null),
        ]
    }

    private var console: JSON {
        JSON(
            list: moment.run.consoleEntries.map {
                JSON(fields: [
                    "line": JSON($0.line), "result": JSON($0.result), "detail": JSON($0.detail),
                    "hint": $0.hint.map { JSON($0) }, "isTrouble": JSON($0.isTrouble),
                ])
            })
    }
}

extension JSON {
    init(buttons: [Button]) {
        self.init(
            list: buttons.map { button in
                let argument = button.argument.isEmpty ? "" : " " + button.argument
                return JSON(fields: [
                    "name": JSON(button.name), "effect": JSON(button.effect),
                    "action": button.action.map { JSON($0.rawValue + argument) },
                    "line": button.command.map { JSON($0.description) }, "isEnabled": JSON(button.isEnabled),
                    "isPrimary": JSON(button.isPrimary),
                ])
            })
    }

    /// The goals, the verdict and the hints of a task, which `goals.js` shows.
    init?(taskAt moment: Moment) {
        guard let task = moment.activity.task else { return nil }
        let goals = task.goals.map { goal, isMet in
            let log = goal.log.map { JSON(fields: ["text": JSON("t\($0)"), "ink": JSON(inkOf: $0)]) }
            return JSON(fields: ["text": JSON(goal.text), "log": JSON(list: log), "isMet": JSON(isMet)])
        }
        self.init(fields: [
            "goals": JSON(list: goals), "score": task.score.map { JSON($0) },
            "verdict": moment.verdictOnTask.map { JSON($0) }, "sequel": moment.sequelOfTask.map { JSON($0) },
            "isSolved": JSON(task.isSolved), "hasTrouble": JSON(task.hasTrouble),
            "hints": JSON(strings: moment.hintsOfTask),
            "newHint": moment.latestHint.map { JSON($0) },
            "hintLabel": task.hintLabel.map { JSON($0) }, "offersSolution": JSON(task.offersSolution),
        ])
    }

    init(menu: Assignment.Menu) {
        let items = menu.items.map { JSON(strings: [$0.name, $0.command.description]) }
        self.init(list: [JSON(menu.title), JSON(list: items)])
    }

    fileprivate init(_ ruler: Ruler) {
        let bands = ruler.bands.map { JSON(fields: ["place": JSON($0.place), "ink": JSON(inkOf: $0.term)]) }
        let marks = ruler.marks.map {
            JSON(fields: ["place": JSON($0.place), "sign": JSON($0.sign)])
        }
        self.init(fields: [
            "places": JSON(Ruler.places), "place": JSON(ruler.place), "bands": JSON(list: bands),
            "marks": JSON(list: marks),
        ])
    }
}

extension JSON {
    fileprivate init(_ report: CourseReport, chosen: Int) {
        let suggestions = report.suggestions.map {
            JSON(fields: ["text": JSON($0.text), "reasons": JSON(strings: $0.reasons)])
        }
        self.init(fields: [
            "title": JSON(report.title), "summary": JSON(report.summary), "suggestions": JSON(list: suggestions),
            "chosen": JSON(chosen),
        ])
    }
}
