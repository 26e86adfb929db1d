import Canvas
import ClusterControl
import Dashboard
import DashboardState
import Platform
import RaftCore

// usage: views-benchmark traffic MINUTES | idle MINUTES | keys COUNT
//
// Opens each view after that much use, and presses keys there. Prints the slowest key of each view, with the
// milliseconds of CPU time up to the drawn screen. Tabs separate the three fields.

func keys(_ text: String) -> [Key] { text.map { .character($0) } }

let views: [(name: String, opening: [Key])] = [
    ("picture", []), ("details", keys("b")), ("time diagram", keys("D")), ("checks", keys("C")),
    ("a node's view", keys("2V")), ("futures", keys("O")), ("causes", keys("e")), ("rules", keys("!")),
    ("a node's page", keys("2") + [.enter]), ("History", keys("L")), ("Clients", keys("a")),
    ("Logs", [.tab] + keys("+")), ("Store", [.tab, .tab] + keys("+")),
]
let moves: [Key] =
    [.left, .left, .right, .up, .down, .pageUp, .pageDown, .home, .right] + keys(")) R((") + [.end] + keys("/12")
    + [.enter, .down, .escape]

/// In milliseconds. The benchmark has only one thread, and `clock` counts microseconds.
func cpuTime() -> Double { Double(clock()) / 1e3 }

func timeOfFrame(after message: DashboardMessage, in model: inout Model) -> Double {
    let start = cpuTime()
    _ = model.update(message)
    _ = model.view()
    return cpuTime() - start
}

var workload = Workload()
let amount = CommandLine.arguments.last.flatMap { Int($0) } ?? 1
switch CommandLine.arguments.dropFirst().first {
case "traffic": try workload.runTraffic(minutes: amount)
case "idle": workload.pass(.seconds(60) * Int64(amount))
case "keys": try workload.write(keys: amount)
default: throw CommandError("name traffic, idle or keys, and a number")
}
for (name, opening) in views {
    var model = workload.model
    var times: [(key: Key, milliseconds: Double)] = []
    for key in opening + moves {
        times.append((key, timeOfFrame(after: .key(key), in: &model)))
        // A key can start work that goes on in later frames.
        while model.run.keyCopy?.isCopying == true {
            times.append((key, timeOfFrame(after: .events([], now: model.run.presentNow), in: &model)))
        }
    }
    guard let slowest = times.max(by: { $0.milliseconds < $1.milliseconds }) else { continue }
    print(name, slowest.key, slowest.milliseconds, separator: "\t")
}
