import Platform
import Script

/// A command line that may have been copied from a slide or a mail, where `--` has become a long dash.
enum PastedArguments {
    /// Returns the arguments as they were typed. Names of files, and all that follows `--`, stay as they are.
    static func typed(_ arguments: [String], isFile: (String) -> Bool = { access($0, F_OK) == 0 }) -> [String] {
        let end = arguments.firstIndex(of: "--") ?? arguments.endIndex
        return arguments[..<end].map { argument in
            let option = argument.prefix { $0 != "=" }
            guard option.first.map(Typography.isDash) == true, Typography.hyphenated(option) != option,
                !isFile(argument)
            else { return argument }
            let name = Typography.hyphenated(option.drop(while: Typography.isDash))
            // Go's options, single letters and negative numbers have one hyphen.
            let isShort = arguments.first == "go" || name.count < 2 || name.first?.isLetter != true
            return (isShort ? "-" : "--") + name + argument.dropFirst(option.count)
        } + arguments[end...]
    }

    /// Returns a sentence about a sign that the shell has passed on as a letter; `nil` if there is none.
    static func warning(about argument: String) -> String? {
        if argument.split(separator: "=", maxSplits: 1).contains(where: { $0.first.map("‘’‚“”„".contains) == true }) {
            return "\(argument) has a curly quote, which the shell takes for a letter: type ' or \" instead"
        }
        if argument.contains("\u{a0}") { return "'\(argument)' has a no-break space: type a plain space instead" }
        let isRange = argument.contains("…") && argument.allSatisfy { $0 == "…" || $0.isNumber }
        return isRange ? "\(argument) has an ellipsis: type three dots instead" : nil
    }
}
