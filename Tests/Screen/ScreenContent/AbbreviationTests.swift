import Canvas
import Drawing
import Effort
import Testing
import TestSupport
import TextColumns

struct AbbreviationTests {
    @Test(
        "a text keeps its difference, and then whole words",
        arguments: [
            ("user:1001:settings", "user:1002:settings", 9, "use…1001…"), ("1767225600123", "", 10, "176722…123"),
            ("config:region", "", 9, "co…region"),
            ("user:1001:settings←on", "user:1002:settings←on", 16, "user:1001:se…←on"),
            ("short", "shorter", 5, "short"),
        ] as [(String, String, Int, String)])
    func examples(text: String, neighbour: String, columns: Int, short: String) {
        #expect(text.abbreviated(to: columns, among: neighbour.isEmpty ? [] : [neighbour]) == short)
    }

    @Test("a cell is filled but never exceeded, and has more than an ellipsis", arguments: RealData.allCases)
    func fits(kind: RealData) {
        for seed in Effort.rounds(10, thorough: 300) {
            let texts = kind.texts(6, seed: seed)
            for columns in 3...40 {
                let short = texts[0].abbreviated(to: columns, among: texts)
                #expect(short.width <= columns && short.contains { $0 != "…" }, "\(short)")
                #expect(short.width >= min(texts[0].width, columns - 1), "\(short) in \(columns)")
            }
        }
    }

    @Test("different texts look different", arguments: RealData.allCases, [(2, 5), (5, 12), (40, 20)])
    func differs(kind: RealData, size: (count: Int, columns: Int)) {
        for seed in Effort.rounds(20, thorough: 500) {
            let texts = kind.texts(size.count, seed: seed)
            let cells = texts.map { $0.abbreviated(to: size.columns, among: texts) }
            #expect(Set(cells.map { $0.cut(to: size.columns) }).count == texts.count, "\(cells)")
        }
    }
}
