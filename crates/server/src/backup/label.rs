//! The file `label` in the folder of a backup. It says who made the backup, when, and which records it contains, because the
//! backup's name only gives the order. Backups of 0.3 and earlier have none.

use std::fs;

use anyhow::{Result, bail};
use iris_server_files::write_private;
use iris_types::Timestamp;
use serde::{Deserialize, Serialize};

use super::directory::{BackupDirectory, time_of};
use super::since::{Contained, Since};
use crate::line::place::{Place, notes_in};
use crate::line::succession::Lineage;
use crate::line::watch::{Look, Standing};
use crate::line::{Beat, Line, LineId, Note, checked_json};

const LABEL: &str = "label";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Label {
    /// The note of the backup's line. It stands in for one in `since` that is damaged or was not copied.
    pub(super) note: Note,
    /// Time of the server's clock at which the backup began, in milliseconds.
    began_ms: u64,
    /// The records of its own line that it contains. It may lack those of ancestors, if it was restored from another directory.
    pub(super) contains: Contained,
    /// `true` if it was made of an older copy of its line's data. Only `--at` restores it.
    is_stale: bool,
}

impl BackupDirectory {
    /// Returns the label of a backup that `line` is about to begin, and leaves the line's note if there is none.
    ///
    /// This is no beat, because a backup of stopped data does not show that their server is in use.
    pub(super) fn new_label(&self, line: &Line, now: Timestamp) -> Result<Label> {
        let place = Place::Backups(self.path().to_owned());
        let sight = place.read(&line.id)?;
        let Look { mut note, standing } = sight.glance(line);
        if standing == Standing::Reader {
            bail!(
                "this server is a rehearsal, and {} has the real one's backups: give another directory",
                self.path().display()
            );
        }
        // The server's keeper may be writing the same file.
        if sight.note_of(line).is_none()
            && let Err(error) = place.write(&note)
        {
            tracing::warn!("this server has left no note beside its backups: {error:#}");
        }
        let is_stale = line.is_cloned(&note);
        note.beats = note.beats.min(line.beats);
        // Stopped data may be a snapshot from just after their last beat.
        let is_applied = |beat: Option<&Beat>| {
            !is_stale && beat.is_none_or(|beat| beat.line == line.id && beat.number < note.beats)
        };
        let contains = Since::of(self.path()).present(is_applied)?;
        Ok(Label { note, began_ms: now.0, contains, is_stale })
    }

    /// Returns `true` if the backup `name` is one of those among which a restore of `lineage` chooses.
    pub(super) fn belongs_to(&self, name: &str, lineage: &Lineage) -> bool {
        self.label(name)
            .is_none_or(|label| !label.is_stale && lineage.includes(Some(&label.note.last_beat())))
    }

    pub(super) fn write_label(&self, name: &str, label: &Label) -> Result<()> {
        write_private(&self.folder(name).join(LABEL), &checked_json::encode(label)?)
    }

    /// Returns `None` if the backup has no label, or a damaged one.
    pub(super) fn label(&self, name: &str) -> Option<Label> {
        checked_json::decode(&fs::read(self.folder(name).join(LABEL)).ok()?)
    }

    pub(super) fn beat_of(&self, name: &str) -> Option<Beat> {
        self.label(name).map(|label| label.note.last_beat())
    }

    pub(super) fn date_of(&self, name: &str) -> Option<Timestamp> {
        self.label(name).map(|label| Timestamp(label.began_ms)).or_else(|| time_of(name))
    }

    /// Returns the last known note of each line of the data that have made the newest backup.
    pub(super) fn notes(&self) -> Result<Vec<Note>> {
        // A restore reports a folder `since` that cannot be read.
        let mut notes = notes_in(self.path()).unwrap_or_default();
        let labels: Vec<Label> = self.names(true)?.iter().rev().filter_map(|name| self.label(name)).collect();
        for label in &labels {
            if notes.iter().all(|note| note.line != label.note.line) {
                notes.push(label.note.clone());
            }
        }
        // A server that began anew may have found the notes of its former data.
        notes.retain(|note| {
            labels.first().is_none_or(|newest| newest.note.line.cluster() == note.line.cluster())
        });
        Ok(notes)
    }

    /// Returns the names of the finished backups of the real server, and then those of its copies. The oldest come first.
    pub(super) fn real_and_others(&self) -> Result<(Vec<String>, Vec<String>)> {
        let real = Lineage::real(&self.notes()?);
        Ok(self.names(true)?.into_iter().partition(|name| self.belongs_to(name, &real)))
    }

    /// Returns the number of the backups that `line` has not made.
    pub(crate) fn count_of_others(&self, line: &LineId) -> Result<usize> {
        Ok(self.names(true)?.iter().filter(|name| !self.is_made_by(name, line)).count())
    }

    pub(super) fn is_made_by(&self, name: &str, line: &LineId) -> bool {
        self.beat_of(name).map_or(line.is_first(), |beat| beat.line == *line)
    }

    /// Removes the records that every finished backup contains. Once only the owner's backups are left, the records of its
    /// ancestors go, too.
    pub(super) fn prune_records(&self, line: &Line) -> Result<()> {
        let since = Since::of(self.path());
        let names = self.names(true)?;
        let contents = |name: &String| self.label(name).map(|label| label.contains).unwrap_or_default();
        since.prune(&names.iter().map(contents).collect::<Vec<_>>())?;
        let look = Place::Backups(self.path().to_owned()).read(&line.id)?.glance(line);
        if look.standing.owned().is_some() && !line.id.is_first() && self.count_of_others(&line.id)? == 0 {
            let is_inherited = |beat: &Beat| look.note.ancestors.contains_key(&beat.line);
            since.prune(&[since.present(|beat| beat.is_some_and(is_inherited))?])?;
        }
        Ok(())
    }
}
