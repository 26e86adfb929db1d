import Canvas
import Testing

struct BackgroundTests {
    @Test(
        "COLORFGBG names the background with its last number",
        arguments: [
            ("0;15", Background.light), ("0;default;7", .light), ("15;0", .dark), ("7;8", .dark), ("", nil),
            ("default;default", nil), ("0;231", nil),
        ])
    func variable(text: String, background: Background?) { #expect(Background(colorFGBG: text) == background) }

    @Test(
        "the terminal's answer names the background, wherever it is split, and presses no key",
        arguments: [
            ("11;rgb:ffff/ffff/ffff\u{1b}\\", Background.light), ("11;rgb:fd/f6/e3\u{7}", .light),
            ("11;rgb:0000/2b2b/3636\u{1b}\\", .dark), ("11;rgba:1e1e/1e1e/1e1e/ffff\u{7}", .dark),
            ("10;rgb:ffff/ffff/ffff\u{7}", nil), ("11;rgb:ffff\u{7}", nil),
        ])
    func answer(text: String, background: Background?) {
        let bytes = Array("\u{1b}]\(text)x".utf8)
        for split in 2..<bytes.count {
            var decoder = KeyDecoder()
            let keys = decoder.decode(bytes[..<split], at: 0) + decoder.decode(bytes[split...], at: 1_000)
            #expect(keys == [.character("x")])
            #expect(decoder.background == background)
        }
    }
}
