import KeyValue
import RaftCore
import RaftEvents
import Script

/// Replaces the nodes, keys and values that a script names, also in its sentences.
struct ScriptRenaming {
    var node: (NodeID) -> NodeID
    var key: (Bytes) -> Bytes
    var value: (Bytes) -> Bytes

    func callAsFunction(_ script: Script) -> Script {
        let keys = Set(script.writes.map { Word.quoted($0.key) })
        return Script(script.statements.map { Statement(line: $0.line, kind: self($0.kind, keys: keys)) })
    }

    private func callAsFunction(_ kind: Statement.Kind, keys: Set<String> = []) -> Statement.Kind {
        switch kind {
        case .title(let text): .title(sentence(text, keys: keys))
        case .say(let text): .say(sentence(text, keys: keys))
        case .guidance(let guidance): .guidance(self(guidance, keys: keys))
        case .once(let condition): .once(self(condition))
        case .expect(let condition): .expect(self(condition))
        case .wait(let condition, let timeout): .wait(self(condition), within: timeout)
        case .when(let condition, let command): .when(self(condition), self(command))
        case .command(let command): .command(self(command))
        case .shorthand(.heal(let node)): .shorthand(.heal(self(node)))
        case .display(.view(let node)): .display(.view(self.node(node)))
        case .display(.checks(let node?)): .display(.checks(self.node(node)))
        case .source, .cluster, .display, .move, .boot, .tolerate, .forbid, .ask, .sleep, .shorthand: kind
        }
    }

    private func callAsFunction(_ guidance: Guidance, keys: Set<String>) -> Guidance {
        switch guidance {
        case .hint(var hint):
            hint.text = sentence(hint.text, keys: keys)
            hint.condition = hint.condition.map { self($0) }
            hint.move = hint.move.map { self($0) }
            return .hint(hint)
        case .goal(let text, let log): return .goal(sentence(text, keys: keys), log: log)
        case .solved(let text): return .solved(sentence(text, keys: keys))
        case .begin(let kind): return .begin(self(kind))
        }
    }

    // MARK: - Sentences

    /// Renames lines of scripts between backticks, and the words outside them.
    private func sentence(_ text: String, keys: Set<String>) -> String {
        text.split(separator: "`", omittingEmptySubsequences: false).enumerated().map { index, part in
            guard index % 2 == 1, let kind = try? Statement.Kind(parsing: String(part), nodes: nil) else {
                return words(String(part), keys: keys)
            }
            return self(kind).description
        }.joined(separator: "`")
    }

    /// Renames `n1`, `KEY = VALUE`, and keys of one letter. Longer keys, and `a`, may be ordinary words.
    private func words(_ text: String, keys: Set<String>) -> String {
        let marks = ".,:;!?()'"
        let parts = text.split(separator: " ", omittingEmptySubsequences: false).map { word in
            let before = word.prefix { marks.contains($0) }
            let core = word.dropFirst(before.count).prefix { !marks.contains($0) }
            return (before: String(before), core: String(core), behind: String(word[core.endIndex...]))
        }
        func isWrite(at index: Int) -> Bool {
            index >= 0 && index + 2 < parts.count && keys.contains(parts[index].core) && parts[index + 1].core == "="
        }
        return parts.enumerated().map { index, part in
            var core = part.core
            if isWrite(at: index - 2) {
                core = Word.quoted(value(Bytes(core.utf8)))
            } else if isWrite(at: index) || core.count == 1 && !"aAI".contains(core) && keys.contains(core) {
                core = Word.quoted(key(Bytes(core.utf8)))
            } else if core.hasPrefix("n"), let id = UInt8(core.dropFirst()).flatMap({ NodeID(rawValue: $0) }) {
                core = node(id).description
            }
            return part.before + core + part.behind
        }.joined(separator: " ")
    }

    // MARK: - Conditions

    private func callAsFunction(_ condition: Condition) -> Condition {
        switch condition {
        case .leads(let id): .leads(node(id))
        case .role(let subject, let standing): .role(self(subject), standing)
        case .number(let number, let subject, let comparison, let count):
            .number(number, self(subject), comparison, count)
        case .node(let subject, let isEqual, let state): .node(self(subject), isEqual: isEqual, self(state))
        case .key(let name, let isEqual, let content, let store, let subject):
            .key(key(name), isEqual: isEqual, value(content), store, on: subject.map { self($0) })
        case .message(let link): .message(ClusterState.LinkID(from: node(link.from), to: node(link.to)))
        case .progress(let index, let link, let comparison, let value):
            .progress(index, ClusterState.LinkID(from: node(link.from), to: node(link.to)), comparison, value)
        case .cut(let link): .cut(ClusterState.LinkID(from: node(link.from), to: node(link.to)))
        case .answered(let name, let content): .answered(key(name), content.map { value($0) })
        case .result(let isEqual, let name, let detail):
            .result(isEqual: isEqual, name, detail.map { self.detail($0, ofResult: name) })
        case .not(let inner): .not(self(inner))
        case .and(let one, let other): .and(self(one), self(other))
        case .leader, .acknowledged, .converged, .stale, .safe, .linearizable, .violation: condition
        }
    }

    private func detail(_ detail: Bytes, ofResult name: String) -> Bytes {
        if name == "ok" || name == "mismatch" { return value(detail) }
        let leader = UInt8(String(decoding: detail, as: UTF8.self)).flatMap { NodeID(rawValue: $0) }
        return leader.map { Bytes("\(node($0).rawValue)".utf8) } ?? detail
    }

    private func callAsFunction(_ subject: Condition.Subject) -> Condition.Subject {
        if case .node(let id) = subject { .node(node(id)) } else { subject }
    }

    private func callAsFunction(_ state: Condition.NodeValue) -> Condition.NodeValue {
        switch state {
        case .log: return state
        case .vote(let candidate): return .vote(candidate.map(node))
        case .members(let voters):
            var renamed = NodeSet()
            for voter in voters { renamed.insert(node(voter)) }
            return .members(renamed)
        }
    }

    // MARK: - Commands

    private func callAsFunction(_ command: Command) -> Command {
        switch command {
        case .client(var client):
            (client.request, client.via) = (self(client.request), client.via.map { self($0) })
            return .client(client)
        case .nodes(let action, let nodes): return .nodes(action, self(nodes))
        case .links(let change, let links): return .links(change, links.map { self($0) })
        case .latency(let id, let range): return .latency(self(id), range)
        case .loss(let id, let share): return .loss(self(id), share)
        case .partition(let groups): return .partition(groups.map { self($0) })
        case .isolate(let id): return .isolate(self(id))
        case .messages(let action, .oldest(let link, let count)):
            return .messages(action, .oldest(self(link), count: count))
        case .messages(let action, .newest(let link)): return .messages(action, .newest(self(link)))
        case .members(let added, let removed): return .members(adding: added.map(node), removing: self(removed))
        case .transfer(let id): return .transfer(self(id))
        case .defragment(let id): return .defragment(self(id))
        case .noop(let node, let count): return .noop(self([node])[0], count: count)
        case .timer(let node, let delay): return .timer(self([node])[0], delay)
        case .align(let nodes): return .align(self(nodes))
        case .disk(let id, let condition): return .disk(self(id), condition)
        case .messages(_, .numbered), .compact, .rule, .option, .freeze, .thaw, .step, .speed, .load, .undo, .reset,
            .chaos:
            return command
        }
    }

    private func callAsFunction(_ request: Request) -> Request {
        switch request {
        case .write(.set(let name, let content)): .write(.set(key: key(name), value: value(content)))
        case .write(.setIfAbsent(let name, let content)): .write(.setIfAbsent(key: key(name), value: value(content)))
        case .write(.delete(let name)): .write(.delete(key: key(name)))
        case .write(.increment(let name, let count)): .write(.increment(key: key(name), by: count))
        case .write(.compareAndSet(let name, let old, let new)):
            .write(.compareAndSet(key: key(name), old: value(old), new: value(new)))
        case .get(let name, let mode): .get(key: key(name), mode)
        case .keys: request
        }
    }

    private func callAsFunction(_ reference: NodeReference) -> NodeReference {
        if case .node(let id) = reference { .node(node(id)) } else { reference }
    }

    /// The result is sorted, because the old order would show the permutation.
    private func callAsFunction(_ references: [NodeReference]) -> [NodeReference] {
        let ids = references.compactMap { if case .node(let id) = $0 { node(id) } else { nil } }
        return references.filter { $0 == .leader } + ids.sorted().map { .node($0) }
    }

    private func callAsFunction(_ link: LinkReference) -> LinkReference {
        LinkReference(from: self(link.from), to: self(link.to), isBothWays: link.isBothWays)
    }
}
