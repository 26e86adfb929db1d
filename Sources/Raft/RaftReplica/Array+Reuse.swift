extension Array {
    /// Empties a buffer, and keeps its memory only if that is small. A restart has an event for each entry in one turn,
    /// and each checkpoint would get an empty buffer of that size.
    mutating func removeAllKeepingLittle() { removeAll(keepingCapacity: capacity <= 256) }
}
