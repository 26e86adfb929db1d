import ClusterControl
import RaftEvents

/// The help of the script language. The help pane, the manual page, the reference page and completion use it.
///
/// A line or a condition begins with a name. The parser and the help have a case for each name.
package enum Catalogue {
    /// Commands that change or query a cluster.
    package static let commands = headings.map { heading in
        let names = CommandName.allCases.drop { $0 != heading.value }
        let next = names.dropFirst().firstIndex { name in headings.contains { $0.value == name } }
        return HelpGroup(
            heading.key,
            names[..<(next ?? names.endIndex)].flatMap { name in
                name.help.map { HelpEntry($0.key, needs: name.capability, does: $0.value) }
            })
    }

    /// The headings above commands, each with the first command below it.
    private static let headings: KeyValuePairs<String, CommandName> = [
        "Clients": .set, "Nodes": .kill, "Links and messages": .cut, "The clock": .freeze, "Rules and options": .rule,
        "Undo": .undo, "Random faults": .chaos, "Maintenance of etcd": .compact,
    ]

    /// The words that can follow a client's command.
    package static let suffixes = HelpGroup(
        "After a client's command",
        [
            HelpEntry("via N", does: "Send it to node N only."),
            HelpEntry("as CLIENT", does: "Send it as another client, with a session of its own."),
            HelpEntry("retry", does: "Send the client's last write again. The store applies it once."),
            HelpEntry("&", does: "Continue without waiting for the answer."),
        ])

    /// The other names of commands.
    package static let synonyms = HelpGroup(
        "Other names",
        Vocabulary.synonyms.map { HelpEntry($0.key, does: $0.value.joined(separator: ", ") + ".") })

    /// Lines that only the prompt has.
    package static let prompt = HelpGroup("At the prompt", PromptName.allCases.flatMap { $0.help })
    /// Lines for scripts. Only `expect`, `say` and `display` can also be typed at the prompt.
    package static let scripts = HelpGroup("In a script", ScriptName.allCases.flatMap { $0.help })
    /// Conditions for `wait`, `expect` and `when`.
    package static let conditions = HelpGroup("Conditions", ConditionName.allCases.flatMap { $0.help })

    /// The names of the commands that change or query a cluster.
    static let commandNames = CommandName.allCases.map { $0.rawValue } + ["slower", "faster"]
    /// The names of all lines that a script can have.
    static let scriptNames = commandNames + ScriptName.allCases.map { $0.rawValue }
    /// The names that completion offers at the prompt.
    static let promptNames = commandNames + PromptName.allCases.map { $0.rawValue } + ["expect", "say", "display"]
    /// All names of commands.
    static let allNames =
        commandNames + PromptName.allCases.map { $0.rawValue } + ScriptName.allCases.map { $0.rawValue }
    /// The first words of conditions.
    static let conditionNames = ConditionName.allCases.map { $0.rawValue }

    private static let entriesByName = Dictionary(grouping: (commands + [prompt, scripts]).flatMap { $0.entries }) {
        $0.names.first
    }

    /// Returns the help of the command with which `line` begins; `nil` if there is no such command.
    package static func entry(for line: String) -> HelpEntry? {
        // With arguments, `store` means `set`.
        let words = line.split(separator: " ")
        let word = String(words.first ?? "").lowercased()
        let name = line == "store" ? line : Vocabulary.spelling(of: word) ?? Vocabulary.name(of: word)
        let entries = entriesByName[name] ?? []
        // Most options have an entry of their own.
        let start = words.prefix(2).joined(separator: " ") + " "
        return entries.first { $0.form.hasPrefix(start) } ?? entries.first
    }
}

/// The name of a line that only the prompt has.
enum PromptName: String, CaseIterable {
    case status, log, store, nodes, futures
    case lesson, hint, faq, next, previous, hands, presenter, summary
    case why, back, live, screenshot, save, record, clear, help, quit

    /// The line that begins with `word`, which may be a short form, such as `q` for `quit`. `nil` if there is none.
    init?(_ word: String) {
        switch word {
        case "?": self = .help
        case "cluster": self = .nodes
        case "exit", "q": self = .quit
        default: self.init(rawValue: word)
        }
    }
}

/// The name of a line that only scripts have.
enum ScriptName: String, CaseIterable {
    case title, source, cluster, boot, say, display, move, ask, elect, choose, sleep, wait, expect, when, tolerate
    case forbid, once, goal, hint, solved, begin
}

/// The first word of a condition.
enum ConditionName: String, CaseIterable {
    case leader, no, role, term, commit, applied, first, last
    case lastTerm = "last-term"
    case nextIndex = "next-index"
    case matchIndex = "match-index"
    case snapshot, log, vote, members, value, entry, message, cut
    case result, answered, acked, converged, stale, safe, linearizable, violation, not
}

// MARK: - The help

// Each form of a line has a description. Capital letters stand for values, brackets for what can be left out, and `or`
// for forms that mean the same.

extension CommandName {
    fileprivate var help: KeyValuePairs<String, String> {
        switch self {
        case .set: ["set KEY VALUE": "Write a value."]
        case .setnx:
            ["setnx KEY VALUE": "Write only if the key is absent, or get its value. Also: set KEY VALUE nx."]
        case .get:
            [
                "get KEY [readindex]":
                    "Read a value linearizably: the leader first asks a majority whether it still leads.",
                "get KEY lease":
                    "Read at once while the leader holds a lease. Linearizable if the nodes' clocks are right.",
                "get KEY leader": "Read from the node that believes it leads. The value can be stale.",
                "get KEY local": "Read from any node. The value can be stale.",
                "exists KEY": "The same as get: the answer is the value, or not found.",
            ]
        case .del: ["del KEY": "Delete a key."]
        case .incr:
            [
                "incr KEY [COUNT]": "Add COUNT, or 1, to a number.",
                "decr KEY [COUNT]": "Subtract COUNT, or 1. The same as incr with a negative COUNT.",
            ]
        case .cas: ["cas KEY OLD NEW": "Write NEW if the value is OLD (compare and set)."]
        case .keys: ["keys [PREFIX]": "List the keys, or those that begin with PREFIX."]
        case .load:
            [
                "load RATE/s [CLIENTS]":
                    "Write to 1,000 keys at this rate, from 16 clients or as many as given, up to 256.",
                "load off": "Stop the load.",
            ]
        case .kill:
            [
                "kill N…":
                    "Crash a node. It loses what it has in memory, and keeps its disk. N is a number, leader or all."
            ]
        case .power: ["power N…": "Cut a node's power. Writes that were not synced are lost."]
        case .wipe:
            [
                "wipe N…":
                    "Kill a node and take its disk away. undo brings the disk back. Revived without it, the node has no vote until you remove and add it."
            ]
        case .revive: ["revive N…": "Start a node from its disk."]
        case .pause: ["pause N…": "Suspend a node. It keeps its memory, but does nothing until it is resumed."]
        case .resume: ["resume N…": "Resume a paused node."]
        case .timeout: ["timeout N": "Start an election at a node now."]
        case .transfer: ["transfer N": "Transfer leadership to a node, after its log has caught up."]
        case .add: ["add N…": "Make nodes members. The next unused number, up to 9, starts a new node."]
        case .remove:
            [
                "remove N…": "Remove nodes from the members.",
                "add N… remove N…": "Replace members in one change.",
            ]
        case .salvage:
            [
                "salvage N":
                    "Start a stopped node as the only member of a new cluster, after a majority has lost its disks. Writes can be lost."
            ]
        case .snapshot: ["snapshot N…": "Take a snapshot, and drop the log entries that it covers."]
        case .holdTimer: ["hold-timer N…": "Hold election timers, so that these nodes start no election."]
        case .freeTimer: ["free-timer [N…]": "Release held election timers. Without a node: all."]
        case .align: ["align N N…": "Let election timers run out at the same moment."]
        case .noop: ["noop N [COUNT]": "Let the leader N append entries without a command, one by default."]
        case .timer:
            [
                "timer N 170ms":
                    "Let a node's election timer expire after this time, unless a vote or a heartbeat resets it first."
            ]
        case .disk: ["disk N \(forms(DiskCondition.self))": "Choose how a node's disk behaves."]
        case .cut: ["cut LINK…": "Cut links. 1-3 is a link in both directions, 1>3 in one."]
        case .heal:
            ["heal [LINK…]": "Restore cut links. Without a link: all.", "heal N": "Restore the links of a node."]
        case .partition:
            [
                "partition 1,2 | 3,4,5":
                    "Cut the links between groups, and restore those within them. Nodes that you leave out are one more group.",
                "partition": "Cut the leader and its neighbours off from the majority.",
            ]
        case .isolate: ["isolate N": "Cut all links of a node."]
        case .latency:
            ["latency [LINK|N] 10ms..30ms": "Make messages slow or fast: on a link, on the links of a node, or on all."]
        case .loss:
            ["loss [LINK|N] 20%": "Set how many messages are lost: on a link, on the links of a node, or on all."]
        case .hold: ["hold LINK…": "Hold the messages on a link."]
        case .release: ["release [LINK…]": "Release held messages. Without a link: all."]
        case .deliver:
            [
                "deliver LINK [COUNT] or deliver #17": "Deliver the oldest messages of a link, or one by its number.",
                "deliver LINK last": "Deliver the newest message of a link, which overtakes the others.",
            ]
        case .drop:
            ["drop LINK [COUNT] or drop #17": "Lose messages.", "drop LINK last": "Lose the newest message of a link."]
        case .duplicate: ["duplicate LINK [COUNT] or duplicate #17": "Deliver messages twice."]
        case .freeze: ["freeze": "Stop the cluster's clock."]
        case .thaw: ["thaw": "Start the clock again."]
        case .step: ["step [COUNT]": "While the clock is frozen: run until the next message or timer."]
        case .speed:
            [
                "speed 1/10": "Fix the clock's rate, from 1/1000 to 4.",
                "speed auto": "Let the clock slow down while something happens, and run at 1/10 in between.",
                "slower": "Go to the next lower speed.",
                "faster": "Go to the next higher speed.",
            ]
        case .rule: ["rule RULE on|off": "Keep or break a safety rule. raft-tui rules lists them."]
        case .option:
            [
                "option prevote|checkquorum|noop|lease on|off":
                    "Switch an extension of the protocol.",
                "option stay-candidate on|off":
                    "Keep a refused candidate a candidate, as in the paper's Figure 4.",
                "option back-by-one on|off":
                    "Let a leader go back one entry for each refusal, as in the paper's Figure 2.",
                "option election-timeout 150ms..300ms":
                    "Set how long a node waits for its leader before it starts an election.",
                "option heartbeat 50ms": "Set how often a leader sends heartbeats.",
                "option snapshot-every COUNT|off":
                    "Set after how many log entries a node takes a snapshot by itself. The default is 10000.",
                "option snapshot-trailing COUNT":
                    "Set how many of the entries that a snapshot covers stay in the log. The default is 1000.",
                "option entries-per-message COUNT|off":
                    "Let a leader send at most this many entries at a time, and wait for the answer.",
            ]
        case .undo: ["undo": "Undo the last fault."]
        case .reset: ["reset": "Start the same cluster again, with empty disks."]
        case .chaos:
            [
                "chaos on": "Kill, pause or cut off nodes at random every few seconds, and repair each fault later.",
                "chaos off": "End the chaos, and repair its fault.",
            ]
        case .compact:
            [
                "compact [REVISION]":
                    "Forget the history of all keys before this revision. Without a revision: before the present."
            ]
        case .defragment:
            ["defragment N": "Free the unused space of a member's database. It answers no client meanwhile."]
        }
    }
}

extension PromptName {
    fileprivate var help: KeyValuePairs<String, String> {
        switch self {
        case .status: ["status [N]": "Say who leads and who is down, or show all about a node."]
        case .log: ["log": "List the entries of all logs, with the nodes that have each."]
        case .store: ["store": "Show the keys and values that each node has applied."]
        case .nodes: ["nodes COUNT": "Start a new cluster of 1 to 9 nodes. It asks before it deletes data."]
        case .lesson: ["lesson [LESSON]": "Start a lesson, exercise, story or task by its name, or list the course."]
        case .hint: ["hint": "In a task or an exercise: give a hint."]
        case .faq: ["faq [WORDS]": "List the questions that learners keep asking. A number plays its answer."]
        case .futures:
            [
                "futures [LOG…]":
                    "Show who can win, and what is safe. With logs such as 1,2 1,2 1: start nodes with them, also in a script."
            ]
        case .next: ["next": "Go to the lesson's next step."]
        case .previous: ["previous": "Go back one step in the lesson."]
        case .hands: ["hands COUNT…": "Count a show of hands: a number for each choice of the question."]
        case .presenter:
            [
                "presenter CODE|off":
                    "Give your notes and the remote to the phone that shows this code, or take them back."
            ]
        case .summary:
            [
                "summary": "Show what has happened in the lessons of this lecture.",
                "summary FILE.html": "Save that as a web page, with a picture of each step.",
            ]
        case .why: ["why": "Show what led to the last event."]
        case .back: ["back [COUNT]": "Go back in time as Left does, once or COUNT times."]
        case .live: ["live": "Return to the present."]
        case .screenshot: ["screenshot FILE": "Save the screen as text, or as a picture if FILE ends in .svg."]
        case .save: ["save FILE": "Save what was done as a script, which raft-tui run plays again."]
        case .record: ["record FILE|off": "Start or stop a recording of the screen, for asciinema."]
        case .clear: ["clear": "Empty the console."]
        case .help: ["help [NAME] or ?": "Show the help."]
        case .quit: ["quit or exit or q": "Quit. In the console: close the console."]
        }
    }
}

extension ScriptName {
    fileprivate var help: KeyValuePairs<String, String> {
        switch self {
        case .title: ["title \"TEXT\"": "Name the script."]
        case .source: ["source \"TEXT\"": "Say where its story comes from."]
        case .cluster:
            ["cluster N": "Start with a new cluster of N nodes. Only title and source can come before this line."]
        case .boot:
            [
                "boot N term=TERM [vote=N] [log=1,1:x=5,2]":
                    "Set what a node's disk holds at the start: the terms of its entries, with a key and value or without."
            ]
        case .say: ["say \"TEXT\"": "Show a sentence. In a presentation, wait for n or Page Down."]
        case .display:
            [
                "display time": "Show the time diagram. In a script, display applies to the next step only.",
                "display view N": "Show only what a node knows.",
                "display checks [N]": "Show the checks behind the last decision of any node, or of node N.",
                "display futures": "Show who can win, and which entries are safe.",
                "display picture": "Show the picture.",
            ]
        case .move:
            ["move KEY": "Let a student give the next line's command with its usual key, instead of n."]
        case .ask:
            [
                "ask \"TEXT\" \"CHOICE\" \"CHOICE\" answer 2 [aloud]":
                    "Ask the audience, and show the answer after n or Page Down. With aloud, a lecture opens no vote."
            ]
        case .elect:
            [
                "elect \"TEXT\" \"NAME\" \"NAME\" together|first":
                    "Let two candidates ask each phone for its only vote: at the same time, or the first one earlier."
            ]
        case .choose:
            [
                "choose \"TEXT\" \"CHOICE\" \"COMMAND\" \"CHOICE\" \"COMMAND\"":
                    "Let the audience choose a command; without votes, the first. The screen counts lost writes."
            ]
        case .sleep: ["sleep 500ms": "Wait this long, in the cluster's time."]
        case .wait: ["wait CONDITION [within 10s]": "Wait until a condition is true, for 10 s unless given."]
        case .expect: ["expect CONDITION": "Fail unless a condition is true now."]
        case .when:
            [
                "when CONDITION do COMMAND":
                    "Run a command in the step that makes a condition true, before the node sends anything."
            ]
        case .tolerate: ["tolerate PROPERTY": "Continue when this property is broken, as the script intends."]
        case .forbid:
            [
                "forbid NAME…":
                    "In a task for students: refuse scripts with these commands, like boot or \"get KEY local\"."
            ]
        case .once: ["once CONDITION": "In a task for students: the condition was true at some time."]
        case .goal: ["goal \"TEXT\" [1,1,2]": "In a task: the screen's words for the goals below, and a log to draw."]
        case .hint:
            [
                "hint \"TEXT\"": "In a task: a sentence that students get only on request.",
                "hint \"TEXT\" when CONDITION [do COMMAND]": "The next step in this situation.",
                "hint warning|dead-end \"TEXT\" when CONDITION": "A hint that appears without a request.",
            ]
        case .solved: ["solved \"TEXT\"": "In a task: the sentence for a student who has solved it."]
        case .begin: ["begin COMMAND": "In a task: a line with which the screen begins each new script."]
        }
    }
}

extension ConditionName {
    fileprivate var help: KeyValuePairs<String, String> {
        switch self {
        case .leader: ["leader [N]": "A running node, or node N, leads in the latest term."]
        case .no: ["no leader": "No running node leads in the latest term."]
        case .role: ["role N \(forms(StateWord.self))": "Node N has this role."]
        case .term: ["term N >= COUNT": "The node's term. Comparisons are = != < <= > >=."]
        case .commit: ["commit N = COUNT": "The index of the last entry that the node knows to be committed."]
        case .applied: ["applied N = COUNT": "The index of the last entry in the node's store."]
        case .first: ["first N = COUNT": "The index of the first entry in the node's log."]
        case .last: ["last N = COUNT": "The index of the last entry in the node's log."]
        case .lastTerm: ["last-term N = COUNT": "The term of the last entry in the node's log."]
        case .snapshot: ["snapshot N >= COUNT": "The index of the last entry that the node's snapshot covers."]
        case .nextIndex:
            ["next-index N>N = COUNT": "A leader's nextIndex for a follower: the entry that it sends next."]
        case .matchIndex:
            [
                "match-index N>N = COUNT":
                    "A leader's matchIndex for a follower: the last entry that it knows to be there."
            ]
        case .log: ["log N = 1,1,2|empty": "The terms of the entries in the node's log."]
        case .vote: ["vote N = N|none": "The candidate that node N voted for in its term."]
        case .members:
            [
                "members N = 1,2,3":
                    "The voters in the node's log. True once they are committed and no change is in progress."
            ]
        case .value: ["value KEY = VALUE [on N]": "A key's value at the leader, or on node N."]
        case .entry:
            [
                "entry KEY = VALUE [on N]":
                    """
                The leader's log, or node N's, has a set or setnx with this value, committed or not. A setnx that has \
                lost counts too.
                """,
                "role any leader or log any = 1,2 or value KEY = VALUE on any":
                    "With any instead of N: true if it is true of at least one running node.",
            ]
        case .message: ["message N>N": "A message is on its way from one node to another."]
        case .cut: ["cut N>N": "The link from one node to another is cut."]
        case .result:
            ["result = \(Condition.results.joined(separator: "|")) [VALUE]": "The answer to the last client's command."]
        case .answered:
            ["answered get KEY or answered set KEY VALUE": "The last answer to a client is for this command."]
        case .acked: ["acked COUNT": "The number of writes that clients know to be done."]
        case .converged: ["converged": "All running members have the same log on disk, and have applied all of it."]
        case .stale: ["stale": "The last read missed a write that was acknowledged before the read began."]
        case .safe: ["safe": "No property of Raft was broken."]
        case .linearizable:
            [
                "linearizable":
                    "The answers to all clients fit one order of their calls. Reads that may be old, with leader or local, don't count."
            ]
        case .violation: ["violation PROPERTY": "This property was broken."]
        case .not:
            [
                "not CONDITION": "The condition is false.",
                "leader 2 and term 1 = 3": "With and: both conditions are true.",
            ]
        }
    }
}

extension HelpGroup {
    /// - Parameter help: Forms with their descriptions.
    fileprivate init(_ title: String, _ help: [(key: String, value: String)]) {
        self.init(title, help.map { HelpEntry($0.key, does: $0.value) })
    }
}

/// The words of `Choice` as alternatives: `ok|full`.
private func forms<Choice: CaseIterable & RawRepresentable<String>>(_: Choice.Type) -> String {
    Choice.allCases.map { $0.rawValue }.joined(separator: "|")
}
