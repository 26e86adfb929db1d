/// Counts a script's errors that don't stop the script.
struct Flaws {
    var refusals: Int = 0
    var warnings: Int = 0
    /// The calls for which the script has waited, and that got an error or no answer.
    var failedCalls: Int = 0
    /// Those of them whose result the next line doesn't check.
    var uncheckedFailedCalls: Int = 0
    /// The transfers and changes of members that have failed. The script doesn't wait for them.
    var failedCommands: Int = 0

    var isEmpty: Bool { refusals + warnings + failedCalls + failedCommands == 0 }
}
