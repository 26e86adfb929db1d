import Dispatch
import HostLookup
import Synchronization
import Testing

struct HostLookupTests {
    @Test("a lookup that hangs delays no other name, and its retries share it")
    func hangingLookup() {
        let (release, answered) = (DispatchSemaphore(value: 0), DispatchSemaphore(value: 0))
        let asked = Mutex<[String]>([])
        let lookup = HostLookup { name in
            if name == "dead" { release.wait() }
            asked.withLock { $0.append(name) }
            return []
        }
        for name in ["dead", "dead", "living"] { lookup.lookUp(name) { _ in answered.signal() } }
        #expect(answered.wait(timeout: .now() + 120) == .success)
        release.signal()
        for _ in 1...2 { #expect(answered.wait(timeout: .now() + 120) == .success) }
        #expect(asked.withLock { $0 } == ["living", "dead"])
    }
}
