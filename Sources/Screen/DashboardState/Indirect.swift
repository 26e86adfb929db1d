/// Stores a large value on the heap, and copies it on write.
///
/// Without the optimizer, reading one field of a struct copies the whole struct, and retains every reference in it. The
/// dashboard's modules are compiled that way, so the structs that they read at each event must stay small.
@propertyWrapper
package struct Indirect<Value: Sendable>: Sendable {
    /// Always one element. The array does the copying on write.
    private var storage: [Value]

    package init(wrappedValue: Value) { storage = [wrappedValue] }

    package var wrappedValue: Value {
        get { storage[0] }
        // With a setter instead, each change would copy the arrays inside the value.
        _modify { yield &storage[0] }
    }
}
