import CSupport
import Testing

struct AllocatorTests {
    @Test("the C library can be configured to keep little freed memory")
    func keepsLittle() { #expect(allocator_keep_little()) }
}
