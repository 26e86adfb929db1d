import BrowserDrawing
import Dashboard
import DashboardState
import Drawing
import EffectRunner
import Homework
import PageLinks

/// Encodes the screen for the browser: the scene or the terminal's cells, the buttons, and what a screen reader
/// announces. A frame has only what has changed.
struct Frames {
    /// Text for the clipboard, files to download, and lines of progress to store. They go with the next frame.
    var copied: String?
    var files: [(name: String, text: String)] = []
    var progress: [String] = []
    private var wantsLink = false
    private var isStale = true
    private var cells = CellFrames()
    /// The parts that the browser has, by name.
    private var sent: [String: String] = [:]
    /// The timeline index of the last event that was announced.
    private var announced = -1

    /// The milliseconds between two frames without events. The browser moves a scene's timers and messages by itself,
    /// so these frames only update words that depend on the time.
    private static let pauses = (cells: 50, scene: 250)

    /// Notes that a message may change the screen.
    mutating func note(_ message: DashboardMessage) {
        if case .events(let events, _) = message, events.isEmpty { return }
        if case .replaced(let replacement, _, _) = message, replacement.start != nil { announced = -1 }
        isStale = true
    }

    /// Notes that the screen has changed without a message.
    mutating func noteChange() { isStale = true }

    /// Makes the next frame open the dialog for links.
    mutating func requestLink() {
        wantsLink = true
        isStale = true
    }

    /// Makes the next frame contain everything.
    mutating func forget() {
        cells = CellFrames()
        sent = [:]
        isStale = true
    }

    /// Returns the terminal's cells as lines for a screen reader. A scene needs none, because it is real text.
    func spokenLines(of screen: Screen) -> [String] {
        screen.moment.needsCells ? screen.spokenLines(of: (isStale ? nil : cells.canvas) ?? screen.draw()) : []
    }

    /// Returns the next frame; `nil` if nothing has changed.
    mutating func next(of screen: Screen, at link: PageLink?, on taskDriver: TaskDriver?) -> JSON? {
        guard isStale || screen.moment.isMoving else { return nil }
        if !screen.moment.needsCells { cells = CellFrames() }
        let frame = JSON(fields: [
            "cells": screen.moment.needsCells ? cells.next(screen.draw(), screen.moment.display.theme) : nil,
            "scene": screen.moment.needsCells ? nil : changes(among: screen.scene.parts),
            "controls": changes(among: screen.controls),
            "pause": !screen.moment.isMoving
                ? nil : JSON(screen.moment.needsCells ? Frames.pauses.cells : Frames.pauses.scene),
            "state": isStale ? state(of: screen, at: link, on: taskDriver) : nil,
        ])
        isStale = false
        wantsLink = false
        copied = nil
        files = []
        progress = []
        return frame
    }

    private mutating func changes(among parts: [(name: String, json: JSON)]) -> JSON {
        JSON(parts: parts.filter { sent.updateValue($0.json.text, forKey: $0.name) != $0.json.text })
    }

    private mutating func state(of screen: Screen, at link: PageLink?, on taskDriver: TaskDriver?) -> JSON {
        let events = screen.spokenNews(after: announced)
        announced = events.map { $0.index }.max() ?? announced
        return JSON(fields: [
            "task": JSON(taskAt: screen.moment), "item": screen.moment.courseItem.map { JSON($0) },
            "archive": taskDriver?.draft.archive.map { JSON($0) }, "isOpen": JSON(screen.isAnythingOpen),
            "wantsLink": JSON(wantsLink), "isInPane": JSON(screen.moment.isInPane),
            "isLesson": JSON(screen.activeLesson != nil), "link": link.map { JSON($0.description) },
            "typed": screen.typedLine.map { JSON(fields: ["purpose": JSON($0.purpose), "text": JSON($0.text)]) },
            "events": JSON(strings: events.map { $0.text }), "now": screen.spokenHeadline.map { JSON($0) },
            "notice": JSON(screen.moment.run.notice.text),
            "lesson": screen.spokenLesson.map { JSON($0) }, "chosen": screen.chosenLine.map { JSON($0) },
            "work": taskDriver.map { JSON($0.draft.text) }, "workProblem": taskDriver?.problem.map { JSON($0) },
            "copied": copied.map { JSON($0) }, "files": JSON(list: files.map { JSON(strings: [$0.name, $0.text]) }),
            "progress": JSON(strings: progress),
        ])
    }
}

extension Moment {
    /// True while a pane of the terminal has replaced the browser's picture, outside the details.
    fileprivate var isInPane: Bool { run.viewport.needsPanes && lens == nil && !showsEvents }
}
