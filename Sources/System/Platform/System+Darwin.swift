#if canImport(Darwin)
    import MachO

    /// System calls that Linux and macOS have in different forms. These were never run on a Mac.
    package enum System {
        /// Waits until a file's contents are on the device. Returns -1 after an error. `fsync` would leave them in the
        /// device's cache.
        package static func sync(_ file: Int32) -> Int32 {
            if fcntl(file, F_FULLFSYNC) != -1 { return 0 }
            // Some file systems lack the full sync. Any other error is final, because data may have been dropped.
            return [ENOTSUP, EINVAL, ENOTTY].contains(errno) ? fsync(file) : -1
        }

        /// Waits until the names in a directory are on the device. Returns 0, or -1 after an error.
        package static func syncNames(in directory: Int32) -> Int32 { sync(directory) }

        /// The path of this program's file, without symbolic links.
        package static var programPath: String? {
            var size = UInt32(PATH_MAX)
            var name = [CChar](repeating: 0, count: Int(size))
            guard _NSGetExecutablePath(&name, &size) == 0, let path = realpath(name, nil) else { return nil }
            defer { free(path) }
            return String(cString: path)
        }

        package static let streamSocket: Int32 = SOCK_STREAM
        package static let datagramSocket: Int32 = SOCK_DGRAM

        /// Starts to write a part of a file to the device. macOS has no call for it.
        package static func beginSync(_ range: Range<Int>, of file: Int32) {}

        /// Does nothing: macOS has no such advice.
        package static func dropCache(of file: Int32) {}

        /// Lowers the priority of the calling thread, for work that nothing waits for.
        package static func lowerThreadPriority() { pthread_set_qos_class_self_np(QOS_CLASS_UTILITY, 0) }

        /// Raises the process's limit of open files. Returns the new limit.
        package static func raiseOpenFilesLimit() -> Int {
            var limit = rlimit()
            guard getrlimit(RLIMIT_NOFILE, &limit) == 0 else { return .max }
            var raised = limit
            // macOS rejects more, also if the maximum is infinite.
            raised.rlim_cur = min(limit.rlim_max, rlim_t(OPEN_MAX))
            let isRaised = raised.rlim_cur > limit.rlim_cur && setrlimit(RLIMIT_NOFILE, &raised) == 0
            return Int(clamping: isRaised ? raised.rlim_cur : limit.rlim_cur)
        }

        /// Does nothing: macOS enlarges pipes by itself.
        package static func enlarge(_ pipe: PrivatePipe) {}

        package static var noFileActions: posix_spawn_file_actions_t? { nil }
        package static var noSpawnAttributes: SpawnAttributes { nil }
        package typealias SpawnAttributes = posix_spawnattr_t?
    }
#endif
