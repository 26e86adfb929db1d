import ClusterControl
import Futures
import Homework
import Lessons
import RaftCore
import Script

/// The part after `#` in a link to the browser's dashboard, such as `v1&lesson=commit&step=3`.
///
/// Links stay in slides and course pages for years: every later version must open those of `v1`. Unknown fields are
/// ignored, so that new ones can be added without a new version.
package struct PageLink: Hashable, Sendable, CustomStringConvertible {
    package enum Content: Hashable, Sendable {
        /// A cluster to use freely.
        case cluster
        /// A lesson's name, or a line `futures` with logs.
        case lesson(String)
        case task(String)
        /// The text of a script.
        case script(String)
    }

    package let content: Content
    /// The step at which a lesson or a script begins.
    package var step = 1
    /// The seed of the simulation; `nil` for the page's own choice.
    package var seed: UInt64?

    /// The variant of a task.
    package var variant: TaskVariant?
    /// A student's script for a task.
    package private(set) var work: String?

    /// The size of the largest script, in bytes.
    package static let scriptMax: Int = Draft.sizeMax
    private static let version = "v1"
    private static let tooLarge = CommandError("the script is too large for a link: shorten it to \(scriptMax) bytes")

    /// - Throws: ``CommandError`` if a script is too large.
    package init(
        _ content: Content, _ variant: TaskVariant? = nil, work: String? = nil, step: Int = 1, seed: UInt64? = nil
    ) throws(CommandError) {
        if case .script(let text) = content, text.utf8.count > PageLink.scriptMax { throw PageLink.tooLarge }
        if work?.utf8.count ?? 0 > PageLink.scriptMax { throw PageLink.tooLarge }
        (self.content, self.variant, self.work, self.step, self.seed) = (content, variant, work, step, seed)
    }

    package init(parsing text: String) throws(CommandError) {
        guard text.utf8.count <= 3 * PageLink.scriptMax else { throw PageLink.tooLarge }
        // Mail programs take a sentence's punctuation into the link, and editors leave `&amp;` in it.
        var link = text[...]
        while let last = link.last, ".,;:!?)]>\"'".contains(last) { link.removeLast() }
        let parts = link.split { $0 == "&" }.map { part in
            var part = part
            while part.hasPrefix("amp;") { part = part.dropFirst(4) }
            return part
        }
        guard parts.isEmpty || parts[0] == PageLink.version else {
            throw CommandError("this page opens links that begin with #v1: correct the link, or use a newer page")
        }
        func field(_ name: String) -> String? {
            parts.first { $0.hasPrefix(name + "=") }.map { String($0.dropFirst(name.count + 1)) }
        }
        func number(_ name: String) throws(CommandError) -> UInt64? {
            guard let text = field(name) else { return nil }
            guard let number = UInt64(text) else { throw CommandError("\(name) in this link must be a number") }
            return number
        }
        // The length comes first, because chats and mails cut long links.
        func content(_ name: String, length: String) throws(CommandError) -> String? {
            let length = try number(length)
            guard length != nil || field(name) != nil else { return nil }
            guard let bytes = PageLink.decoded(field(name) ?? ""), length == nil || length == UInt64(bytes.count) else {
                throw CommandError("the \(name) in this link is cut off or damaged: ask for the whole link")
            }
            return String(decoding: bytes, as: UTF8.self)
        }
        let logs = field("futures").map { "futures " + String($0.map { $0 == "+" ? " " : $0 }) }
        var named = (field("lesson") ?? logs).map { Content.lesson($0) } ?? field("task").map { .task($0) } ?? .cluster
        if case .lesson(let name) = named, let item = Course.item(named: name), item.task != nil {
            named = .task(item.shortName)
        }
        var variant: TaskVariant?
        guard field("variant") == nil || field("v") != nil else {
            throw CommandError("a variant can't be typed into a link: make it with raft-tui link --variant")
        }
        if let word = try content("variant", length: "v") { variant = try TaskVariant(word) }
        try self.init(
            try content("script", length: "bytes").map { .script($0) } ?? named, variant,
            work: try content("work", length: "w"), step: max(1, Int(clamping: try number("step") ?? 1)),
            seed: try number("seed"))
    }

    package var description: String {
        func field(_ name: String, length: String, _ text: String?) -> String {
            text.map { "&\(length)=\($0.utf8.count)&\(name)=\(PageLink.encoded(Array($0.utf8)))" } ?? ""
        }
        let options =
            (step > 1 ? "&step=\(step)" : "") + (seed.map { "&seed=\($0)" } ?? "")
            + field("variant", length: "v", variant?.word) + field("work", length: "w", work)
        return switch content {
        case .cluster: PageLink.version + options
        case .lesson(let line) where line.hasPrefix("futures "):
            "\(PageLink.version)&futures=\(String(line.dropFirst(8).map { $0 == " " ? "+" : $0 }))\(options)"
        case .lesson(let name): "\(PageLink.version)&lesson=\(name)\(options)"
        case .task(let name): "\(PageLink.version)&task=\(name)\(options)"
        case .script(let text): PageLink.version + options + field("script", length: "bytes", text)
        }
    }

    /// Returns the script that the link names or contains; `nil` for a cluster. A lesson is that for a student alone.
    package func script() throws(CommandError) -> Script? {
        let text: String
        switch content {
        case .cluster: return nil
        case .lesson(let line) where line.hasPrefix("futures "):
            if let board = Board(line: line) { return try Script(startingWith: board) }
            text = line
        case .lesson(let name):
            text = try PageLink.builtIn(name, among: Lesson(named: name).map { [$0] } ?? Lesson.all).textForStudent
        case .task(let name):
            if let variant, let task = HomeworkTask(named: name) { return try variant.of(task) }
            if variant == nil, let task = Course.item(named: name)?.task { return task }
            text = try PageLink.builtIn(name, among: HomeworkTask.all).text
        case .script(let own): text = own
        }
        let script: Script
        do { script = try Script(parsing: text, nodes: Script.defaultNodes) } catch {
            throw CommandError("the script, \(error)")
        }
        guard let variant else { return script }
        guard script.isOnlyTask else { throw CommandError("only a task has variants: add a line with forbid to it") }
        return try variant.of(script)
    }

    private static func builtIn<Kind: BuiltInScript>(_ name: String, among all: [Kind]) throws(CommandError) -> Kind {
        if let found = all.first(where: { $0.name == name }) { return found }
        throw CommandError(
            "no \(Kind.kind) is called '\(name.prefix(40))': use one of \(Kind.names.joined(separator: ", "))")
    }

    // MARK: - Base 64 for URLs, without padding (RFC 4648, 5). The browser's build has no Foundation.

    private static let digits = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

    private static func encoded(_ bytes: [UInt8]) -> String {
        let numbers = regrouped(bytes + [0], from: 8, to: 6).prefix((bytes.count * 8 + 5) / 6)
        return String(decoding: numbers.map { digits[Int($0)] }, as: UTF8.self)
    }

    private static func decoded(_ text: String) -> [UInt8]? {
        let letters = text.utf8.filter { $0 != UInt8(ascii: "=") }
        let numbers = letters.compactMap { letter in digits.firstIndex(of: letter).map { UInt8($0) } }
        return numbers.count == letters.count ? regrouped(numbers, from: 6, to: 8) : nil
    }

    /// Divides the bits of numbers into numbers of another width. Bits that are left over are dropped.
    private static func regrouped(_ numbers: [UInt8], from old: Int, to new: Int) -> [UInt8] {
        var (result, bits, count) = ([UInt8](), UInt32(0), 0)
        for number in numbers {
            (bits, count) = (bits << old | UInt32(number), count + old)
            while count >= new {
                count -= new
                result.append(UInt8(bits >> count & (1 << new - 1)))
            }
        }
        return result
    }
}
