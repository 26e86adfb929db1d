import Canvas
import Testing
import TextColumns

struct ColumnTests {
    @Test("padding counts a wide letter twice, and never cuts a text")
    func padding() {
        #expect(["", "王", "long"].map { $0.padded(to: 3) } == ["   ", "王 ", "long"])
        #expect(["ab", "abc", "long"].map { $0.padded(to: 3, gap: 1) } == ["ab ", "abc ", "long "])
        #expect(["7", "1234"].map { $0.rightAligned(in: 3, filler: "0") } == ["007", "1234"])
    }

    @Test("each column of a table is as wide as its widest cell, also if a row is short")
    func table() {
        let rows = [["name"], ["王小明", "1", ""], ["Al", "10", "late"]]
        #expect(rows.tableLines == ["name", "王小明  1", "Al      10  late"])
    }
}
