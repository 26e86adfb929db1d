import Testing

/// Options without an effect are accepted, and get a notice.
struct IgnoredOptionsTests {
    @Test(
        "an ignored option is named on standard error, with the reason",
        arguments: [
            ("run --lesson basics --simulated -n 2", "--nodes has no effect: the script has"),
            ("lesson commit --script --step 3 -n 3", "--step, --nodes have no effect: no dashboard opens"),
            ("lesson commit --worksheet --paper", "--paper has no effect"),
            ("lecture --notes --latency=5ms", "--latency has no effect"),
            ("faq vote --simulated", "--simulated has no effect"),
            ("futures 1 1 1 --text --seed 4", "--seed has no effect"),
            ("tasks --page x", "--page has no effect"), ("link two-down --seed 2", "--seed has no effect"),
            ("--plain --simulated --theme mono", "--theme has no effect: --plain has no screen"),
        ])
    func ignored(line: String, notice: String) throws {
        #expect(try Program.run(line.split(separator: " ").map(String.init)).errors.contains(notice))
    }

    @Test(
        "an option with an effect gets no notice",
        arguments: ["lesson commit --worksheet --page x", "link basics --seed 2", "--plain --simulated -n 3"])
    func used(line: String) throws {
        #expect(try Program.run(line.split(separator: " ").map(String.init)).errors == "")
    }
}
