/// The 64-bit hash FNV-1a. Its upper bits are better mixed than its lower ones.
///
/// Cluster names, variants of tasks and stored digests depend on its values, so they must never change.
package enum FNV1a {
    package static let offsetBasis: UInt64 = 0xcbf2_9ce4_8422_2325
    package static let prime: UInt64 = 0x100_0000_01b3

    /// - Parameter seed: The hash of the bytes before these.
    package static func hash(_ bytes: ArraySlice<UInt8>, seed: UInt64 = offsetBasis) -> UInt64 {
        bytes.withUnsafeBufferPointer { $0.reduce(seed) { ($0 ^ UInt64($1)) &* prime } }
    }

    package static func hash(_ text: String) -> UInt64 { hash(ArraySlice(text.utf8)) }
}
