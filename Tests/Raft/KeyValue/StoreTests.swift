import KeyValue
import Testing

struct StoreTests {
    @Test("a value is there after it is set, and gone after it is deleted")
    func setAndDelete() {
        var store = Store()
        #expect(store["x".bytes] == nil)
        #expect(store.apply(.set(key: "x".bytes, value: "1".bytes)) == .done)
        #expect(store["x".bytes] == "1".bytes)
        #expect(store.apply(.delete(key: "x".bytes)) == .done)
        #expect(store.apply(.delete(key: "x".bytes)) == .notFound)
        #expect(store.count == 0)
    }

    @Test("an increment starts at 0 and returns the new value")
    func increment() {
        var store = Store()
        #expect(store.apply(.increment(key: "n".bytes, by: 5)) == .value("5".bytes))
        #expect(store.apply(.increment(key: "n".bytes, by: -7)) == .value("-2".bytes))
    }

    @Test("an increment changes nothing if the value isn't a number or is too large")
    func noNumber() {
        var store = Store()
        for value in ["one", "", "9223372036854775807"] {
            _ = store.apply(.set(key: "n".bytes, value: value.bytes))
            #expect(store.apply(.increment(key: "n".bytes, by: 1)) == .mismatch(value.bytes))
            #expect(store["n".bytes] == value.bytes)
        }
    }

    @Test("compare-and-set changes a value only if it equals the old one")
    func compareAndSet() {
        var store = Store()
        let swap = Operation.compareAndSet(key: "x".bytes, old: "1".bytes, new: "2".bytes)
        #expect(store.apply(swap) == .notFound)
        _ = store.apply(.set(key: "x".bytes, value: "1".bytes))
        #expect(store.apply(swap) == .done)
        #expect(store.apply(swap) == .mismatch("2".bytes))
    }

    @Test("keys are listed in ascending order, optionally only those with a prefix")
    func keys() {
        var store = Store()
        for key in ["b", "a2", "a10", "a"] { _ = store.apply(.set(key: key.bytes, value: [])) }
        #expect(store.keys() == ["a", "a10", "a2", "b"].map(\.bytes))
        #expect(store.keys(withPrefix: "a1".bytes) == ["a10".bytes])
    }

    @Test("keys aren't listed if they are too many or too long for one answer")
    func tooManyKeys() {
        var many = Store()
        for number in 1...Store.listedMax.keys { _ = many.apply(.set(key: "k\(number)".bytes, value: [])) }
        #expect(many.keys()?.count == Store.listedMax.keys)
        _ = many.apply(.set(key: "l".bytes, value: []))
        #expect(many.keys() == nil)
        #expect(many.keys(withPrefix: "k".bytes)?.count == Store.listedMax.keys)
        var long = Store()
        for number in 1...5 as ClosedRange<UInt8> {
            _ = long.apply(.set(key: Bytes(repeating: number, count: 1 << 20), value: []))
        }
        #expect(long.keys() == nil)
        #expect(long.keys(withPrefix: [3])?.count == 1)
    }

    @Test("the store counts the bytes of its keys and values")
    func bytes() {
        var store = Store()
        let operations: [(KeyValue.Operation, Int)] = [
            (.set(key: "key".bytes, value: "12345".bytes), 8), (.set(key: "key".bytes, value: "1".bytes), 4),
            (.increment(key: "key".bytes, by: 99), 6), (.increment(key: "n".bytes, by: 7), 8),
            (.compareAndSet(key: "key".bytes, old: "1".bytes, new: "no".bytes), 8),
            (.compareAndSet(key: "key".bytes, old: "100".bytes, new: "".bytes), 5),
            (.delete(key: "key".bytes), 2), (.delete(key: "key".bytes), 2), (.delete(key: "n".bytes), 0),
        ]
        for (operation, bytes) in operations {
            _ = store.apply(operation)
            #expect(store.bytes == bytes, "\(operation)")
        }
    }
}

extension String {
    var bytes: Bytes { Bytes(utf8) }
}
