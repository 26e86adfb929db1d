import CommandLineIO
import Essentials
import Platform

/// A file or an empty folder among those that students have handed in.
struct HandedFile {
    /// The folders and the name, below the folder or the archive that is graded.
    var path: [String]
    var isFolder = false
    var size = 0
    /// The time at which it was handed in, or else last changed. An archive's own times are often those of the download.
    var changed: Date?
    /// True if its name has Canvas's mark for late files.
    var isMarkedLate = false
    /// False if its archive has its name in another encoding.
    var isNameUTF8 = true
    var contents: () throws -> [UInt8] = { [] }

    var name: String { path.last ?? "" }

    /// True if its name is that of a script, perhaps with an ending that an editor has added.
    var isNamedScript: Bool { name.lowercased().firstRange(of: ".raft") != nil && !HandedText.isNamedDocument(name) }

    /// Returns true for a file about the others, beside the students' files at this depth.
    func isReadMe(at depth: Int) -> Bool {
        path.count <= depth + 1 && !isFolder
            && ["readme", "index"].contains(HandedText.withoutEndings(name).lowercased())
            && !isNamedScript
    }

    private static let countMax = ZipArchive.membersMax
    /// The size of the largest archive within the folder or the archive.
    static let innerArchiveMax = 64 << 20
    /// The limits for the sizes of all those archives together, and of all files that can be scripts.
    private static let innerArchivesMax: Int64 = 8 << 30
    private static let scriptsMax = 512 << 20

    /// Returns all files in a folder or a zip archive, and those in the students' own archives.
    ///
    /// - Parameter excluded: Paths of the teacher's own files and folders.
    static func all(in source: String, excluding excluded: [String]) throws -> [HandedFile] {
        var files: [HandedFile] = []
        if isFolder(source) {
            let resolved = excluded.map { URL(filePath: $0).resolvingSymlinksInPath().path }
            try add(URL(filePath: source).resolvingSymlinksInPath().path, as: [], excluding: resolved, to: &files)
        } else {
            do {
                let archive = try ZipArchive(Data(contentsOf: URL(filePath: source), options: .alwaysMapped))
                files = members(of: archive, below: [], contents: archive.contents)
            } catch { throw Failure("can't read \(source): \(error)") }
        }
        return try unpacked(files, in: source).sorted { $0.path.lexicographicallyPrecedes($1.path) }
    }

    /// Replaces each student's archive with its files, as if it were a folder.
    private static func unpacked(_ files: [HandedFile], in source: String) throws -> [HandedFile] {
        func refusal(_ limit: String) -> Failure { Failure("\(source) has more than \(limit): grade it in parts") }
        guard files.filter(\.isInnerArchive).reduce(0, { $0 + Int64($1.size) }) <= innerArchivesMax else {
            throw refusal("\(innerArchivesMax >> 30) GiB of students' archives")
        }
        let cache = ArchiveCache()
        var all: [HandedFile] = []
        for file in files {
            all += file.unpacked(with: cache)
            guard all.count <= countMax else { throw refusal("\(countMax) files") }
        }
        guard all.map(\.size).filter({ $0 <= HandedText.bytesMax }).reduce(0, +) <= scriptsMax else {
            throw refusal("\(scriptsMax >> 20) MiB of small files")
        }
        return all
    }

    /// Whether the path names many students' files.
    static func isCollection(_ path: String) -> Bool { isFolder(path) || path.lowercased().hasSuffix(".zip") }

    private static func isFolder(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
    }

    private static func add(
        _ folder: String, as path: [String], excluding excluded: [String], to files: inout [HandedFile]
    ) throws {
        guard let names = try? FileManager.default.contentsOfDirectory(atPath: folder) else {
            if path.isEmpty { throw Failure("can't read the folder \(folder): check its permissions") }
            return files.append(HandedFile(path: path, contents: { throw Failure("the folder can't be opened") }))
        }
        // The results of an earlier call.
        if !path.isEmpty, names.contains(GradeFolder.marks) { return }
        if !path.isEmpty { files.append(HandedFile(path: path, isFolder: true)) }
        for name in names where !isLitter(name) && !excluded.contains("\(folder)/\(name)") {
            guard files.count < countMax else {
                throw Failure("the folder has more than \(countMax) files: name one with the students' files only")
            }
            let full = "\(folder)/\(name)"
            var status = stat()
            let kind = lstat(full, &status) == 0 ? status.st_mode & S_IFMT : 0
            if kind == S_IFDIR {
                try add(full, as: path + [name], excluding: excluded, to: &files)
                continue
            }
            let changed = (try? FileManager.default.attributesOfItem(atPath: full))?[.modificationDate] as? Date
            files.append(
                HandedFile(path: path + [name], size: Int(status.st_size), changed: changed) {
                    // A link could quote any of the teacher's files in the feedback.
                    guard kind != 0 else { throw Failure("its name is not UTF-8: rename it") }
                    guard kind == S_IFREG else { throw Failure("it is a link or a device: hand in the file itself") }
                    return try Files.bytes(full)
                })
        }
    }

    private static func members(
        of archive: ZipArchive, below folder: [String], contents: @escaping (ZipArchive.Member) throws -> [UInt8]
    ) -> [HandedFile] {
        archive.members.compactMap { member in
            let parts: [String] = member.name.split(separator: "/").map { String($0) }
            let path = parts.filter { $0 != "." && $0 != ".." }
            guard !path.isEmpty, !path.contains(where: isLitter) else { return nil }
            return HandedFile(
                path: folder + path, isFolder: member.name.hasSuffix("/"), size: member.size,
                isNameUTF8: member.isNameUTF8
            ) {
                try contents(member)
            }
        }
    }

    private var isInnerArchive: Bool { name.lowercased().hasSuffix(".zip") && size <= HandedFile.innerArchiveMax }

    /// Returns the files in a student's archive; for any other file, the file itself.
    private func unpacked(with cache: ArchiveCache) -> [HandedFile] {
        guard isInnerArchive, let archive = try? cache.archive(of: self) else { return [self] }
        let files = HandedFile.members(of: archive, below: path) { try cache.archive(of: self).contents(of: $0) }
        guard !files.isEmpty else { return [self] }
        return files.map {
            HandedFile(path: $0.path, isFolder: $0.isFolder, size: $0.size, changed: changed, contents: $0.contents)
        }
    }

    /// Whether the file is a system's or an editor's.
    private static func isLitter(_ name: String) -> Bool {
        name.hasPrefix(".") && name != ".raft" || name.hasPrefix("~$")
            || name.hasSuffix("~")
            || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(name)
    }
}

/// The student's archive that was opened last. Only one is in memory, so that memory doesn't grow with the class.
private final class ArchiveCache {
    private var last: (path: [String], archive: ZipArchive)?

    func archive(of file: HandedFile) throws -> ZipArchive {
        if let last, last.path == file.path { return last.archive }
        last = nil
        let archive = try ZipArchive(Data(file.contents()))
        last = (file.path, archive)
        return archive
    }
}
