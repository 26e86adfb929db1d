import CNodeClock
import ClusterTime
import Essentials
import Platform
import RaftCore

/// The clock that a cluster shares with the processes of its nodes. A library that the dynamic linker loads into them
/// makes them follow it.
final class NodeClock {
    private let page: UnsafeMutablePointer<node_clock_page>
    /// The cluster's time at which the page's time is zero.
    private let origin: Instant
    /// The variables that make a process follow the clock. Each follows the user's own value, after a colon.
    let environment: [String: String]
    /// The files that such a process reads.
    let files: [String]

    private static let library = "libraft-tui-clock.so"

    /// Returns `nil` if this system has no such library, or it wasn't built.
    ///
    /// - Parameter directory: A directory that only this user can enter.
    init?(following clock: ClusterClock, in directory: String) {
        guard let library = NodeClock.path else { return nil }
        let (link, file) = ("\(directory)/\(NodeClock.library)", "\(directory)/clock")
        // The linker takes a space in the library's path for the end of it.
        guard symlink(library, link) == 0, let page = node_clock_create(file) else { return nil }
        (self.page, origin) = (page, clock.now)
        files = [link, file]
        // AddressSanitizer doesn't start a program with such a library otherwise.
        environment = ["LD_PRELOAD": link, "RAFT_TUI_CLOCK": file, "ASAN_OPTIONS": "verify_asan_link_order=0"]
        follow(clock)
    }

    deinit { munmap(page, MemoryLayout<node_clock_page>.size) }

    func follow(_ clock: ClusterClock) { node_clock_set(page, (clock.now - origin).nanoseconds, clock.rate) }

    /// The library beside this program, where `make install` has put it, or where `make build` has.
    static let path: String? = {
        guard let program = System.programPath else { return nil }
        let directory = program.split(separator: "/").dropLast().map { "/\($0)" }.joined()
        return ["", "../lib/raft-tui/", "../../"].map { "\(directory)/\($0)\(library)" }.first { access($0, R_OK) == 0 }
    }()

    /// Whether the library can reach a process and those that it has started.
    static func reaches(_ process: pid_t) -> Bool {
        guard reaches("/proc/\(process)/exe") else { return false }
        guard !lacksLibrary(process) else { return false }
        let children = (try? String(contentsOfFile: "/proc/\(process)/task/\(process)/children", encoding: .utf8)) ?? ""
        return children.split(separator: " ").compactMap { pid_t($0) }.allSatisfy { reaches($0) }
    }

    /// Whether a process has the C library but not this one, which the dynamic linker loads first. The kernel writes
    /// the list of its files a page at a time, so it needs several reads.
    private static func lacksLibrary(_ process: pid_t) -> Bool {
        guard let maps = fopen("/proc/\(process)/maps", "r") else { return false }
        defer { fclose(maps) }
        var (line, hasCLibrary) = ([CChar](repeating: 0, count: 8_192), false)
        while fgets(&line, Int32(line.count), maps) != nil {
            if strstr(line, library) != nil { return false }
            hasCLibrary = hasCLibrary || strstr(line, "/libc.") != nil
        }
        return hasCLibrary
    }

    /// Whether the library can reach a program. Those in Go ask the kernel itself for the time, and statically linked
    /// ones load no library.
    static func reaches(_ program: String) -> Bool {
        guard let file = fopen(program, "r") else { return true }
        defer { fclose(file) }
        var beginning = [UInt8](repeating: 0, count: 4_096)
        beginning.removeLast(beginning.count - fread(&beginning, 1, beginning.count, file))
        // Anything else than ELF is a script.
        guard beginning.starts(with: Array("\u{7f}ELF".utf8)) else { return true }
        // Go writes a note with the build's name, of type 4. Other programs name their dynamic linker.
        return beginning.firstRange(of: [4, 0, 0, 0] + Array("Go\0\0".utf8)) == nil && namesLinker(beginning)
    }

    /// Returns true if the program headers at the beginning of a 64-bit ELF file have one for the dynamic linker. The
    /// linker's name can be anywhere in the file, because package managers such as conda and Nix move it.
    static func namesLinker(_ file: [UInt8]) -> Bool {
        func number(at offset: Int, bytes: Int) -> Int {
            file.dropFirst(offset).prefix(bytes).reversed().reduce(0) { $0 << 8 | Int($1) }
        }
        // e_phoff, e_phentsize and e_phnum. The type PT_INTERP is 3.
        let (first, size, count) = (number(at: 32, bytes: 4), number(at: 54, bytes: 2), number(at: 56, bytes: 2))
        return (0..<count).contains { number(at: first + $0 * size, bytes: 4) == 3 }
    }
}
