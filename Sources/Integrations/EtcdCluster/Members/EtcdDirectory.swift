import Essentials
import Platform
import RaftCore
import RaftStorage
import Scratch
import Synchronization

/// The directory with the members' data: the user's, or a temporary one, which ``MemberProcesses`` removes.
final class EtcdDirectory: Sendable {
    /// The path of the directory. Each member has a directory of its own in it.
    let path: String
    /// Whether the directory is removed with the cluster.
    var isTemporary: Bool { scratch != nil }
    private let scratch: ScratchDirectory?
    /// The cluster as it was when the directory was opened.
    let plan: EtcdPlan
    /// Keeps other clusters away from the plan's ports.
    private let ports: Ports
    /// The members whose data is missing, while other members still have data.
    let lost: NodeSet
    /// The lock that keeps out a second dashboard. A temporary directory needs none.
    private let disk: Mutex<DirectoryDisk?>

    /// The disk space that a new member allocates at once (123 MB), and some for later writes.
    private static let bytesPerMember = 130_000_000
    private static let planName = "cluster.json"

    /// Opens the user's directory at `path`, or creates a temporary one if `path` is `nil`.
    ///
    /// - Parameters:
    ///   - size: The number of members; `nil` for as many as the directory has, or 3 in a new one.
    ///   - range: The range in which a new cluster gets its ports.
    init(path: String?, size: Int?, range: Range<Int> = Ports.defaultRange) throws(EtcdFailure) {
        if let path {
            (self.path, scratch) = (path, nil)
            let disk: DirectoryDisk
            let names: [String]
            do throws(StorageError) {
                disk = try DirectoryDisk(path: path)
                names = try disk.names()
            } catch {
                throw EtcdFailure(error.description)
            }
            self.disk = Mutex(disk)
            if names.isEmpty {
                ports = try Ports.free(in: range)
                plan = try EtcdPlan(size: size, ports: ports)
            } else {
                plan = try EtcdDirectory.keptPlan(in: path, size: size)
                ports = try EtcdDirectory.reservePorts(of: plan, in: path)
            }
            let new = plan.members.filter { !names.contains("\($0)") }
            lost = new.count < plan.members.count ? NodeSet(new) : []
            try EtcdDirectory.checkRoom(for: new.count, in: path)
            try save(plan)
        } else {
            disk = Mutex(nil)
            lost = []
            ports = try Ports.free(in: range)
            plan = try EtcdPlan(size: size, ports: ports)
            try EtcdDirectory.checkRoom(for: plan.members.count, in: "/var/tmp")
            let made: ScratchDirectory
            do { made = try ScratchDirectory(for: "etcd", in: "/var/tmp") } catch { throw EtcdFailure("\(error)") }
            (self.path, scratch) = (made.path, made)
        }
    }

    /// Stores the plan for the next start, unless the directory is temporary.
    func save(_ plan: EtcdPlan) throws(EtcdFailure) {
        guard !isTemporary else { return }
        let file = path + "/" + EtcdDirectory.planName
        do {
            try JSONEncoder().encode(plan).write(to: URL(filePath: file), options: .atomic)
        } catch {
            throw EtcdFailure("can't write \(file): \(error)")
        }
    }

    /// Reads the plan of the cluster from the directory.
    private static func keptPlan(in path: String, size: Int?) throws(EtcdFailure) -> EtcdPlan {
        guard let data = try? Data(contentsOf: URL(filePath: path + "/" + planName)),
            let plan = try? JSONDecoder().decode(EtcdPlan.self, from: data), plan.isPossible
        else { throw EtcdFailure("\(path) has no etcd cluster of raft-tui: choose an empty directory") }
        if let size, size != plan.members.count {
            throw EtcdFailure("\(path) has a cluster of \(plan.members.count) members, not \(size): choose another")
        }
        return plan
    }

    /// Reserves the ports that are stored in the members' data.
    private static func reservePorts(of plan: EtcdPlan, in path: String) throws(EtcdFailure) -> Ports {
        guard let ports = Ports(from: plan.port) else {
            throw EtcdFailure("another cluster has the ports from \(plan.port) on, which \(path) needs: end it first")
        }
        for node in plan.members {
            let taken = plan.member(node).ports.first { !Ports.isFree($0) }
            if let taken {
                throw EtcdFailure("port \(taken) is in use, but \(node) in \(path) needs it: free the port")
            }
        }
        return ports
    }

    private static func checkRoom(for members: Int, in path: String) throws(EtcdFailure) {
        var system = statvfs()
        guard members > 0, statvfs(path, &system) == 0 else { return }
        let free = Int(system.f_bavail) * Int(system.f_frsize)
        guard free < members * bytesPerMember else { return }
        let needed = members * bytesPerMember / 1_000_000
        throw EtcdFailure(
            "\(members) members of etcd need \(needed) MB in \(path): only \(free / 1_000_000) MB are free")
    }
}
