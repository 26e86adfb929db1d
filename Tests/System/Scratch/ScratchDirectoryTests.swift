import TestSupport
import Foundation
import Testing

@testable import Scratch

struct ScratchDirectoryTests {
    private let files = FileManager.default

    @Test("a directory is locked itself, as systemd's cleaner expects")
    func locked() throws {
        let parent = try TemporaryDirectory()
        let directory = try ScratchDirectory(for: "disks", in: parent.path)
        let descriptor = open(directory.path, O_RDONLY | O_CLOEXEC)
        defer { close(descriptor) }
        #expect(flock(descriptor, LOCK_EX | LOCK_NB) == -1 && errno == EWOULDBLOCK)
        directory.remove()
        #expect(try files.contentsOfDirectory(atPath: parent.path).isEmpty)
    }

    @Test("only the directory of a killed process is removed: no living one, report, copy, link or kept one")
    func abandoned() throws {
        let (elsewhere, parent) = (try TemporaryDirectory(), try TemporaryDirectory())
        // Each new directory starts a removal on another thread. That one must not reach `parent`.
        func make(_ purpose: String, isReport: Bool = false) throws -> (owner: ScratchDirectory, path: String) {
            let made = try ScratchDirectory(for: purpose, in: elsewhere.path, isReport: isReport)
            let path = parent.path + made.path.dropFirst(elsewhere.path.count)
            try files.moveItem(atPath: made.path, toPath: path)
            try Data([1]).write(to: URL(filePath: path + "/log"))
            return (made, path)
        }
        let living = try make("living")
        let (killed, kept) = (try make("killed").path, try make("kept").path)
        let report = try make("report", isReport: true).path
        let (copy, link) = (parent.path + "/raft-tui-copied", parent.path + "/raft-tui-linked")
        try files.copyItem(atPath: killed, toPath: copy)
        try files.createSymbolicLink(atPath: link, withDestinationPath: killed)
        ScratchDirectory.keep(kept)
        withExtendedLifetime(living) { ScratchDirectory.removeAbandoned(in: parent.path) }
        let left = try files.contentsOfDirectory(atPath: parent.path).map { parent.path + "/" + $0 }
        #expect(Set(left) == [living.path, kept, report, copy, link])
    }
}
