//! The steps of a run, and their form in a file.
//!
//! Each step leaves a running server with a right clock, and one that does not apply does nothing. So every part of a plan is a
//! plan again, and a failing one can be shortened.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Plan {
    pub(super) setup: Setup,
    pub(super) steps: Vec<Step>,
}

/// The server at the beginning of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Setup {
    pub(super) engine: Engine,
    pub(super) store: Store,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Engine {
    Files,
    Postgres,
}

/// Kind of the file store.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Store {
    Directory,
    Bucket,
}

/// An action or an accident. A `pick` chooses among the messages or backups that qualify: 0 is the newest, and it wraps around.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "kebab-case", deny_unknown_fields)]
pub(super) enum Step {
    Send(Draft),
    Delete {
        pick: usize,
    },
    Retention {
        days: Option<u32>,
    },
    /// Alice pauses her notifications, and mutes her chat with Bob, for some days.
    Quiet {
        days: u32,
    },
    /// Alice changes her picture and that of the group, pins its newest text, and opens or closes it.
    Organise,
    /// Bob loses his phone, and gets a new one.
    Revoke,
    /// Somebody leaves the organisation.
    Erase,
    /// Days pass while the server runs.
    Pass {
        days: u32,
    },
    /// Days pass while the server is stopped.
    Outage {
        days: u32,
    },
    BackUp {
        keep: usize,
    },
    /// The machine is lost, and another one is restored. Without `pick`, the command chooses the backup.
    Restore {
        pick: Option<usize>,
    },
    /// A copy is restored beside the server, and runs for some days. With `tries_erasure`, Bob is erased on it.
    Rehearse {
        pick: usize,
        days: u32,
        tries_erasure: bool,
        /// `true` for `--rehearsal`. Without it the copy also makes backups, of which it keeps one.
        #[serde(default)]
        has_flag: bool,
    },
    RotateMasterKey,
    RotateDataKey,
    /// The data are imported into another server.
    Move(Setup),
    /// The files move from a directory to a bucket, or back.
    MoveFiles,
    /// An administrator removes all files of one person.
    RemoveFiles {
        author: Person,
    },
    /// A plan with this step begins on the latest release.
    Upgrade,
    Kill,
    /// The server's clock is wrong, and is set right again.
    WrongClock {
        days_ahead: i64,
        at_boot: bool,
        meanwhile: Vec<Meanwhile>,
    },
    /// The file store is empty after a boot. It comes back, or is lost and restored.
    EmptyStore {
        is_lost: bool,
        meanwhile: Vec<Meanwhile>,
    },
    /// A stored file is damaged after a backup. That backup is restored, or serves for a repair.
    DamagedFile {
        pick: usize,
        damage: Damage,
        restores: bool,
        meanwhile: Vec<Meanwhile>,
    },
    /// The copy of a file in the backups is damaged.
    DamagedBackup {
        pick: usize,
        damage: Damage,
    },
    /// The disk of the data has less room than the server's reserve for a while.
    FullDisk {
        meanwhile: Vec<Meanwhile>,
    },
    /// The bucket answers every request with this status for a while.
    FailingBucket {
        status: u16,
        meanwhile: Vec<Meanwhile>,
    },
    /// A snapshot of the data directory from before a revocation takes its place.
    StaleCopy,
    /// The machine that the last restore has replaced runs again for some days.
    ReturningOriginal {
        days: u32,
    },
    LeakedSecret,
    /// The server is given a database that lacks its data.
    EmptyDatabase,
}

/// A message to send.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Draft {
    pub(super) author: Person,
    pub(super) chat: Chat,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) file_bytes: Option<usize>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) timer_hours: Option<u32>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Person {
    #[default]
    Alice,
    Bob,
}

/// One of the two conversations of Alice and Bob.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Chat {
    #[default]
    Direct,
    Group,
}

/// Something that goes on while an accident lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Meanwhile {
    /// A backup that keeps only two.
    BackUp,
    /// The devices connect, and show their chats.
    Connect,
    Hours(u32),
    Restart,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Damage {
    FlippedBit,
    CutShort,
    Removed,
}

impl Person {
    pub(super) const ALL: [Self; 2] = [Self::Alice, Self::Bob];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Alice => "alice",
            Self::Bob => "bob",
        }
    }

    pub(super) const fn partner(self) -> Self {
        match self {
            Self::Alice => Self::Bob,
            Self::Bob => Self::Alice,
        }
    }
}

impl Plan {
    /// Reads a file with a line of JSON for the setup, and one for each step. Lines that begin with `#` are comments.
    pub(super) fn read(file: &Path) -> Result<Self> {
        let text = fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
        Self::parse(&text).with_context(|| format!("{} is no plan", file.display()))
    }

    pub(super) fn parse(text: &str) -> Result<Self> {
        let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
        let mut lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        let setup = serde_json::from_str(lines.next().unwrap_or_default()).context("in the setup")?;
        let steps = lines.map(|line| serde_json::from_str(line).with_context(|| format!("in {line}")));
        Ok(Self { setup, steps: steps.collect::<Result<_>>()? })
    }

    pub(super) fn to_text(&self) -> Result<String> {
        let mut lines = vec![serde_json::to_string(&self.setup)?];
        for step in &self.steps {
            lines.push(serde_json::to_string(step)?);
        }
        Ok(lines.join("\n") + "\n")
    }

    /// Leaves out ever smaller parts of the steps, as long as the rest `still_fails`.
    pub(super) fn shorten(mut self, mut still_fails: impl FnMut(&Self) -> Result<bool>) -> Result<Self> {
        let mut length = self.steps.len() / 2;
        while length > 0 {
            let mut start = 0;
            while start < self.steps.len() {
                let mut shorter = self.clone();
                shorter.steps.drain(start..(start + length).min(self.steps.len()));
                if still_fails(&shorter)? {
                    self = shorter;
                } else {
                    start += length;
                }
            }
            length /= 2;
        }
        Ok(self)
    }
}

/// Returns the candidate that `pick` chooses, if there are any. They are ordered from the oldest to the newest.
pub(super) fn picked<T>(candidates: impl Iterator<Item = T>, pick: usize) -> Option<T> {
    let candidates: Vec<T> = candidates.collect();
    let from_newest = pick.checked_rem(candidates.len())?;
    candidates.into_iter().nth_back(from_newest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shortening_keeps_only_the_steps_that_a_failure_needs() -> Result<()> {
        let setup = Setup { engine: Engine::Files, store: Store::Bucket };
        let plan = Plan { setup, steps: (0..50).map(|days| Step::Pass { days }).collect() };
        let needed = [3, 4, 41].map(|days| Step::Pass { days });
        let short = plan.shorten(|plan| Ok(needed.iter().all(|step| plan.steps.contains(step))))?;
        assert_eq!(short.steps, needed);
        Ok(())
    }

    #[test]
    fn saved_plans_can_be_read() -> Result<()> {
        for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/plans"))? {
            assert!(!Plan::read(&entry?.path())?.steps.is_empty());
        }
        Ok(())
    }
}
