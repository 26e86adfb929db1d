import DashboardState
import Futures
import RaftCore

extension JSON {
    init(_ picture: FuturesPicture) {
        let rows = picture.rows.map { row in
            let boxes = row.boxes.map { box in
                JSON(fields: [
                    "term": JSON("\(box.entry.term)"), "ink": JSON(inkOf: box.entry.term),
                    "fate": box.fate.map { JSON($0.rawValue) },
                    "isChosen": JSON(ifTrue: box.entry == picture.chosenEntry),
                ])
            }
            return JSON(fields: [
                "node": JSON(row.node), "name": row.disk.name.map { JSON($0) }, "isDown": JSON(row.disk.isDown),
                "isBehind": JSON(ifTrue: row.disk.hiddenEnd != nil), "boxes": JSON(list: boxes),
                "chance": JSON(row.chance),
                "vote": JSON(strings: row.vote), "isVoteGranted": JSON(row.isVoteGranted),
            ])
        }
        self.init(fields: [
            "rows": JSON(list: rows), "first": JSON("\(picture.board.omitted + 1)"), "answer": JSON(picture.answer),
            "leader": picture.leaderOptions.map { JSON($0) }, "candidate": picture.candidate.map { JSON($0) },
            "nodesMax": JSON(Board.nodesMax), "entriesMax": JSON(Board.entriesMax),
        ])
    }
}
