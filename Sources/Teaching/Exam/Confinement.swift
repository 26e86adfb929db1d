import CommandLineIO
import Platform
import ProgramCluster
import Scratch

/// The isolation of an examined program. The option `--in` selects it.
package enum Confinement: Equatable, Sendable {
    /// With all privileges of the user.
    case unconfined
    /// In a ``Sandbox``.
    case bubblewrap
    /// In the container that this command starts, together with another `raft-tui`.
    case container(String)

    package init(_ text: String) {
        switch text {
        case "env": self = .unconfined
        case "bwrap": self = .bubblewrap
        default: self = .container(text)
        }
    }

    package var isContainer: Bool { if case .container = self { true } else { false } }

    /// - Throws: ``Failure`` if bubblewrap is needed and doesn't work. It has printed its own message then.
    package func check() throws {
        guard self == .bubblewrap else { return }
        guard let path = try ProgramCommand(Sandbox.probe[0]).path else {
            throw Failure("--in bwrap needs bubblewrap, which exists only for Linux: install the package bubblewrap")
        }
        guard try ChildProgram.run(path, Array(Sandbox.probe.dropFirst()), Sandbox.environment, { _ in }) != 0 else {
            return
        }
        throw Failure(
            "bubblewrap can't start a sandbox, for the reason above: allow it to create user namespaces, "
                + "which Ubuntu 24.04 blocks with AppArmor")
    }

    /// Passes on the command that starts a program's nodes. Its sandbox exists only during this call.
    package func run(_ command: ProgramCommand, _ body: (ProgramCommand) throws -> Void) throws {
        guard self == .bubblewrap else { return try body(command) }
        let scratch = try ScratchDirectory(for: "sandbox")
        defer {
            Sandbox.unlock(scratch.path)
            scratch.remove()
        }
        let sandbox = try Sandbox(for: command, in: scratch.path)
        var confined = command
        confined.sandbox = sandbox
        do { try body(confined) } catch let error as Unstartable where error.reason.contains("ended with status") {
            // A file that the node lacks may well exist outside.
            let files = sandbox.ownFiles.isEmpty ? "nothing" : "only " + sandbox.ownFiles.joined(separator: ", ")
            throw Unstartable(reason: "\(error.reason) (\(files) was copied into its sandbox)")
        }
    }
}
