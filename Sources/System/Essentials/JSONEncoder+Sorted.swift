#if canImport(FoundationEssentials)
    import FoundationEssentials
#else
    import Foundation
#endif

extension JSONEncoder {
    /// Returns an encoder whose output is the same in each run, and has plain slashes.
    package static func sorted(hasLines: Bool = false) -> JSONEncoder {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        if hasLines { encoder.outputFormatting.insert(.prettyPrinted) }
        return encoder
    }
}
