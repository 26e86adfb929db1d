/// Why an etcd cluster can't be started or reached, as one sentence.
package struct EtcdFailure: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}
