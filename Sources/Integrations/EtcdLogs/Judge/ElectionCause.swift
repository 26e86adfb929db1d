/// A reason why a cluster elects a new leader. The raw values are those of the JSON field `cause`.
enum ElectionCause: String, Sendable {
    case plannedStop = "planned stop"
    case transfer
    case leaderRemoved = "leader removed"
    case memberAddedEarly = "member added before it ran"
    case restart
    case processEnded = "process ended"
    case slowDisk = "slow disk"
    case majorityLost = "majority lost"
    case memberCameBack = "member came back"
    case deafMember = "one member heard nothing"
    case network
    case stall = "stall (pause or CPU)"
    case overloaded
    case fullBuffer = "full buffer"
    case unknown
}
