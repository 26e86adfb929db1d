import DashboardState
import Drawing
import RaftCore
import ScreenContent
import Script

/// The moment on the screen, for a browser: the picture or another view, and the lesson's step. It has no cells, and
/// nothing that gives away the answer to an open question.
package struct Scene: Sendable {
    package let content: Content
    /// `nil` without a lesson.
    package fileprivate(set) var step: LessonStep?
    /// `nil` unless the picture is shown with its words.
    package let headline: Headline?
    package let history: ShownHistory?
    /// The broken properties, and the rules that are off.
    package let alarms: [String]
    /// Unusual states that aren't faults, such as two leaders.
    package let notes: [String]
    /// The counter of promised writes, a lesson's last answer, or the rate of a load.
    package let note: String
    /// True if that counter has a lost write.
    package let isNoteAlarming: Bool
    package fileprivate(set) var selected: NodeID?
    /// Seconds of the cluster's time in a second of real time; 0 while nothing moves.
    package let rate: Double

    package enum Content: Sendable {
        case picture(Picture)
        case time(TimeDiagram)
        case viewpoint(Viewpoint)
        case futures(FuturesPicture)
        /// A decision of this age, with the picture for its logs.
        case checks(Checks, age: Interval, Picture)
        /// The open view has nothing to show, for this reason.
        case lacking(String)
    }
}

extension Screen {
    package var scene: Scene {
        let content = sceneContent
        var headline: Headline?
        if case .picture(let picture) = content, moment.display.hasSentence, !moment.hidesWords {
            headline = picture.headline
        }
        return Scene(
            content: content, step: LessonStep(moment), headline: headline,
            history: headline == nil ? nil : moment.history, alarms: StatusLine(moment).statusAlarms,
            notes: moment.isStaged
                ? [] : [StatusLine(moment).leaderCount, moment.isPast ? "the past" : nil].compactMap { $0 },
            note: moment.promiseLine ?? moment.answerOfLesson ?? moment.loadNote,
            isNoteAlarming: activeLesson?.acknowledgedWrites?.count(at: moment.run.past?.index ?? .max).lost ?? 0 > 0,
            selected: moment.selected, rate: moment.actualRate)
    }

    /// The scene for the audience's phones, without what concerns only the lecturer.
    package var audienceScene: Scene {
        var scene = scene
        scene.selected = nil
        scene.step?.remark = ""
        scene.step?.takesGuess = false
        // The audience's page shows the question itself, with buttons for the vote.
        if moment.poll != nil { scene.step = nil }
        return scene
    }

    private var futuresContent: Scene.Content {
        do { return .futures(try FuturesPicture(moment)) } catch {
            return .lacking("No verdict on the futures: \(error).")
        }
    }

    private var sceneContent: Scene.Content {
        guard let lens = moment.lens else { return .picture(moment.picture) }
        let content: Scene.Content? =
            switch lens {
            case .time: moment.timeDiagram.map { .time($0) }
            case .futures: futuresContent
            case .view: moment.viewpoint.map { .viewpoint($0) }
            case .checks: moment.run.shownChecks.map { .checks($0, age: moment.age(of: $0), moment.picture) }
            }
        return content ?? .lacking(moment.lack(in: lens))
    }
}
