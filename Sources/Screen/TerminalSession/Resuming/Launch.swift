import Essentials

/// The way in which a dashboard was started.
package struct Launch: Decodable {
    /// The arguments to repeat.
    let arguments: [String]
    /// The program as a word of a command that works in any directory.
    let program: String
    package let resumed: SavedRun?
    /// The number after `--resume`.
    package var place: Int = 1
    /// A lesson on the command line that the resumed run doesn't have.
    package var ignoredLesson: String?

    package init(arguments: [String], program: String, resumed: SavedRun?) {
        self.arguments = arguments
        self.program = program
        self.resumed = resumed
    }

    /// The value for ``program``. Read it before the working directory changes.
    package static var currentProgram: String {
        let name = CommandLine.arguments[0]
        let isRelative = name.contains("/") && !name.hasPrefix("/")
        return (isRelative ? FileManager.default.currentDirectoryPath + "/" + name : name).shellWord
    }
}
