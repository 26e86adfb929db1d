/// The state of the audience's web page, for the lecturer's screen.
package struct AudienceStatus: Hashable, Sendable {
    /// The page's address, as typed into a browser; empty until the page is open.
    package var address: String = ""
    /// Other addresses under which it may be reached.
    package var otherAddresses: [String] = []
    /// True if this machine has no network, so that no other device can open the page.
    package var isOffline: Bool = false
    /// The reason why the page can't be opened; `nil` if there is no error.
    package var error: String?
    /// The address as a QR code: a string of `#` and blanks for each row. Empty if no code could be made.
    package var code: [String] = []
    /// The number of browsers that show the page, or have voted on the current question.
    package var present: Int = 0
    /// True once another device than this machine has opened the page.
    package var wasReached: Bool = false
    /// True if no other device has opened the page, although it has been open for a while.
    package var isLonely: Bool = false
    /// The number of browsers that may vote in the class's own election.
    package var electorate: Int = 0
    /// The number of votes for each choice of the lesson's question; empty without a question.
    package var votes: [Int] = []
    /// The number of votes for each choice in the previous vote on the same question; `nil` in the first.
    package var votesBefore: [Int]?
    /// Whether voting is open.
    package var isVoting: Bool = false
    /// Seconds until voting ends; `nil` without a countdown.
    package var endsIn: Int?
    /// Whether the audience may read and write keys between lessons.
    package var canPlay: Bool = false
    /// Whether the audience may use any text as key and value, not only a list.
    package var isFree: Bool = false
    /// True if `raft-tui.html` wasn't found, so that phones get no cluster of their own.
    package var lacksOwnCluster: Bool = false

    package init() {}
}

/// The lecturer's commands for the audience's web page.
package enum AudienceOrder: Hashable, Sendable {
    /// Open the page to the network.
    case open
    case close
    /// End the vote after a countdown; if it has ended already, start another round.
    case vote
    /// Allow or forbid the audience to read and write keys.
    case play(Bool)
    /// Allow any keys and values, or only those from a list.
    case free(Bool)
    /// Give the lecturer's view to the phone with this code; `nil` to none.
    case presenter(String?)
}
