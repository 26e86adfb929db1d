extension Range<Int> {
    /// Returns the first number for which a condition is true, or else the end. It must be true for all later numbers.
    package func partitionPoint(where isTrue: (Int) -> Bool) -> Int {
        var (low, high) = (lowerBound, upperBound)
        while low < high {
            let middle = low + (high - low) / 2
            if isTrue(middle) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
