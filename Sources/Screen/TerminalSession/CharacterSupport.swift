import Platform

/// Whether a terminal shows all characters or only ASCII.
package struct CharacterSupport {
    /// Why only ASCII is drawn, in a few words; `nil` if all characters are.
    package let reason: String?

    /// The terminal's characters, as the locale or the variables name them.
    ///
    /// - Parameters:
    ///   - codeset: The characters of the locale in use.
    ///   - variable: Returns an environment variable.
    init(codeset: String, _ variable: (String) -> String?) {
        // The first of these that is set counts. A Mac sends `LC_CTYPE=UTF-8` over ssh, and others send a locale that
        // this machine lacks: what the name says about the terminal is true all the same.
        let chosen = ["LC_ALL", "LC_CTYPE", "LANG"].compactMap { name in
            variable(name).flatMap { $0.isEmpty ? nil : (name, $0) }
        }.first
        let name = chosen?.1.lowercased() ?? ""
        if let terminal = variable("TERM"), terminal.hasPrefix("linux") {
            // The fonts of Linux's text console have at most 512 characters, and few of the dashboard's signs.
            reason = "TERM=\(terminal)"
        } else if codeset == "UTF-8" || name.contains("utf-8") || name.contains("utf8") {
            reason = nil
        } else {
            reason = chosen.map { "\($0.0)=\($0.1)" } ?? "LANG isn't set"
        }
    }

    /// Sets the locale of the C library. ncurses knows the widths of characters only in a UTF-8 locale.
    package static func prepare() -> CharacterSupport {
        // Only the characters follow the locale. Dates in HTTP must stay English.
        setlocale(LC_CTYPE, "")
        let codeset = String(cString: nl_langinfo(Int32(CODESET)))
        if codeset != "UTF-8", setlocale(LC_CTYPE, "C.UTF-8") == nil { setlocale(LC_CTYPE, "en_US.UTF-8") }
        return CharacterSupport(codeset: codeset) { getenv($0).map { String(cString: $0) } }
    }
}
