// What Swift on a Mac adds to Apple's C headers: macros, and functions with a variable number of arguments. Only their
// types matter here.

public var errno: Int32 {
    get { fatalError() }
    set {}
}

public func open(_ path: UnsafePointer<CChar>, _ flags: Int32) -> Int32 { fatalError() }
public func open(_ path: UnsafePointer<CChar>, _ flags: Int32, _ mode: mode_t) -> Int32 { fatalError() }
public func fcntl(_ file: Int32, _ command: Int32) -> Int32 { fatalError() }
public func fcntl(_ file: Int32, _ command: Int32, _ argument: Int32) -> Int32 { fatalError() }
public func ioctl(_ file: Int32, _ request: UInt, _ argument: UnsafeMutableRawPointer) -> Int32 { fatalError() }

// The compiler has these built in, so they are missing among the headers' declarations.
public func free(_ memory: UnsafeMutableRawPointer!) {}
public func memcmp(_ one: UnsafeRawPointer!, _ other: UnsafeRawPointer!, _ count: Int) -> Int32 { fatalError() }

public var TIOCGWINSZ: UInt { fatalError() }
public var QOS_CLASS_UTILITY: qos_class_t { fatalError() }
public var CLOCK_MONOTONIC: clockid_t { _CLOCK_MONOTONIC }
public var CLOCK_REALTIME: clockid_t { _CLOCK_REALTIME }
public var SIG_DFL: sig_t? { nil }
public var SIG_IGN: sig_t { fatalError() }
