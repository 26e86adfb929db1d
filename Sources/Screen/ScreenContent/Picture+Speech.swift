import RaftCore

// The picture in words, for screen readers.

extension Picture {
    /// The sides, the faulty links, and each node with its log.
    package var spokenLines: [String] {
        let sides = sides.map {
            "Side of \($0.nodes): \($0.tally.spoken)" + ($0.verdict.isEmpty ? "" : ", \($0.verdict)")
        }
        let faults = links.flatMap { [spoken($0.there, $0.one, $0.other), spoken($0.back, $0.other, $0.one)] }
        let nodes = zip(cards, logs.rows).flatMap { [spoken($0), spoken($1)] }
        return sides + faults.compactMap { $0 } + nodes
    }

    private func spoken(_ passage: Passage, _ from: NodeID, _ to: NodeID) -> String? {
        passage == .open ? nil : "The link from \(from) to \(to) is \(passage == .cut ? "cut" : "held")."
    }

    private func spoken(_ card: Card) -> String {
        let parts = [
            card.role.words.first, card.term.map { "term \($0)" }, card.linkMark, card.condition?.words.first,
            card.spokenFact,
        ]
        return "\(card.id) " + (card.name.map { "(\($0)) " } ?? "") + parts.compactMap { $0 }.joined(separator: ", ")
    }

    private func spoken(_ row: Row) -> String {
        let entries = zip(logs.columns, row.cells).compactMap { column, cell -> String? in
            guard let entry = cell.entry, entry.kind != .band else { return nil }
            return "\(column.index): \(entry.words.isEmpty ? "an entry" : entry.words) of term \(entry.term)"
                + (entry.isCommitted ? ", committed" : "")
        }
        let parts = (row.snapshot.map { ["snapshot up to \($0)"] } ?? []) + entries.suffix(8)
        let pairs = zip(logs.keys, row.store?.values ?? []).map {
            "\($0.name)=\($1.text)" + ($1.isBehind ? " (behind)" : "")
        }
        let store = pairs.isEmpty ? "" : ". Store: " + pairs.joined(separator: " ")
        let repair = row.repair.map { ". The nextIndex of \($0.leader) for it is \($0.next)" } ?? ""
        return "Log of \(row.node): " + (parts.isEmpty ? "empty" : parts.joined(separator: "; ")) + repair + store
    }
}

extension Picture.Card {
    /// The words of ``fact``, without marks.
    package var spokenFact: String? {
        guard let fact, let tally = fact.tally else { return factWords.first }
        return names.put(into: "\(fact.subject) \(tally.spoken)")
    }
}
