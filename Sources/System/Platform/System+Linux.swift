#if os(Linux)
    /// System calls that Linux and macOS have in different forms.
    package enum System {
        /// Waits until a file's contents are on the device. Returns 0, or -1 after an error.
        package static func sync(_ file: Int32) -> Int32 { fdatasync(file) }

        /// Waits until the names in a directory are on the device. Returns 0, or -1 after an error.
        package static func syncNames(in directory: Int32) -> Int32 { fsync(directory) }

        /// The path of this program's file, without symbolic links.
        package static var programPath: String? {
            guard let path = realpath("/proc/self/exe", nil) else { return nil }
            defer { free(path) }
            return String(cString: path)
        }

        package static let streamSocket: Int32 = Int32(SOCK_STREAM.rawValue)
        package static let datagramSocket: Int32 = Int32(SOCK_DGRAM.rawValue)

        /// Starts to write a part of a file to the device.
        package static func beginSync(_ range: Range<Int>, of file: Int32) {
            // The advice that the pages aren't needed makes the kernel write them. Pages that are being written stay in
            // memory for later reads. If the kernel rejects the advice, nothing is lost.
            _ = posix_fadvise(file, range.lowerBound, range.count, POSIX_FADV_DONTNEED)
        }

        /// Removes a file's clean pages from memory.
        package static func dropCache(of file: Int32) { _ = posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED) }

        /// Lowers the priority of the calling thread, for work that nothing waits for.
        package static func lowerThreadPriority() { setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 10) }

        /// Raises the process's limit of open files to the user's maximum. Returns the new limit.
        package static func raiseOpenFilesLimit() -> Int {
            var limit = rlimit()
            let files = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
            guard getrlimit(files, &limit) == 0 else { return .max }
            var raised = limit
            raised.rlim_cur = limit.rlim_max
            return Int(clamping: setrlimit(files, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur)
        }

        /// Lets a pipe hold a megabyte, so that a program that prints much rarely has to wait.
        package static func enlarge(_ pipe: PrivatePipe) { _ = fcntl(pipe.writer, setPipeSize, 1 << 20) }

        /// `F_SETPIPE_SZ`, which Swift doesn't import.
        private static let setPipeSize: Int32 = 1_031

        package static var noFileActions: posix_spawn_file_actions_t { posix_spawn_file_actions_t() }
        package static var noSpawnAttributes: SpawnAttributes { posix_spawnattr_t() }
        package typealias SpawnAttributes = posix_spawnattr_t
    }
#endif
