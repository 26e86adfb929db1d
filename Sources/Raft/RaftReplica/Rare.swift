/// An optional that is seldom set, and whose value is large. The value is stored on the heap, so that a type with
/// such a property stays small and is cheap to move.
@propertyWrapper
package enum Rare<Value: Sendable>: Sendable {
    case none
    indirect case some(Value)

    package init(wrappedValue: Value? = nil) { self = wrappedValue.map { .some($0) } ?? .none }

    package var wrappedValue: Value? {
        get { if case .some(let value) = self { value } else { nil } }
        set { self = Rare(wrappedValue: newValue) }
    }
}
