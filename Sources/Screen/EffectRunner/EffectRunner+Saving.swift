import ClusterControl
import Dashboard
import Moment
import RaftEvents
import Script
import ScriptPlayer

// The part of a session that `--resume` and a reload bring back.

extension EffectRunner {
    /// The cluster of the activity, or the one to which a what-if or a demonstration returns; `nil` without a dashboard.
    package var mainCluster: Stage.SuspendedCluster? {
        stage.suspended[.real] ?? stage.suspended[.questioned]
            ?? dashboard.map {
                Stage.SuspendedCluster(
                    occupant: stage.occupant, presenter: nil, faults: present.userFaults, view: SuspendedRun($0.moment))
            }
    }

    /// The cluster that the user has worked with; `nil` if there is none, or if its nodes are other programs.
    ///
    /// No write has followed a reset that can still be undone. It may have been a slip, so the data before it comes first.
    package var ownCluster: Stage.SuspendedCluster? {
        let replaced = stage.replaced.compactMap { stage.suspended[$0] }
        let used = (replaced + [stage.suspended[.own] ?? mainCluster].compactMap { $0 }).filter {
            $0.view.run.isUsed && $0.view.run.activity.savesCluster && !$0.view.run.present.isForeign
        }
        return used.last { $0.view.run.hasOwnWrite } ?? used.last { $0.view.run.hasData } ?? used.last
    }

    /// Starts a script from the command line on the cluster, which must be new.
    package func present(_ script: Script, named name: String, from step: Int) {
        let isReplay =
            script.isSavedSession && script.isSilent && dashboard?.classroom.plan.isChosen(name) == false
        present(script, Start(isReplay ? .savedSession(script) : Subject(named: name), step: step))
    }
}
