import Essentials
import OutsideView

/// A line of the recorder in `recorder.go`.
struct LabLine {
    /// Nanoseconds since the recording began.
    var at: Int64
    /// The test that has made the network.
    var test: String?
    /// Whether lines are missing from here on.
    var isGap: Bool
    /// An end that was made, and the goroutine that has made it or started the server ``up``.
    var made: LabName?
    var by: Int?
    /// A server that was started, or stopped.
    var up: LabName?
    var down: LabName?
    /// The end that makes a call, is connected to ``server``, or is switched on or off.
    var end: LabName?
    var server: LabName?
    var isEnabled: Bool?
    var call: Int?
    var method: String?
    /// Whether the call has got an answer.
    var ok: Bool?
    /// The number of the type definitions that ``message`` needs, or has.
    var types: Int?
    /// The arguments of a call, or its answer, in Go's encoding gob or as JSON.
    var message: [UInt8]?
    var isJSON: Bool

    /// Returns the name of the answers to a method.
    static func answerName(of method: String) -> String { "\(method) reply" }

    /// `nil` if the line is no JSON, or has no time.
    init?(_ line: some Collection<UInt8>) {
        guard let value = JSONValue(line), let time = value["at"]?.int else { return nil }
        at = Int64(time)
        test = value["test"]?.string
        isGap = value["isGap"]?.bool ?? false
        made = value["made"].map(LabName.init)
        by = value["by"]?.int
        up = value["up"].map(LabName.init)
        down = value["down"].map(LabName.init)
        end = value["end"].map(LabName.init)
        server = value["server"].map(LabName.init)
        isEnabled = value["isEnabled"]?.bool
        call = value["call"]?.int
        method = value["method"]?.string
        ok = value["ok"]?.bool
        types = value["types"]?.int
        isJSON = value["isJSON"]?.bool ?? false
        message = value["message"]?.string.flatMap { Data(base64Encoded: $0) }.map { [UInt8]($0) }
    }
}

/// The name of a server or an end: a number or a text.
struct LabName: Hashable, Sendable {
    var text: String

    init(_ value: JSONValue) { text = value.plainText }
}
