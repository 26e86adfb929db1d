import Basics
import CommandLineIO
import Essentials
import ProgramCluster

extension ProgramCommand {
    /// A digest of the sizes and times of the executable and of the files that the command names; `nil` if there is no
    /// such program.
    ///
    /// It only labels a result. The program may load other files, so an equal digest doesn't prove that it is unchanged.
    package var version: String? {
        guard let path else { return nil }
        let files = ([path] + words.dropFirst()).compactMap { name -> String? in
            guard let real = try? Files.realPath(name),
                let file = try? FileManager.default.attributesOfItem(atPath: real),
                file[.type] as? FileAttributeType == .typeRegular, let time = file[.modificationDate] as? Date
            else { return nil }
            return "\(file[.size] ?? 0) \(time.timeIntervalSince1970)"
        }
        return String(FNV1a.hash(files.joined(separator: "\n")), radix: 16)
    }
}
