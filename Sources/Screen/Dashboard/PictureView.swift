import Canvas
import Painter
import Picture
import RaftAudit
import RaftCore
import RaftEvents
import Script

// The picture of the moment on the screen, and its place there.

extension Model {
    /// Cards on their way to other seats.
    struct Glide: Sendable {
        let from: [NodeID]
        /// The real time at which it began, in nanoseconds.
        let start: Int64
        var share = 0.0
    }

    /// The duration of a glide in real time, so that it can be followed at any speed of the cluster.
    private static let glideNanoseconds: Int64 = 600_000_000

    package var picture: Picture {
        var context = Picture.Context(now: now)
        context.isStill = clusterState.rate == 0 || past != nil || display.isWriting
        context.keepsSecrets = isAsking
        context.findings = audit.findings.filter(isShown)
        context.staleReads = staleReads.map { $0.call }
        context.removalsSince = lecture.flatMap { $0.isSilent || $0.isDisturbed ? nil : $0.indexOfChanges }
        context.storyEnd = lecture?.indexBeforeQuestion ?? .max
        context.plannedSide = plannedSide
        context.subtitle = subtitle
        return Picture(clusterState, shownRecent, context)
    }

    /// The part of the body below the lesson's text and above its counter.
    var pictureArea: Rect {
        var area = Rect(row: 0, column: 0, size: body)
        _ = area.takeTop(lectureRows)
        return area.takeTop(area.size.rows - counterRows)
    }

    func painter(size: Size) -> Painter {
        var options = Painter.Options()
        options.isASCII = isASCII
        options.selected = viewport.selected
        // A lesson's own sentence comes first where there is room for only one.
        options.hasSentence = display.hasSentence && (lecture?.isSilent != false || size.rows >= 26)
        options.isSentenceBlank = lecture?.isBeforeQuestion == true
        options.hasCalls =
            lecture.map { $0.isSilent || $0.hasCalls && counterRows == 0 || $0.promises != nil && counterRows == 0 }
            ?? true
        options.callsNote = counterRows == 0 ? promiseLine ?? loadNote : ""
        options.glide = glide.map { ($0.from, $0.share * $0.share * (3 - 2 * $0.share)) }
        return Painter(picture, size: size, options: options)
    }

    func drawPicture(on canvas: inout Canvas) {
        let area = pictureArea
        canvas.draw(painter(size: area.size).paint(), row: 1 + area.row, column: 0)
        if counterRows > 0 { drawPromises(row: 1 + area.rows.upperBound, on: &canvas) }
    }

    package var isGliding: Bool { glide != nil }

    /// Moves the cards that change their seats. Call this before each drawing, with the real time in nanoseconds.
    package mutating func animate(at time: Int64) {
        let wanted = Seating.seats(for: clusterState.groups(cuttingOff: plannedSide))
        if wanted != seats {
            glide = NodeSet(wanted) == NodeSet(seats) && !display.showsDetails ? Glide(from: seats, start: time) : nil
            seats = wanted
        }
        guard let start = glide?.start else { return }
        glide?.share = Double(time - start) / Double(Model.glideNanoseconds)
        if time - start >= Model.glideNanoseconds { glide = nil }
    }

    /// Switches between the picture and the panes.
    mutating func toggleDetails() {
        // From another view, the key leads to the picture.
        display.showsDetails = viewport.lens == nil && !display.showsDetails
        viewport.show(nil)
        // The picture has no focus that could change what the arrow keys do.
        if !display.showsDetails { viewport.leavePanes() }
    }

    mutating func toggleSentence() {
        display.hasSentence.toggle()
        notice = Notice(display.hasSentence ? "" : "the sentence is hidden (S: show it)")
    }
}
