import RaftCore

// The trace format of events on a node.

extension NodeEvent {
    /// The names in traces of the events on a node that aren't part of Raft.
    enum Name: String, CaseIterable {
        case started, stopped, unwiped, paused, resumed, disk, failed, applied, snapshot, state
        case salvaged, excluded, ignores
        case timerHeld = "timer-held"
        case timerFreed = "timer-freed"
        case hungUp = "hung-up"
        case reported = "report"
    }

    var form: EventForm {
        switch self {
        case .raft(let observation): observation.form
        case .started(let started): EventForm(Name.started, started)
        case .stopped(let stopped): EventForm(Name.stopped, stopped)
        case .unwiped: EventForm(Name.unwiped)
        case .salvaged: EventForm(Name.salvaged)
        case .excluded(let reason): EventForm(Name.excluded, reason.map { ["reason": $0] } ?? [:])
        case .ignores(let peer): EventForm(Name.ignores, ["peer": peer])
        case .paused: EventForm(Name.paused)
        case .resumed: EventForm(Name.resumed)
        case .timerHeld: EventForm(Name.timerHeld)
        case .timerFreed: EventForm(Name.timerFreed)
        case .disk(let condition): EventForm(Name.disk, ["condition": condition])
        case .failed(let reason): EventForm(Name.failed, ["reason": reason])
        case .hungUp(let reason): EventForm(Name.hungUp, ["reason": reason])
        case .reported(let report): EventForm(Name.reported, report)
        case .applied(let applied): EventForm(Name.applied, AppliedForm(applied))
        case .snapshot(let step): EventForm(Name.snapshot, step)
        case .state(let state): EventForm(Name.state, state)
        }
    }

    init(_ name: Name, from decoder: any Decoder) throws {
        switch name {
        case .started: self = .started(try decoder.payload())
        case .stopped: self = .stopped(try decoder.payload())
        case .unwiped: self = .unwiped
        case .salvaged: self = .salvaged
        case .excluded:
            self = .excluded(
                try decoder.container(keyedBy: EventField.self).decodeIfPresent(Exclusion.self, forKey: .reason))
        case .ignores: self = .ignores(try decoder.field(.peer))
        case .paused: self = .paused
        case .resumed: self = .resumed
        case .timerHeld: self = .timerHeld
        case .timerFreed: self = .timerFreed
        case .disk: self = .disk(try decoder.field(.condition))
        case .failed: self = .failed(reason: try decoder.field(.reason))
        case .hungUp: self = .hungUp(reason: try decoder.field(.reason))
        case .reported: self = .reported(try decoder.payload())
        case .applied: self = .applied(try AppliedForm(from: decoder).decoded())
        case .snapshot: self = .snapshot(try decoder.payload())
        case .state: self = .state(try decoder.payload())
        }
    }
}

extension NodeEvent {
    /// Decodes the event with this name in a trace.
    init(named name: String, from decoder: any Decoder) throws {
        if let name = Name(rawValue: name) {
            try self.init(name, from: decoder)
        } else if let name = Observation.Name(rawValue: name) {
            self = .raft(try Observation(name, from: decoder))
        } else {
            throw TraceError("unknown event '\(name)'")
        }
    }
}

// MARK: - Raft

extension Observation {
    /// The names in traces of the events of Raft itself.
    enum Name: String, CaseIterable {
        case appended, truncated, progressed, transfer, configured, compacted, lease, committed, persisted, halted
        case skipped
        case termChanged = "term-changed"
        case roleChanged = "role-changed"
        case voteCast = "vote-cast"
        case voteCounted = "vote-counted"
        case timerSet = "timer-set"
        case appendRejected = "append-refused"
        case changeRejected = "change-refused"
        case snapshotReceived = "snapshot-received"
        case snapshotInstalled = "snapshot-installed"
        case diskHung = "disk-hung"
        case diskLost = "disk-lost"
        case heldBack = "held-back"
        case readRound = "read-round"
    }

    var form: EventForm {
        switch self {
        case .termChanged(let change): EventForm(Name.termChanged, change)
        case .roleChanged(let change): EventForm(Name.roleChanged, change)
        case .voteCast(let cast): EventForm(Name.voteCast, cast)
        case .voteCounted(let counted): EventForm(Name.voteCounted, counted)
        case .timerSet(let timer): EventForm(Name.timerSet, timer)
        case .appended(let appended):
            EventForm(Name.appended, ["first": appended.first], ["entries": appended.entries])
        case .truncated(let truncated): EventForm(Name.truncated, truncated)
        case .appendRejected(let rejected): EventForm(Name.appendRejected, rejected)
        case .progressed(let progressed): EventForm(Name.progressed, progressed)
        case .transfer(let step): EventForm(Name.transfer, step)
        case .configured(let configured): EventForm(Name.configured, configured)
        case .changeRejected(let rejected): EventForm(Name.changeRejected, rejected)
        case .compacted(let compacted): EventForm(Name.compacted, compacted)
        case .snapshotReceived(let received): EventForm(Name.snapshotReceived, received)
        case .snapshotInstalled(let installed): EventForm(Name.snapshotInstalled, installed)
        case .diskHung(let hung): EventForm(Name.diskHung, hung)
        case .diskLost(let lost): EventForm(Name.diskLost, lost)
        case .lease(let step): EventForm(Name.lease, step)
        case .committed(let committed): EventForm(Name.committed, committed)
        case .heldBack(let held): EventForm(Name.heldBack, held)
        case .persisted(let persisted): EventForm(Name.persisted, persisted)
        case .readRound(let step): EventForm(Name.readRound, step)
        case .skipped(let skipped): EventForm(Name.skipped, skipped)
        case .halted(let violation): EventForm(Name.halted, ["reason": violation.description])
        }
    }

    init(_ name: Name, from decoder: any Decoder) throws {
        switch name {
        case .termChanged: self = .termChanged(try decoder.payload())
        case .roleChanged: self = .roleChanged(try decoder.payload())
        case .voteCast: self = .voteCast(try decoder.payload())
        case .voteCounted: self = .voteCounted(try decoder.payload())
        case .timerSet: self = .timerSet(try decoder.payload())
        case .appended:
            let entries: [ObservedEntry] = try decoder.field(.entries)
            self = .appended(Appended(first: try decoder.field(.first), entries: entries))
        case .truncated: self = .truncated(try decoder.payload())
        case .appendRejected: self = .appendRejected(try decoder.payload())
        case .progressed: self = .progressed(try decoder.payload())
        case .transfer: self = .transfer(try decoder.payload())
        case .configured: self = .configured(try decoder.payload())
        case .changeRejected: self = .changeRejected(try decoder.payload())
        case .compacted: self = .compacted(try decoder.payload())
        case .snapshotReceived: self = .snapshotReceived(try decoder.payload())
        case .snapshotInstalled: self = .snapshotInstalled(try decoder.payload())
        case .diskHung: self = .diskHung(try decoder.payload())
        case .diskLost: self = .diskLost(try decoder.payload())
        case .lease: self = .lease(try decoder.payload())
        case .committed: self = .committed(try decoder.payload())
        case .heldBack: self = .heldBack(try decoder.payload())
        case .persisted: self = .persisted(try decoder.payload())
        case .readRound: self = .readRound(try decoder.payload())
        case .skipped: self = .skipped(try decoder.payload())
        case .halted: self = .halted(.invariant(try decoder.field(.reason)))
        }
    }
}
