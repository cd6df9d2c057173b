//! Tells operators how their server stands in its places.

use iris_admin::problem::{Problem, Severity, Subject};

use super::place::PlaceName;
use super::watch::Standing;

const DECIDE: &str = "stop the one that is not needed; if this is the real one, run `iris admin take-over`";

/// The result of a keeper's visit to its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum State {
    Known(Standing),
    /// The file store is another one than the line has used.
    WrongStore,
}

/// All that operators are told about one place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Shown {
    pub(super) state: Option<State>,
    /// The error with which the line's note cannot be renewed.
    pub(super) silenced_by: Option<String>,
}

impl Shown {
    pub(super) fn problems(&self, place: &PlaceName) -> impl Iterator<Item = Problem> {
        let silence = self.silenced_by.as_ref().map(|error| {
            let text = format!(
                "this server cannot note in {place} that it runs, so a restored copy would count as its replacement: {error}"
            );
            Problem::new(Severity::Warning, Subject::Ownership, &text, "let the server write there")
        });
        self.state.and_then(|state| state.problem(place)).into_iter().chain(silence)
    }
}

impl State {
    /// Returns `true` if users may read files in a store of this state, or with `is_upload` add some.
    pub(crate) const fn serves(self, is_upload: bool) -> bool {
        match self {
            Self::WrongStore => false,
            Self::Known(Standing::Replaced | Standing::Reader) => !is_upload,
            Self::Known(_) => true,
        }
    }

    pub(super) fn describe(self, place: &PlaceName) -> String {
        self.problem(place).map_or_else(|| format!("this server owns {place}"), |problem| problem.text)
    }

    fn problem(self, place: &PlaceName) -> Option<Problem> {
        let Self::Known(standing) = self else { return Some(wrong_store()) };
        let (severity, text, remedy) = match standing {
            Standing::Owner => return None,
            Standing::Shared => (
                Severity::Warning,
                format!(
                    "a copy of this server has used {place} within the last hour, so deleting there waits"
                ),
                DECIDE,
            ),
            Standing::Successor { .. } => (
                Severity::Notice,
                format!(
                    "the server from before the restore or import still owns {place}, so deleting there waits"
                ),
                "this one takes over after three days of running; `iris admin take-over` does it now",
            ),
            Standing::Copy => (
                Severity::Warning,
                format!(
                    "another server with these data has gone on using {place}, so this one counts as a copy: it deletes \
                     nothing of the other's, and a restore ignores it"
                ),
                DECIDE,
            ),
            Standing::Unclaimed => (
                // Old backups that stay break no promise, but deleted files do.
                if *place == PlaceName::Files { Severity::Warning } else { Severity::Notice },
                format!("a server of 0.3 or earlier may still use {place}, so deleting there waits"),
                "if this is the real server, run `iris admin take-over`",
            ),
            Standing::Replaced => (
                Severity::Critical,
                format!(
                    "another server with these data has taken over {place}, and deletes there what only this one needs"
                ),
                DECIDE,
            ),
            Standing::Reader => (
                Severity::Notice,
                format!("this server is a rehearsal, and only reads {place}"),
                "remove it after the test",
            ),
        };
        Some(Problem::new(severity, Subject::Ownership, &text, remedy))
    }
}

pub(crate) fn wrong_store() -> Problem {
    Problem::critical(
        Subject::Files,
        "the file store is empty, or another one than these data have used, so no file opens",
        "mount its disk on every node, or correct [files]; `iris admin files move` changes the store; if it is lost, run \
         `iris admin take-over`, and then `iris repair --from BACKUPS`",
    )
}
