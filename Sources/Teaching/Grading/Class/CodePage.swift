/// An encoding in which Windows writes the names in a zip archive. It depends on the system's language, and the archive
/// doesn't name it.
struct CodePage {
    /// The characters of the bytes from 128 on.
    private let upperHalf: [Unicode.Scalar]

    /// Code pages 437 (the format's default), 850 and 852 for western and central Europe, and 866 for Cyrillic.
    private static let all = [
        CodePage(
            "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
                + "└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}"),
        CodePage(
            "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐"
                + "└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}"),
        CodePage(
            "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐"
                + "└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u{ad}˝˛ˇ˘§÷¸°¨˙űŘř■\u{a0}"),
        CodePage(
            "АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯабвгдежзийклмноп░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
                + "└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀рстуфхцчшщъыьэюяЁёЄєЇїЎў°∙·√№¤■\u{a0}"),
    ]

    private init(_ upperHalf: String) { self.upperHalf = Array(upperHalf.unicodeScalars) }

    /// Chooses the code page in which the names look most like words. Different names stay different in each of them.
    init(for names: [[UInt8]]) {
        let scores = CodePage.all.map { page in names.reduce(0) { $0 + CodePage.letters(in: page.decoded($1)) } }
        self = CodePage.all[scores.firstIndex(of: scores.max() ?? 0) ?? 0]
    }

    func decoded(_ bytes: [UInt8]) -> String {
        String(String.UnicodeScalarView(bytes.map { $0 < 128 ? Unicode.Scalar($0) : upperHalf[Int($0) - 128] }))
    }

    /// Returns the number of letters beyond ASCII that fit the letter before them, in case and in alphabet.
    private static func letters(in name: String) -> Int {
        func isLatin(_ letter: Character) -> Bool { letter < "\u{370}" }
        return zip(" " + name, name).count { before, letter in
            guard !letter.isASCII, letter.isLetter else { return false }
            guard before.isLetter else { return letter.isUppercase || !isLatin(letter) }
            return isLatin(before) == isLatin(letter) && (letter.isLowercase || before.isUppercase)
        }
    }
}
