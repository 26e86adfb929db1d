import CommandLineIO
import HTTP
import HTTPAPI
import NodeForHTTP
import Platform

/// A node's HTTP server, which runs while the main thread does something else.
struct ServiceTask {
    /// The port on which it listens.
    let port: Int
    private let task: Task<Void, Never>
    private let end: Inbox<Void>

    /// Starts the server.
    ///
    /// - Throws: ``Failure`` if the address can't be used.
    init(_ node: any ServedNode, options: ServiceOptions) throws {
        let (listening, end) = (Inbox<Result<Int, Failure>>(), Inbox<Void>())
        task = Task {
            do {
                try await KeyValueService(node: node, options: options).run { listening.put(.success($0)) }
            } catch {
                listening.put(.failure(Failure("\(error)")))
            }
            end.put(())
        }
        self.end = end
        port = try listening.wait().get()
    }

    /// Stops the server. Returns when the port is free.
    func stop() {
        task.cancel()
        end.wait()
    }
}

extension Inbox {
    /// Blocks until there are items, and returns the first one.
    fileprivate func wait() -> Item {
        while true {
            if let item = take().first { return item }
            RealTime.wait(forReadable: [descriptor])
        }
    }
}
