/// The reasons for which `run` and `--plain` fail if a line has had no effect.
package enum MissedEffect {
    package static func refused(_ line: String, because reason: String) -> String { "\(line) was refused: \(reason)" }

    package static func unanswered(_ line: String) -> String {
        "\(line) got no answer: if that is intended, add the line expect result = unknown"
    }
}
