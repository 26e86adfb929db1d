import Canvas
import Drawing
import RaftCore
import ScreenContent
import TextColumns

// The logs, the waiting calls and the history.

extension JSON {
    /// The numbers of the history's lines that a browser gets: up to the moment on the screen, and after it.
    private static let linesMax = 40
    private static let laterLinesMax = 8
    /// The most letters of a key or a value, and of an entry.
    private static let storeLettersMax = 13
    private static let entryLettersMax = 16
    /// The number of newest entries with which an abbreviation is compared. A browser rarely shows the words of more.
    private static let comparedEntriesMax = 8

    /// - Parameter cards: The card of each row.
    init(_ logs: Picture.Logs, _ cards: [Picture.Card], held: Picture.HeldLogs? = nil) {
        let columns = logs.columns.map { column in
            JSON(fields: [
                "index": JSON("\(column.index)"), "last": JSON("\(column.last)"), "narrowsAt": JSON(column.narrowsAt),
                "joinsAt": JSON(column.joinsAt), "isLandmark": JSON(ifTrue: column.isLandmark),
            ])
        }
        let commands = logs.commands(at: Array(logs.columns.indices.suffix(JSON.comparedEntriesMax)))
        let names = logs.keys.map { $0.name }
        let keys = logs.keys.map { key in
            let name = key.name.abbreviated(to: JSON.storeLettersMax, among: names)
            let letters = min(JSON.storeLettersMax, max(name.width, key.firstValue.width))
            return JSON(fields: ["name": JSON(name), "letters": JSON(letters), "rank": JSON(key.rank)])
        }
        let rows = zip(logs.rows, cards).map { row, card in
            JSON(fields: [
                "node": JSON(row.node), "alias": card.name.map { JSON($0) }, "isLeader": JSON(card.role == .leader),
                "isFaulty": JSON(card.role.isFault),
                "isDown": JSON(card.role == .down && card.fact != .wiped), "isUnknown": JSON(row.isUnknown),
                "cells": JSON(list: row.cells.map { JSON($0, among: commands) }),
                "marks": JSON(marksOf: row, in: logs), "next": row.repair.map { JSON("\($0.next)") },
                "remark": row.remark.map { JSON(strings: $0.words) },
                "store": row.store.map { JSON($0, in: logs) } ?? JSON(fields: ["size": JSON(row.missingStoreText)]),
                "commit": JSON(row.commitText),
            ])
        }
        self.init(fields: [
            "columns": JSON(list: columns), "rows": JSON(list: rows), "isBoard": JSON(ifTrue: logs.isBoard),
            "hold": held.map { JSON("\($0.since)") }, "keys": JSON(list: keys),
            "levelMax": JSON(Picture.Folding.never.level - 1),
            "tolerated": JSON(Picture.Folding.recentEntries.level - 1),
        ])
    }

    private init(_ store: Picture.Store, in logs: Picture.Logs) {
        let others = logs.keys.indices.flatMap(logs.values)
        let values = store.values.enumerated().map { place, value in
            let text = value.text.abbreviated(to: JSON.storeLettersMax, among: logs.values(at: place), and: others)
            return JSON(fields: [
                "text": JSON(text), "letters": JSON(text.width), "isBehind": JSON(ifTrue: value.isBehind),
            ])
        }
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
    private init(_ cell: Picture.Cell, among commands: [String]) {
        switch cell {
        case .empty: self = .null
        case .compacted: self.init("snapshot")
        case .unknown: self.init("?")
        case .mixed: self.init("…")
        case .entry(let entry):
            let short = entry.words.abbreviated(to: JSON.entryLettersMax, among: commands)
            self.init(fields: [
                "words": JSON(entry.words), "short": short == entry.words ? nil : JSON(short),
                "letters": JSON(short.width),
                "term": JSON("\(entry.term)"), "ink": JSON(inkOf: entry.term),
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
                case .plain, .repair: JSON("plain")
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
