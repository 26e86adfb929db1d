import Picture
import RaftCore

// The logs, the waiting calls and the history.

extension JSON {
    /// The numbers of the history's lines that a browser gets: up to the moment on the screen, and after it.
    private static let linesMax = 40
    private static let laterLinesMax = 8

    /// - Parameter cards: The card of each row.
    init(_ logs: Picture.Logs, _ cards: [Picture.Card], held: Picture.HeldLogs? = nil) {
        let columns = logs.columns.map { column in
            JSON(fields: [
                "index": JSON("\(column.index)"), "last": JSON("\(column.last)"), "narrowsAt": JSON(column.narrowsAt),
                "joinsAt": JSON(column.joinsAt), "isLandmark": JSON(ifTrue: column.isLandmark),
            ])
        }
        let rows = zip(logs.rows, cards).map { row, card in
            JSON(fields: [
                "node": JSON(row.node), "alias": card.name.map { JSON($0) }, "isLeader": JSON(card.role == .leader),
                "isFaulty": JSON(card.role.isFault),
                "isDown": JSON(card.role == .down && card.fact != .wiped), "isUnknown": JSON(row.isUnknown),
                "cells": JSON(list: row.cells.map { JSON($0) }),
                "marks": JSON(marksOf: row, in: logs), "next": row.repair.map { JSON("\($0.next)") },
                "remark": row.remark.map { JSON(strings: $0.words) },
                "store": row.store.map { JSON($0) } ?? JSON(fields: ["size": JSON(row.missingStoreText)]),
                "commit": JSON(row.commitText),
            ])
        }
        self.init(fields: [
            "columns": JSON(list: columns), "rows": JSON(list: rows), "isBoard": JSON(ifTrue: logs.isBoard),
            "hold": held.map { JSON("\($0.since)") }, "keys": JSON(strings: logs.keys),
            "levelMax": JSON(Picture.Folding.never.level - 1),
            "tolerated": JSON(Picture.Folding.recentEntries.level - 1),
        ])
    }

    private init(_ store: Picture.Store) {
        let values = store.values.map { JSON(fields: ["text": JSON($0.text), "isBehind": JSON(ifTrue: $0.isBehind)]) }
        self.init(fields: ["size": JSON(store.size), "values": JSON(list: values)])
    }

    /// The class in `scene.css` of each cell that a repair concerns, by its index; `nil` if there is none.
    private init?(marksOf row: Picture.Row, in logs: Picture.Logs) {
        let marks = logs.columns.compactMap { column in
            logs.mark(at: column.index, in: row).map { JSON(strings: ["\(column.index)", $0.rawValue]) }
        }
        guard !marks.isEmpty else { return nil }
        self.init(list: marks)
    }

    /// A cell is `null` after the log's end, a word for an entry that can't be shown, or the entry.
    private init(_ cell: Picture.Cell) {
        switch cell {
        case .empty: self = .null
        case .compacted: self.init("snapshot")
        case .unknown: self.init("?")
        case .mixed: self.init("…")
        case .entry(let entry):
            self.init(fields: [
                "words": JSON(entry.words), "term": JSON("\(entry.term)"), "ink": JSON(inkOf: entry.term),
                "isCommand": JSON(ifTrue: entry.kind == .command), "isCommitted": JSON(ifTrue: entry.isCommitted),
                "isAtFault": JSON(ifTrue: entry.isAtFault),
                "firstTerm": entry.kind == .band ? JSON("\(entry.firstTerm)") : nil,
            ])
        }
    }

    init(waiting calls: [String], note: String, isAlarming: Bool) {
        self.init(fields: ["waiting": JSON(strings: calls), "note": JSON(note), "isAlarming": JSON(isAlarming)])
    }

    /// The class of a call's outcome in `scene.css`.
    init(lookOf outcome: Picture.Outcome) {
        let name =
            switch outcome {
            case .waiting: "waiting"
            case .answered, .redirected: "answered"
            case .stale: "stale"
            case .failed: "failed"
            }
        self.init(name)
    }

    init(_ history: ShownHistory) {
        func json(_ line: History.Line) -> JSON {
            let ink =
                switch history.tone(of: line) {
                case .plain: JSON("plain")
                case .step: JSON("quiet")
                case .term(let term): JSON(inkOf: term)
                case .fault: JSON("red")
                }
            return JSON(fields: [
                "time": JSON(line.time), "text": JSON(history.text(of: line)), "ink": ink, "index": JSON(line.index),
            ])
        }
        self.init(fields: [
            "lines": JSON(list: history.lines.suffix(JSON.linesMax).map(json)),
            "later": JSON(list: history.laterLines.prefix(JSON.laterLinesMax).map(json)),
        ])
    }
}
