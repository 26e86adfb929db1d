import DashboardState
import Lessons
import RaftCore
import RaftEvents
import Script

@testable import Canvas
@testable import Dashboard

/// Draws moves from the table of actions and from the catalogue of commands.
///
/// Each walk favours a few commands. If all were equally likely, no walk would stay with one subject for long enough.
struct MoveSource {
    private var random: Generator
    private var writer: LineWriter
    private var favourites: [String] = []

    /// The names of all keys of a keyboard.
    private static let keyNames: [String] =
        Key.names.keys.sorted() + (0x21...0x7e).map { String(Unicode.Scalar(UInt8($0))) }
        + (0x41...0x5a).map { "Ctrl-\(Unicode.Scalar(UInt8($0)))" }

    static let callForms: [String] = LineWriter.forms.filter { $0.contains("KEY") }

    static func forms(with traits: Set<CommandName.Trait>) -> [String] {
        forms(of: CommandName.allCases.filter { !$0.traits.isDisjoint(with: traits) })
    }

    private static func forms(of names: [CommandName]) -> [String] {
        LineWriter.forms.filter { form in names.contains { $0.rawValue == form.prefix { $0 != " " } } }
    }

    init(seed: UInt64) {
        random = Generator(seed: seed)
        writer = LineWriter(seed: ~seed)
        let pools = [
            MoveSource.forms(of: [
                .kill, .power, .wipe, .pause, .salvage, .disk, .cut, .partition, .isolate, .loss, .hold,
            ]),
            MoveSource.forms(with: [.cutsLinks]),
            MoveSource.forms(of: [.heal, .release, .resume, .undo, .freeTimer]),
            MoveSource.forms(with: [.decidesLeader, .changesMembers]),
            MoveSource.callForms, MoveSource.callForms, LineWriter.forms,
        ]
        favourites = pools.map { random.choice($0) }
    }

    /// Returns the beginning of a walk: free use, or a change to the user's cluster and then another activity.
    mutating func opening(seed: UInt64) -> Walk {
        var walk = Walk(nodes: random.choice([3, 3, 4, 5, 5]), seed: seed, age: random.choice([0, 0, 8, 98, 998]))
        if random.chance(0.2) { walk.moves.append(.resize(Size(rows: 36, columns: 120))) }
        if random.chance(0.5) { walk.moves.append(.key("M")) }
        walk.moves += [.key("="), .wait(random.choice([1, 2, 6]))]
        let stories = Course.items.filter { $0.kind == .story }.map(\.name)
        let tasks = Course.items.filter { [.task, .exercise].contains($0.kind) }.map(\.name)
        switch seed % 10 {
        case 1, 6: walk.moves.append(.prompt("futures " + writer.board()))
        case 3: walk.moves.append(.open(random.choice(Lesson.names)))
        case 5: walk.moves.append(.open(random.choice(stories)))
        case 8: walk.moves.append(.open(random.choice(tasks)))
        default: break
        }
        if [3, 5].contains(seed % 10) {
            for _ in 0..<random.below(5) { walk.moves += [.wait(8), .key("n")] }
        }
        return walk
    }

    /// Returns what the user does next, and the pause after it.
    mutating func moves(in model: Model) -> [UserMove] {
        let pause = UserMove.wait(random.choice([0.5, 1.5, 4, 12]))
        if model.moment.isFrozen, !model.moment.isStaged, model.overlays.top == nil, random.chance(0.5) {
            return Array(repeating: .key("Right"), count: 6)
        }
        switch random.below(100) {
        case ..<3 where model.run.activity.isFreeUse:
            let lines = model.present.nodes.map { "get x local via \($0.id) as c\($0.id.rawValue)" }
            return [.burst(lines.joined(separator: ", ")), pause]
        case ..<14 where model.run.activity.savesCluster: return whatIf(in: model) + [pause]
        case ..<40: return [line(of: random.choice(favourites), in: model), pause]
        case ..<48: return [line(of: random.choice(LineWriter.forms), in: model), pause]
        case ..<60: return keys(among: Action.nodes + Action.links + Action.writes, in: model) + [pause]
        case ..<78: return keys(among: model.offeredActions, in: model) + [pause]
        case ..<90: return keys(among: Action.groups.flatMap(\.actions), in: model)
        case ..<94: return [.key(random.choice(MoveSource.keyNames))]
        case ..<97: return [.click(row: Int(random.below(26)), column: Int(random.below(85)))]
        case ..<99:
            let size = Size(rows: Int(random.below(70)), columns: Int(random.below(220)))
            return [.resize(size)] + moves(in: model) + [.resize(model.setup.size)]
        default: return [.leave]
        }
    }

    /// Returns a look back, and a change there.
    private mutating func whatIf(in model: Model) -> [UserMove] {
        let write: [UserMove] = random.chance(0.5) ? [.key("="), .wait(random.choice([1, 5]))] : []
        let back = Array(
            repeating: UserMove.key(random.choice(["Shift-Left", "Left"])), count: random.choice([1, 2, 3, 5]))
        let picks = Array(repeating: UserMove.key("*"), count: random.choice([1, 2, 3]))
        let changes: [[UserMove]] = [
            [.key("X"), .wait(12)], picks + [.key(random.choice(["x", "x", "d", "D", "c"])), .wait(1), .key("Space")],
            [line(of: random.choice(favourites), in: model)], keys(among: Action.nodes + Action.links, in: model),
        ]
        return (model.overlays.top == nil ? [] : [.key("Esc")]) + write + back + random.choice(changes)
    }

    mutating func line(of form: String, in model: Model) -> UserMove {
        let line = writer.line(of: form, in: model.present)
        return random.chance(0.4) ? .console(line) : .prompt(line)
    }

    /// Returns the keys of one action, as the help shows them: `x`, `r r`, or `c` and digits.
    private mutating func keys(among actions: [Action], in model: Model) -> [UserMove] {
        let escape: [UserMove] = model.overlays.isTyping ? [.key("Esc")] : []
        let possible = actions.filter { !$0.keys.isEmpty && $0.exists(model.moment) }
        guard !possible.isEmpty else { return escape }
        let action = random.choice(possible)
        let key = random.choice(action.keys)
        let press = MoveSource.keyNames.filter { Key(named: $0) == key }.map(UserMove.key)
        if action.help.form.hasSuffix(" 1-9") {
            let digit: [UserMove] = [.key("\(random.choice([1, 2, 3, 5]))"), .wait(0.5)]
            return escape + press + Array(repeating: digit, count: random.choice([1, 2, 3, 4])).joined()
        }
        return escape + press + (action.help.form.wholeMatch(of: /(.) \1/) == nil ? [] : press)
    }
}

extension Model {
    /// The actions whose keys are in the last two rows of the screen.
    var offeredActions: [Action] {
        let bar = screen.footer.keyBar
        let ids = (bar.lower + bar.upper).filter(\.button.isEnabled).compactMap(\.button.action)
        return overlays.top?.actions(at: moment).filter { ids.contains($0.id) }
            ?? ids.compactMap { KeyScope.at(moment).action($0, at: moment) }
    }
}
