import Foundation
import Testing

@testable import Program

/// Whether other users can read a secret.
struct FileAccessTests {
    private typealias Entry = FileAccess.Entry

    private static let root: UInt32 = 0
    private static let node: UInt32 = 998
    private static let stranger: UInt32 = 1_000

    private func isOpen(_ mode: mode_t, _ entries: Entry...) -> Bool {
        FileAccess(mode: mode, owner: Self.root, entries: entries).isOpen(beyond: Self.node)
    }

    @Test("without an ACL, the mode decides")
    func modes() {
        #expect([0o400, 0o600, 0o700].allSatisfy { !isOpen($0) })
        #expect([0o640, 0o620, 0o604, 0o602].allSatisfy { isOpen($0) })
    }

    @Test("another owner counts, unless the node runs as root")
    func owners() {
        let file = FileAccess(mode: 0o600, owner: Self.stranger, entries: [])
        #expect([Self.node, Self.root, Self.stranger].map(file.isOpen) == [true, false, false])
    }

    @Test("the remedy leaves the file readable for the node")
    func remedies() {
        let file = FileAccess(mode: 0o640, owner: Self.root, entries: [])
        #expect(file.remedy(for: Self.root) == "run chmod 600")
        #expect(file.remedy(for: Self.node) == "run chown 998 and chmod 600")
    }

    @Test("an ACL may grant access to the node's user, and to no other")
    func lists() {
        let own = Entry(tag: Entry.namedUser, permissions: 4, id: Self.node)
        #expect(!isOpen(0o440, own, Entry(tag: Entry.owningGroup, permissions: 0, id: .max)))
        #expect(isOpen(0o444, own))
        for tag in [Entry.namedUser, Entry.owningGroup, Entry.namedGroup] {
            let other = Entry(tag: tag, permissions: 4, id: Self.stranger)
            #expect(isOpen(0o440, own, other))
            #expect(!isOpen(0o400, own, other), "the mask takes the access away")
        }
    }
}
