/// A port of 127.0.0.1 that no program uses.
public enum FreePort {
    /// Returns a port that neither the system nor a cluster chooses by itself, so that it stays free until it is used.
    public static func any() -> Int {
        while true {
            let port = Int.random(in: 10_000..<20_000)
            if TestSocket.reserve(port: port), (try? TestSocket.listener(port: port)) != nil { return port }
        }
    }
}
