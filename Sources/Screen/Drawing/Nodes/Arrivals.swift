import Canvas
import RaftCore
import ScreenContent
import TextColumns

/// The things that a row shows at its node, where a ring would show tabs, links and messages.
struct Arrivals {
    private enum Item {
        case client(Picture.Client)
        /// The links to this node that are cut.
        case cut([Picture.Link])
        /// The nodes whose links to this one hold their messages.
        case held(from: NodeSet)
        /// A message, with all nodes that have sent the same.
        case message(Picture.Message, from: NodeSet)
    }

    /// The most important first: the message that the user points at, the client, cut links, and the other messages.
    private var items: [Item] = []
    private let hasChosenMessage: Bool
    private let hasOnlySign: Bool

    private static let gap: StyledText = [("  ", .plain)]

    init(at node: NodeID, in picture: Picture) {
        let messages = picture.isPreview ? [] : picture.messages.filter { $0.to == node }
        let others = messages.filter { !$0.isChosen && !$0.isBlocked }
        items = messages.filter { $0.isChosen }.map { .message($0, from: [$0.from]) }
        hasChosenMessage = !items.isEmpty
        items += picture.clients.filter { $0.node == node }.map(Item.client)
        let cut = picture.links(to: node, thatAre: .cut)
        if !cut.isEmpty { items.append(.cut(cut)) }
        var worded = others.filter { $0.content.hasWords }
        let holding = picture.links(to: node, thatAre: .held).map { $0.one == node ? $0.other : $0.one }
        let held = NodeSet(holding).subtracting(NodeSet(worded.map { $0.from }))
        while let first = worded.first {
            func isSame(_ other: Picture.Message) -> Bool { other.content == first.content && other.mark == first.mark }
            items.append(.message(first, from: NodeSet(worded.filter(isSame).map { $0.from })))
            worded.removeAll(where: isSame)
        }
        if !held.isEmpty { items.append(.held(from: held)) }
        hasOnlySign = items.isEmpty
        if hasOnlySign, let first = others.first { items.append(.message(first, from: [first.from])) }
    }

    /// Whether they matter more than a node's status, in a row that has room for only one of the two.
    func replaceStatus(hasTally: Bool) -> Bool { hasChosenMessage || !hasOnlySign && !hasTally }

    func draw(in place: Rect, on canvas: inout Canvas) {
        let shown = texts(columns: place.size.columns)
        var text = Array(shown.joined(separator: Arrivals.gap))
        let more = " +\(items.count - shown.count)"
        if shown.count < items.count, text.width + more.count <= place.size.columns { text.append((more, .faint)) }
        canvas.write(text, row: place.row, column: place.column, limit: place.size.columns, cutMark: "…")
    }

    /// Returns the link or the message at a column. Of several cut links, that is the first.
    func target(column: Int, in place: Rect) -> Painter.Target? {
        var start = place.column
        for (item, text) in zip(items, texts(columns: place.size.columns)) {
            defer { start += text.width + Arrivals.gap.width }
            guard (start..<start + text.width).contains(column) else { continue }
            if case .message(let message, _) = item { return .message(message.number) }
            if case .cut(let links) = item { return .link(links[0].one, links[0].other) }
        }
        return nil
    }

    /// Returns as many items as fit in their shortest forms, and gives the room that is left to the first ones.
    private func texts(columns: Int) -> [StyledText] {
        let forms = items.map { Arrivals.forms(of: $0, columns: columns) }
        var chosen = forms.map { $0[$0.count - 1] }
        var width: Int { Array(chosen.joined(separator: Arrivals.gap)).width }
        while chosen.count > 1, width > columns { chosen.removeLast() }
        for index in chosen.indices {
            let room = columns - width + chosen[index].width
            chosen[index] = forms[index].first { $0.width <= room } ?? chosen[index]
        }
        return chosen
    }

    /// Returns an item in several lengths, the longest first.
    private static func forms(of item: Item, columns: Int) -> [StyledText] {
        switch item {
        case .client(let client): return [client.tab(columns: min(columns, client.tabWidth))]
        case .cut(let links):
            let names = links.map { $0.cutName }.joined(separator: ", ")
            let short = links.count == 1 ? names : "\(links.count) cut"
            return [names + " cut", short].map { [($0, .fault)] }
        case .held(let senders): return ["held from \(senders)", "\(senders.count) held"].map { [($0, .fault)] }
        case .message(let message, let senders):
            let head = message.isAnswer ? Direction.left.hollowArrow : Direction.left.arrow
            guard case .words(let words) = message.content else {
                return [[(head, message.style), (message.mark, message.markStyle)]]
            }
            let texts = words.map { "\(head) \(senders): \($0)" } + words.map { "\(head) \($0)" }
            return texts.map { [($0, message.style), (message.mark, message.markStyle)] } + [
                [(texts[texts.count - 1], message.style)]
            ]
        }
    }
}

extension Picture {
    fileprivate func links(to node: NodeID, thatAre passage: Passage) -> [Link] {
        links.filter { link in
            let isForward = link.other == node && link.there == passage
            let isBackward = link.one == node && link.back == passage
            return isForward || isBackward
        }
    }
}
