import Essentials
import OutsideView
import RaftCore
import Testing

struct JSONValueTests {
    /// A random value, and its text with random white space and escapes.
    private func draw(_ random: inout Generator, depth: Int = 0) -> (JSONValue, String) {
        let space = ["", "", " ", "\n\t"][Int(random.below(4))]
        switch random.below(depth > 4 ? 5 : 7) {
        case 0: return (.null, "null" + space)
        case 1: return (.bool(true), space + "true")
        case 2:
            let number = Int(truncatingIfNeeded: random.next() >> random.below(64))
            return (.int(number), "\(number)\(space)")
        case 3: return (.number(-0.25), "-2.5e-1")
        case 4:
            let parts = (0..<random.below(5)).map { _ in
                [("a", "a"), ("\n", "\\n"), ("é", "é"), ("😀", "\\ud83d\\ude00"), ("\"", "\\\""), ("\u{1}", "\\u0001")][
                    Int(random.below(6))]
            }
            return (.text(parts.map(\.0).joined()), "\"\(parts.map(\.1).joined())\"")
        case 5:
            let values = (0..<random.below(4)).map { _ in draw(&random, depth: depth + 1) }
            return (.list(values.map(\.0)), "[\(space)\(values.map(\.1).joined(separator: ","))]")
        default:
            let values = (0..<random.below(4)).map { _ in draw(&random, depth: depth + 1) }
            let fields = values.enumerated().map { JSONValue.Field(name: "f\($0)", value: $1.0) }
            let texts = values.enumerated().map { "\"f\($0)\":\(space)\($1.1)" }
            return (.object(fields), "{\(texts.joined(separator: "\(space),"))}")
        }
    }

    @Test("every JSON text is parsed to its value")
    func parses() {
        var random = Generator(seed: 1)
        for _ in 0..<3_000 {
            let (value, text) = draw(&random)
            #expect(JSONValue(Array(text.utf8)) == value, "\(text)")
        }
    }

    @Test("damaged texts are parsed as Foundation parses them, or rejected")
    func damaged() {
        var random = Generator(seed: 2)
        for _ in 0..<10_000 {
            var bytes = Array(draw(&random).1.utf8)
            for _ in 0...random.below(3) where !bytes.isEmpty {
                let place = Int(random.below(UInt64(bytes.count)))
                if random.below(2) == 0 {
                    bytes.remove(at: place)
                } else {
                    bytes[place] = Array("{}[],:\"\\0e-.u \u{1}".utf8)[Int(random.below(15))]
                }
            }
            // Foundation is also right about what isn't JSON. This parser accepts numbers like 01.
            let isValid = (try? JSONDecoder().decode(Anything.self, from: Data(bytes))) != nil
            #expect(!isValid || JSONValue(bytes) != nil, "\(String(decoding: bytes, as: UTF8.self))")
        }
    }

    @Test("a text that is nested too deeply is rejected")
    func nested() {
        let deep = String(repeating: "[", count: 100_000)
        #expect(JSONValue(Array(deep.utf8)) == nil)
        #expect(JSONValue(Array("[[1]] x".utf8)) == nil && JSONValue([UInt8]()) == nil)
    }

    /// Any value. `JSONDecoder` checks numbers and texts only when they are read.
    private struct Anything: Decodable {
        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            if value.decodeNil() || (try? value.decode(Bool.self)) != nil || (try? value.decode(String.self)) != nil
                || (try? value.decode(Double.self)) != nil || (try? value.decode([Anything].self)) != nil
            {
                return
            }
            _ = try value.decode([String: Anything].self)
        }
    }
}
