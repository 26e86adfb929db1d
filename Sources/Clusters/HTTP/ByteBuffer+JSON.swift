import Essentials
import NIOCore

extension ByteBuffer {
    /// Encodes the body of a response. It ends with a newline, because curl prints it on a terminal.
    ///
    /// - Parameter hasLines: Whether each field of the object has a line of its own.
    package init(json body: some Encodable, hasLines: Bool = false) {
        guard let data = try? JSONEncoder.sorted(hasLines: hasLines).encode(body) else {
            preconditionFailure("can't encode \(body)")
        }
        self.init(string: String(decoding: data, as: UTF8.self) + "\n")
    }
}
