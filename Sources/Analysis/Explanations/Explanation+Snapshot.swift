import RaftCore
import RaftEvents

// Explanations of snapshots (paper §7).

extension Compacted {
    var explanation: Explanation {
        return Explanation(
            "compacts its log up to \(base.index): its snapshot covers up to \(snapshot.index)", "§7", .important)
    }
}

extension SnapshotReceived {
    var explanation: Explanation {
        Explanation(
            "receives \(leader)'s snapshot up to \(last.index): \(received) of \(size) bytes", "§7", with: leader)
    }
}

extension SnapshotInstalled {
    var explanation: Explanation {
        let lost = discarded == .zero ? "" : ", discards its log up to \(discarded)"
        return Explanation("installs \(leader)'s snapshot up to \(last.short)\(lost)", "§7", .important, with: leader)
    }
}

extension SnapshotStep {
    var explanation: Explanation {
        let bytes = size.map { ", \($0) bytes" } ?? ""
        return switch stage {
        case .began: Explanation("starts a snapshot up to \(last.index)", "§7")
        case .taken: Explanation("has a snapshot up to \(last.index) on disk\(bytes)", "§7", .important)
        case .overtaken: Explanation("discards its snapshot up to \(last.index): the leader's is newer", "§7")
        case .tooLarge:
            Explanation(
                "can't take a snapshot up to \(last.index)\(bytes): too large. Delete keys, or its log grows", "§7",
                .important)
        case .restored:
            Explanation("restores its store from the snapshot up to \(last.index)\(bytes)", "§7", .important)
        }
    }
}
