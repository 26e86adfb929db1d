import ClusterControl
import RaftEvents
import RealNode

// Lending the ports and the data directory to a successor.

extension LiveCluster {
    package var hasFixedPlace: Bool { basePort != nil || !directory.isTemporary }

    package func vacate() throws(CommandError) {
        // The commands that stop the nodes may still be on their way.
        stopAll(.kill)
        guard !directory.isTemporary else { return }
        do { try directory.vacate(into: &vacancies) } catch { throw CommandError("\(error)") }
    }

    package func reoccupy() throws(CommandError) {
        while let vacancy = vacancies.popLast() {
            do { try vacancy.end() } catch { throw CommandError("\(error)") }
        }
    }
}
