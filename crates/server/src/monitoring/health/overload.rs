//! The node's overload, as operators see it.

use iris_admin::problem::{Problem, Severity, Subject};
use iris_edge::Edge;
use iris_types::load::{Level, Load, LoadStatus};

use super::Health;

impl Health {
    /// Returns the load of each worker of this node.
    pub(crate) fn worker_loads(&self) -> Vec<LoadStatus> {
        self.cores.iter().flat_map(|core| core.loads()).collect()
    }

    /// Returns the highest load among the workers and event loops of this node.
    pub(crate) fn load(&self) -> Load {
        let of_edge = self.edge.get().map(Edge::load).unwrap_or_default();
        self.worker_loads().iter().fold(of_edge, |highest, worker| highest.higher(worker.load))
    }

    /// Returns the problem of an overloaded node. The node stays ready, because its clients would overload the others.
    pub(super) fn of_overload(&self) -> Option<Problem> {
        let is_drill = self.worker_loads().iter().any(|worker| worker.is_drill);
        problem(self.load().level, is_drill)
    }
}

/// Returns the part of a sentence that says what people notice at `level`.
pub(crate) const fn effect_of(level: Level) -> &'static str {
    match level {
        Level::Normal => "nothing is switched off",
        Level::ShedsTyping => "typing notices are off",
        Level::ShedsPresence => "typing notices and presence are off",
        Level::DelaysReceipts => "typing notices and presence are off, and receipts are late",
        Level::ShedsReads => {
            "lists and older histories are refused, but messages are still sent and delivered"
        }
        Level::ShedsSends => "new messages may have to wait on their devices, but none is lost",
    }
}

fn problem(level: Level, is_drill: bool) -> Option<Problem> {
    let severity = if level < Level::ShedsReads { Severity::Warning } else { Severity::Critical };
    let (cause, remedy) = if is_drill {
        (", during a drill", "the drill ends by itself, or with `iris admin overload --level 0`")
    } else {
        (
            "",
            "the level falls by itself after the load. If this lasts, follow docs/operate/runbooks/incident.md",
        )
    };
    let text = format!("overload level {level} of 5{cause}: {}", effect_of(level));
    (level > Level::Normal).then(|| Problem::new(severity, Subject::Overload, &text, remedy))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overload_is_critical_once_people_are_refused_and_never_takes_the_node_out() {
        let problems = Level::ALL.map(|level| problem(level, false));
        assert!(problems.iter().flatten().all(|problem| !problem.blocks_node));
        let warning = Some(Severity::Warning);
        let critical = Some(Severity::Critical);
        let severities = problems.map(|problem| problem.map(|problem| problem.severity));
        assert_eq!(severities, [None, warning, warning, warning, critical, critical]);
    }
}
