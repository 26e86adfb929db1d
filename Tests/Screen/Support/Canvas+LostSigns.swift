import Canvas

extension Canvas {
    /// The characters that become question marks in ASCII.
    package var signsLostInASCII: Set<String> {
        let ascii = inASCII()
        var lost: Set<String> = []
        for row in 0..<size.rows {
            for column in 0..<size.columns where ascii[row, column].text == "?" { lost.insert(self[row, column].text) }
        }
        return lost.subtracting(["?"])
    }
}
