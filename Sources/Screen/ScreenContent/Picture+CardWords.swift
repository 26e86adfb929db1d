import RaftCore
import RaftEvents

// The words on a card. Each list has the same statement in several lengths, the longest first.

extension Picture.Role {
    package var words: [String] {
        switch self {
        case .leader: ["★ LEADER"]
        case .candidate: ["CANDIDATE"]
        case .follower: ["follower"]
        case .learner: ["learner"]
        case .outsider: ["not a member", "outside"]
        case .starting: ["starting"]
        case .paused: ["paused"]
        case .down: ["down"]
        case .halted: ["HALTED"]
        case .removed: ["removed"]
        case .unknown: ["unknown"]
        }
    }

    /// True if the role is the result of a fault.
    package var isFault: Bool { self == .paused || self == .down || self == .halted }
}

extension Picture.Fact {
    package var words: [String] {
        switch self {
        case .heard(let tally), .confirmed(let tally), .copies(let tally), .votes(let tally):
            return tally.words(after: subject)
        case .asks(let tally?):
            return tally.marks.map { "\(subject) \($0)" } + ["win? \(tally.marks[1])", subject, "win?"]
        case .asks(nil): return [subject, "win?"]
        case .handsOver(let target): return ["hands over to \(target)", "hands to \(target)", "to \(target)"]
        case .votedFor(let candidate): return ["voted for \(candidate)", "voted \(candidate)"]
        case .refused(let candidate): return ["refused \(candidate)"]
        case .follows(let leader): return ["follows \(leader)"]
        case .mayNotVote: return ["may not vote", "no vote"]
        case .excluded(.removed): return ["was removed", "removed"]
        case .excluded: return ["of another cluster", "foreign disk", "foreign"]
        case .timerHeld: return ["timer held"]
        case .silent(let time):
            let tenths = time.nanoseconds / 100_000_000
            return ["silent \(tenths / 10).\(tenths % 10) s", "silent \(tenths / 10) s"]
        case .timerUnknown: return ["timer ?"]
        case .disk(let disk): return ["disk \(disk.word)", disk.word]
        case .pausedAs(let role): return ["as \((role == .precandidate ? .follower : role).rawValue)"]
        case .wiped: return ["disk wiped", "wiped"]
        case .failed: return ["failed"]
        }
    }

    package var tally: Tally? {
        switch self {
        case .heard(let tally), .confirmed(let tally), .copies(let tally), .votes(let tally), .asks(let tally?): tally
        default: nil
        }
    }

    /// The words before the marks of ``tally``.
    package var subject: String {
        switch self {
        case .heard: "heard"
        case .confirmed: "read"
        case .copies: "copies"
        case .votes: "votes"
        case .asks: "can I win?"
        default: ""
        }
    }

    /// True if the statement matters more than a follower's timer.
    package var isUnusual: Bool { if case .asks = self { true } else { isFault } }

    package var isFault: Bool {
        switch self {
        case .disk, .wiped, .failed, .mayNotVote, .excluded: true
        default: false
        }
    }
}

extension DiskCondition {
    /// The condition in at most seven letters.
    package var word: String {
        switch self {
        case .ok: "ok"
        case .stall: "stalled"
        case .full: "full"
        case .fail: "failing"
        }
    }
}
