import Drawing

/// The open overlays. The top one gets the input, and closing it uncovers the one below.
struct OverlayStack: Sendable {
    private var all: [any Overlay] = []

    var top: (any Overlay)? { all.last }
    var count: Int { all.count }

    /// The overlay that is drawn over the cluster.
    var visible: (any Overlay)? { all.last { $0.traits.covers != .nothing } }

    /// True while the console gets the input.
    var hasConsole: Bool { top?.traits.isConsole == true }
    /// True while a page of the help gets the input.
    var hasHelp: Bool { top is ActionList || top is HelpOverlay }
    /// True while the list of the course gets the input.
    var hasCourse: Bool { top is LessonList }
    var containsConsole: Bool { all.contains { $0.traits.isConsole } }

    /// True while letters are text rather than keys.
    var isTyping: Bool { top?.traits.passes == .nothing }

    /// True if a browser must show the terminal's cells; `nil` if the overlays leave that to the view below.
    var needsCells: Bool? {
        guard let form = top?.traits.browserForm else { return visible == nil ? nil : true }
        return if case .cells = form { true } else { false }
    }

    /// Opens an overlay instead of all others.
    mutating func show(_ overlay: any Overlay) { all = [overlay] }
    mutating func push(_ overlay: any Overlay) { all.append(overlay) }
    mutating func insertAtBottom(_ overlay: any Overlay) { all.insert(overlay, at: 0) }
    mutating func pop() { _ = all.popLast() }
    mutating func closeAll() { all = [] }

    /// Closes all overlays but a prompt on top, whose next letters would otherwise act as keys.
    mutating func closeAllButPrompt() { all = all.suffix(1).filter { $0.traits.prompt != nil } }

    mutating func replaceTop(by overlay: any Overlay) {
        pop()
        push(overlay)
    }

    /// Opens a page over the open page, which returns to its first line, or instead of any other overlay.
    mutating func open(_ page: Page) {
        if let below = top?.traits.page { replaceTop(by: PageOverlay(below)) } else { closeAll() }
        push(PageOverlay(page))
    }

    /// Returns whether keys of this reach fall through.
    func passes(_ reach: Action.Reach) -> Bool {
        switch top?.traits.passes ?? .allKeys {
        case .nothing: false
        case .globalKeys: reach == .everywhere
        case .pageKeys: reach != .cluster
        case .allKeys: true
        }
    }

    /// Closes the overlays if an action of this reach ends them. Returns whether its keys fall through.
    mutating func giveWay(to reach: Action.Reach) -> Bool {
        guard passes(reach) else { return false }
        if reach == .pages(areClosed: true) || top?.traits.passes == .allKeys && reach != .everywhere { closeAll() }
        return true
    }
}
