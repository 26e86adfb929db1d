import Platform

extension DirectoryDisk {
    private static let blockSize = 1 << 20

    /// The path that ``copyBeforeSalvage()`` will use: next to this directory, and not in use yet.
    package var copyPath: String {
        var number = 1
        while access("\(path).before-salvage-\(number)", F_OK) == 0 { number += 1 }
        return "\(path).before-salvage-\(number)"
    }

    /// Copies all files to ``copyPath``. The copy gets that name when it is complete and durable.
    package func copyBeforeSalvage() throws(StorageError) {
        let target = copyPath
        let draft = try DirectoryDisk(path: target + ".new")
        // An earlier attempt may have been interrupted.
        for name in try draft.names() { try draft.remove(name) }
        try copyFiles(to: draft)
        guard Platform.rename(draft.path, target) == 0 else {
            throw .system(operation: "rename", path: draft.path, reason: SystemError().description)
        }
        try DirectoryDisk.syncNames(in: target + "/..")
    }

    /// Copies all files to an empty disk, and syncs them.
    ///
    /// - Parameter mayLink: True if neither disk changes while both exist. Within one file system, the copy then takes
    ///   no time and no space.
    package func copyFiles(to copy: DirectoryDisk, mayLink: Bool = false) throws(StorageError) {
        for name in try names() {
            let isLinked = mayLink && link("\(path)/\(name)", "\(copy.path)/\(name)") == 0
            if !isLinked { try copyFile(name, to: copy) }
            try copy.sync(name)
        }
        try copy.syncNames()
    }

    private func copyFile(_ name: String, to copy: DirectoryDisk) throws(StorageError) {
        let file = try open(name)
        try copy.create(name)
        for start in stride(from: 0, to: file.size, by: DirectoryDisk.blockSize) {
            let bytes = try file.read(start..<min(start + DirectoryDisk.blockSize, file.size))
            try copy.write(bytes, to: name, at: start)
        }
    }
}
