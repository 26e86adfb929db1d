import Testing

@testable import ProgramCluster

struct NodeClockTests {
    @Test("a program is linked dynamically if it has a header for the linker, wherever the linker's name is")
    func linker() {
        var file = [UInt8](repeating: 0, count: 64 + 2 * 56)
        (file[32], file[54], file[56]) = (64, 56, 2)
        #expect(!NodeClock.namesLinker(file))
        file[64 + 56] = 3
        #expect(NodeClock.namesLinker(file))
        #expect(!NodeClock.namesLinker(Array(file.prefix(60))))
    }
}
