import ClusterControl
import CommandLineIO
import Explanations
import KeyValue
import RaftCore
import RaftEvents
import RaftStorage
import TextColumns

/// The content of a node's directory as text. Nothing is repaired, and damage is shown where it is.
package struct LogListing {
    package private(set) var lines: [String] = []
    /// Whether the node can't start from this content.
    package private(set) var isDamaged = false
    private var hardState = HardState()
    /// The position of the last entry before those in `terms`. It and all earlier entries are in a snapshot or in
    /// deleted files.
    private var base = LogPosition.zero
    private var terms: [Term] = []

    /// Lists the directory at `path`.
    package init(path: String) throws {
        let disk = try DirectoryDisk(readingOnly: path)
        try list(identityOf: disk)
        if let snapshot = try SnapshotFile.read(from: disk) { try list(snapshot, on: disk) }
        for (index, segment) in try Segment.all(on: disk).enumerated() {
            if index == 0, case .start(let start)? = segment.frames.first?.records.first { base.index = start.last }
            list(segment, size: try disk.contents(of: segment.name).count)
        }
        let last = terms.last.map { LogPosition(term: $0, index: self.last) } ?? base
        lines.append("total: \(text(of: hardState)), \(terms.count) entries, the last at \(last)")
    }

    private mutating func list(identityOf disk: DirectoryDisk) throws {
        guard let identity = try Identity.read(from: disk) else {
            throw Failure("\(disk.path) is not a node's directory")
        }
        try identity.checkLogIsThere(on: disk)
        let members = identity.configuration.members.map(\.id.description).joined(separator: " ")
        let cluster = String(identity.cluster, radix: 16)
        lines.append(
            "\(disk.path): \(identity.node), incarnation \(identity.incarnation), cluster \(cluster) (\(members))")
    }

    private mutating func list(_ snapshot: SnapshotImage, on disk: DirectoryDisk) throws {
        var reader = try SnapshotReader(on: disk)
        let machine = try reader.contents(as: StateMachine.self)
        let contents = "\(machine.store.count) keys, \(machine.sessionCount) clients"
        lines.append("\(SnapshotFile.name), \(snapshot.size) bytes: up to \(snapshot.metadata.last), \(contents)")
    }

    private var last: LogIndex { base.index.advanced(by: terms.count) }

    private mutating func list(_ segment: Segment, size: Int) {
        lines.append("\(segment.name), \(size) bytes")
        for frame in segment.frames {
            var place = "\(column(frame.offset))  frame \(frame.number)"
            for record in frame.records {
                for text in list(record) {
                    lines.append(place.padded(to: 24, gap: 2) + text)
                    place = ""
                }
            }
        }
        switch segment.end {
        case .clean(let offset): if offset < size { lines.append("\(column(offset))  \(size - offset) zeros") }
        case .torn(let offset, let reason):
            lines.append("\(column(offset))  incomplete write: \(reason). The node removes it at its next start")
        case .damaged(let offset, let reason):
            isDamaged = true
            lines.append("\(column(offset))  DAMAGED: \(reason)")
        case .unknownVersion(let version):
            isDamaged = true
            lines.append("\(column(0))  unknown format \(version)")
        }
    }

    private mutating func list(_ record: Record) -> [String] {
        switch record {
        case .start(let start):
            return ["start of file \(start.segment): \(text(of: start.hardState)), last entry \(start.last)"]
        case .length(let length): return ["the file has at least \(length) bytes"]
        case .clusterID(let clusterID):
            return ["founding \(String(clusterID.number, radix: 16))" + (clusterID.isBound ? ", committed" : "")]
        case .continued: return ["another file follows"]
        case .hardState(let state):
            hardState = state
            return [text(of: state)]
        case .base(let position, let isReset):
            let count = base.index.distance(to: position.index)
            if isReset {
                let discarded = terms.isEmpty ? "" : ", the log is discarded"
                (terms, base) = ([], position)
                return ["leader's snapshot installed up to \(position)\(discarded)"]
            }
            guard count >= 0 else { return ["compacted up to \(position), in files that are deleted"] }
            terms.removeFirst(min(count, terms.count))
            base = position
            return ["compacted up to \(position)"]
        case .entries(let first, let entries):
            let known = last
            if first <= base.index, terms.isEmpty { base.index = first.previous }
            guard first > base.index, first <= known.next else {
                isDamaged = true
                return ["DAMAGED: found entry \(first) after entry \(known)"]
            }
            terms.removeLast(max(0, first.distance(to: known) + 1))
            terms.append(contentsOf: entries.map(\.term))
            let removed = known >= first ? ["entries \(first)…\(known) removed"] : []
            return removed
                + entries.enumerated().map { offset, entry in
                    "\(first.advanced(by: offset)) t\(entry.term) \(text(of: entry))"
                }
        }
    }

    private func text(of state: HardState) -> String {
        "term \(state.term), " + (state.vote.map { "voted for \($0)" } ?? "no vote")
    }

    private func text(of entry: Entry) -> String {
        let entry = ObservedEntry(entry)
        guard let command = entry.command, !command.client.isEmpty else { return entry.summary }
        return "\(entry.summary)  (\(command.client) #\(command.sequence))"
    }

    private func column(_ offset: Int) -> String { String(offset).rightAligned(in: 10) }
}
