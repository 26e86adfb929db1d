import RaftEvents

/// Synonyms for the commands' main names.
package enum Vocabulary {
    /// Each main name with its other names. A name of two words comes before its first word.
    static let synonyms: KeyValuePairs<String, [String]> = [
        "set": ["put", "write", "store"],
        "get": ["read", "print"],
        "del": ["delete", "rm", "unset", "erase"],
        "incr": ["inc", "increment", "incrby"],
        "keys": ["ls", "list", "dump", "scan"],
        "kill": ["stop", "crash", "down", "fail", "shutdown", "shut down"],
        "revive": ["restart", "start", "recover", "up", "reboot", "bring back", "bring up"],
        "pause": ["suspend"],
        "resume": ["unpause", "continue", "play", "unfreeze", "wake"],
        "timeout": ["campaign"],
        "add": ["member add", "add node", "join"],
        "remove": ["member remove"],
        "cut": ["disconnect", "break", "unlink", "block", "cut off"],
        "heal": ["connect", "reconnect", "mend", "fix", "repair", "restore", "unblock", "unpartition", "rejoin"],
        "partition": ["split", "netsplit"],
        "latency": ["delay"],
        "slower": ["slow", "slow down"],
        "faster": ["fast", "speed up"],
        "status": [
            "state", "info", "show", "inspect", "view", "ps", "ping", "leader", "who", "members", "member list",
            "list nodes",
            "endpoint status", "term",
        ],
        "log": ["logs", "show log", "show logs"],
        "back": ["rewind", "go back"],
        "lesson": ["lessons", "demo", "tutorial", "course", "exercise", "story", "task", "tasks"],
        "clear": ["cls"],
        "help": ["h", "man", "commands"],
    ]

    /// Commands that have a form of their own in the help, and are read as another command.
    private static let spellings: [(name: String, others: [String], main: String)] = [
        ("decr", ["decrby", "decrement"], "incr"), ("exists", [], "get"),
    ]

    /// Words for things that the language doesn't have, with what to do instead.
    private static let advice: KeyValuePairs<String, [String]> = [
        "keys don't expire here, and del x deletes one": ["expire", "pexpire", "setex", "psetex", "ttl", "persist"],
        "a command has one key, and there are no transactions": ["multi", "exec", "mget", "mset"],
        "a value is text, and there are no hashes or lists: set user:1:name Ada": ["hset", "hget", "lpush"],
        "keys lists the keys, and del x deletes one": ["dbsize", "flushall", "flushdb"],
        "faq lists the frequent questions": ["f"],
        "Esc and then a shows the pane Clients, and Up recalls earlier lines": ["history", "clients"],
        "to check what has happened, type expect safe and linearizable": ["check", "verify"],
        "transfer 2 hands the leadership to n2": ["stepdown", "resign", "promote"],
        "the store has keys and values: set x 1, get x, del x, keys": ["select", "insert", "update"],
        "display time shows the time diagram": ["diagram", "timeline"],
        "display checks shows the checks of the last decision": ["checks"],
        "set x 1 sends a write to the leader": ["request", "propose", "append", "submit", "send", "client", "commit"],
        "get x reads a key, and the screen shows each node's store": ["watch"],
        "chaos on causes random faults, and chaos off ends them": ["nemesis"],
        "for two leaders, press Esc, and then M | |": ["two"],
        "kill 2 turns a node off, and revive 2 on": ["turn"],
    ]

    /// Returns the main name for a name of one or two words; `nil` if it is no synonym.
    static func mainName(for words: String) -> String? {
        let spelling = spelling(of: words)
        return spellings.first { $0.name == spelling }?.main ?? synonyms.first { $0.value.contains(words) }?.key
    }

    /// True for a lowercase name that versions before 0.7.0 don't have. Their scripts may use it as a key.
    static func isLater(_ word: String) -> Bool { word == "setnx" || spelling(of: word) != nil }

    /// Returns `decr` or `exists` for one of their names in lowercase; otherwise `nil`.
    static func spelling(of word: String) -> String? {
        spellings.first { $0.name == word || $0.others.contains(word) }?.name
    }

    /// Returns a word in lower case, or its main name if it is a synonym.
    package static func name(of word: String) -> String { mainName(for: word.lowercased()) ?? word.lowercased() }

    private static let synonymNames = synonyms.flatMap { $0.value } + spellings.flatMap { [$0.name] + $0.others }
    private static let allNames = Catalogue.allNames + ["exit"] + synonymNames + advice.flatMap { $0.value }

    /// Whether a command can begin with this text.
    package static func beginsCommand(_ text: String) -> Bool { allNames.contains { ($0 + " ").hasPrefix(text) } }

    /// Returns the error for a word that names no command.
    ///
    /// - Parameter names: The main names that are possible in this place.
    static func unknown(_ word: Token, among names: [String]) -> ScriptError {
        let lowered = word.name.lowercased()
        if let sentence = advice.first(where: { $0.value.contains(lowered) })?.key {
            return ScriptError("'\(word.text)' isn't a command: \(sentence)", column: word.column)
        }
        if let usage = Catalogue.usage(of: lowered) {
            return ScriptError("'\(word.text)' \(usage)", column: word.column)
        }
        let candidates = (names + synonymNames).filter { name in
            let main = mainName(for: name) ?? name
            return names.contains(main) && maySuggest(name, meaning: main, for: lowered)
        }
        let help = names.contains("help") ? "help" : "raft-tui help commands"
        let hint = Spelling.hint(for: lowered, among: candidates, otherwise: ": \(help) lists them")
        return ScriptError("unknown command '\(word.text)'" + hint, column: word.column)
    }

    /// A harmless word must not lead to harm: `cat` is no misspelling of `cut`. A command that stops something is
    /// suggested only if the word has lost, doubled or swapped a letter, and one that deletes data never is.
    private static func maySuggest(_ name: String, meaning main: String, for word: String) -> Bool {
        // Short synonyms are similar to too many words.
        guard name == main || name.count > 4 else { return false }
        guard let command = CommandName(rawValue: main) else { return true }
        if [.reset, .wipe, .salvage].contains(command) { return false }
        guard command.traits.contains(.mayHarm) else { return true }
        return word.first == name.first && word.count >= 3 && Set(word).isSubset(of: Set(name))
    }
}
