import Canvas
import Dashboard
import RaftEvents
import Script
import WebPicture

extension Model {
    /// Everything around the scene or the cells, in parts that `controls.js` shows.
    var controls: [(name: String, json: JSON)] {
        let lessons = listedLessons.map { part, isFinished in
            JSON(fields: [
                "name": JSON(part.name), "title": JSON(part.title), "isFinished": JSON(isFinished),
                "isOnPath": JSON(Lesson.path.contains(part.name)),
            ])
        }
        let questions = listedQuestions.map { questions, chosen in
            let list = questions.map { JSON(fields: ["name": JSON($0.answer.name), "text": JSON($0.text)]) }
            return JSON(fields: ["list": JSON(list: list), "chosen": JSON(chosen)])
        }
        let clock = JSON(fields: ["buttons": JSON(buttons: clockButtons), "speed": JSON(speedText)])
        let status = JSON(fields: [
            "text": JSON(notice.text.isEmpty ? advice : notice.text), "isTrouble": JSON(notice.isTrouble),
            "isAdvice": JSON(notice.text.isEmpty),
        ])
        return [
            ("theme", JSON(display.theme.rawValue)), ("views", JSON(buttons: viewButtons)),
            ("buttons", JSON(buttons: buttons)), ("clock", clock), ("ruler", ruler.map { JSON($0) } ?? .null),
            ("status", status), ("questions", questions ?? .null), ("lessons", JSON(list: lessons)),
            ("chosenLesson", chosenLesson.map { JSON($0) } ?? .null),
        ]
    }
}

extension JSON {
    init(buttons: [Button]) {
        self.init(
            list: buttons.map {
                JSON(fields: [
                    "name": JSON($0.name), "effect": JSON($0.effect), "keys": JSON(strings: $0.keys),
                    "line": $0.line.map { JSON($0) }, "isEnabled": JSON($0.isEnabled), "isPrimary": JSON($0.isPrimary),
                ])
            })
    }

    fileprivate init(_ ruler: Ruler) {
        let bands = ruler.bands.map { JSON(fields: ["place": JSON($0.place), "ink": JSON(inkOf: $0.term)]) }
        let marks = ruler.marks.map {
            JSON(fields: ["place": JSON($0.place), "sign": JSON($0.sign), "isFault": JSON($0.isFault)])
        }
        self.init(fields: [
            "places": JSON(Ruler.places), "place": JSON(ruler.place), "bands": JSON(list: bands),
            "marks": JSON(list: marks),
        ])
    }
}
