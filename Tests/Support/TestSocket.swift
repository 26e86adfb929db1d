import Platform
import Testing

/// A TCP socket on 127.0.0.1 with blocking calls, which give up after a minute.
package final class TestSocket {
    private struct EndOfInput: Error {}

    private let descriptor: Int32
    private var unread: [UInt8] = []
    private var isClosed = false

    private init(_ descriptor: Int32) throws {
        self.descriptor = descriptor
        try #require(descriptor >= 0)
        var timeout = timeval(tv_sec: 60, tv_usec: 0)
        for option in [SO_RCVTIMEO, SO_SNDTIMEO] {
            setsockopt(descriptor, SOL_SOCKET, option, &timeout, socklen_t(MemoryLayout<timeval>.size))
        }
    }

    deinit { close() }

    /// Listens on `port`; by default on any free port.
    package static func listener(port: Int = 0) throws -> TestSocket {
        let socket = try TestSocket(Platform.socket(AF_INET, System.streamSocket, 0))
        let isBound = socket.withAddress(port: port) { bind(socket.descriptor, $0, $1) == 0 }
        guard isBound, listen(socket.descriptor, 16) == 0 else { throw SystemError() }
        return socket
    }

    /// Keeps all other tests, also those of other processes, from reserving a port. Returns false if one has. The UDP port
    /// of the same number serves as the lock.
    static func reserve(port: Int) -> Bool {
        guard let socket = try? TestSocket(Platform.socket(AF_INET, System.datagramSocket, 0)),
            socket.withAddress(port: port, { bind(socket.descriptor, $0, $1) == 0 })
        else { return false }
        // It stays open until the process ends.
        socket.isClosed = true
        return true
    }

    /// Connects to a port of this machine.
    package convenience init(to port: Int) throws {
        try self.init(Platform.socket(AF_INET, System.streamSocket, 0))
        guard withAddress(port: port, { connect(descriptor, $0, $1) == 0 }) else { throw SystemError() }
    }

    package func accept() throws -> TestSocket { try TestSocket(Platform.accept(descriptor, nil, nil)) }

    /// The port of a listener.
    package var port: Int {
        var (address, size) = (sockaddr_in(), socklen_t(MemoryLayout<sockaddr_in>.size))
        withUnsafeMutablePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { _ = getsockname(descriptor, $0, &size) }
        }
        return Int(in_port_t(bigEndian: address.sin_port))
    }

    /// Ends both directions, so that the other side notices.
    package func close() {
        guard !isClosed else { return }
        isClosed = true
        shutdown(descriptor, Int32(SHUT_RDWR))
        Platform.close(descriptor)
    }

    package func write(_ text: String) throws { try write(Array(text.utf8)) }

    /// Writes until the other side closes the connection.
    package func write(_ bytes: [UInt8]) throws {
        var rest = bytes[...]
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { send(descriptor, $0.baseAddress, $0.count, Int32(MSG_NOSIGNAL)) }
            if count < 0, [EPIPE, ECONNRESET].contains(errno) { return }
            try #require(count > 0)
            rest = rest.dropFirst(count)
        }
    }

    /// True when the other side has closed the connection, with nothing more to read.
    package func isAtEnd() -> Bool {
        var byte: UInt8 = 0
        let count = recv(descriptor, &byte, 1, 0)
        return unread.isEmpty && (count == 0 || count < 0 && errno == ECONNRESET)
    }

    /// Throws if the connection ends first. That is no failure of the test, if the caller expects it.
    package func read(_ count: Int) throws -> [UInt8] {
        while unread.count < count {
            var block = [UInt8](repeating: 0, count: 1 << 16)
            let added = recv(descriptor, &block, block.count, 0)
            guard added >= 0 else { throw SystemError() }
            guard added > 0 else { throw EndOfInput() }
            unread += block.prefix(added)
        }
        defer { unread.removeFirst(count) }
        return Array(unread.prefix(count))
    }

    /// Reads a line, and returns it without its end.
    package func readLine() throws -> String {
        var line: [UInt8] = []
        while line.last != UInt8(ascii: "\n") { line += try read(1) }
        return String(decoding: line, as: UTF8.self).filter { !$0.isNewline }
    }

    /// Reads the lines of a request or a response before its body.
    package func readHead() throws -> [String] {
        var lines = [try readLine()]
        while let last = lines.last, !last.isEmpty { lines.append(try readLine()) }
        return lines.dropLast()
    }

    /// Reads a part of a chunked body.
    package func readChunk() throws -> [UInt8] {
        let count = try #require(Int(try readLine(), radix: 16))
        defer { _ = try? read(2) }
        return try read(count)
    }

    /// Writes a part of a chunked body.
    package func writeChunk(_ bytes: [UInt8]) throws {
        try write("\(String(bytes.count, radix: 16))\r\n")
        try write(bytes + [13, 10])
    }

    private func withAddress<Result>(port: Int, _ use: (UnsafePointer<sockaddr>, socklen_t) -> Result) -> Result {
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = in_port_t(port).bigEndian
        address.sin_addr.s_addr = UInt32(INADDR_LOOPBACK).bigEndian
        return withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { use($0, socklen_t(MemoryLayout<sockaddr_in>.size)) }
        }
    }
}
