import NIOPosix
import Testing

/// Runs the tasks of a test on separate threads. All other tasks of the process share one thread per core, and tests
/// that compute or wait block those for seconds.
public struct OwnThreads: SuiteTrait, TestTrait, TestScoping {
    /// Runs a test, or the tests of a suite.
    public func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
    ) async throws {
        try await withTaskExecutorPreference(OwnThreads.executor) { try await function() }
    }

    /// The executor of the tests' tasks. An unstructured task has to name it.
    public static let executor: any TaskExecutor = Threads()

    private final class Threads: TaskExecutor {
        private let pool = NIOThreadPool(numberOfThreads: 8)

        init() { pool.start() }

        func enqueue(_ job: consuming ExecutorJob) {
            let job = UnownedJob(job)
            pool.submit { _ in job.runSynchronously(on: self.asUnownedTaskExecutor()) }
        }
    }
}

extension Trait where Self == OwnThreads {
    /// Runs the tasks of a test on separate threads.
    public static var ownThreads: OwnThreads { OwnThreads() }
}
