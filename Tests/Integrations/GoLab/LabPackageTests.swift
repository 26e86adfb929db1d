import Testing

@testable import GoLab

/// The arguments of `go test`, as far as raft-tui has to know them.
struct LabPackageTests {
    @Test("packages are told from options and their values")
    func packages() {
        func packages(_ line: String) -> [String] {
            LabPackage.packages(in: line.split(separator: " ").map(String.init))
        }
        #expect(packages("-run 3A -race -count=2 --timeout 9m") == [])
        #expect(packages("-v ./... -run 3A raft -args x") == ["./...", "raft"])
    }

    @Test("the directory in which go runs is its first option")
    func directory() {
        #expect(LabPackage.directory(in: ["-C", "raft", "-run", "3A"]) == ["-C", "raft"])
        #expect(LabPackage.directory(in: ["-C=raft", "-v"]) == ["-C=raft"])
        #expect(LabPackage.directory(in: ["-v", "-C", "raft"]) == [])
        #expect(LabPackage.directory(in: []) == [])
    }
}
