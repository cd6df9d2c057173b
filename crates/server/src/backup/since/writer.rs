//! Adds records to the folder `since`.

use std::fs;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context, Result};
use iris_server_files::{hexadecimal, random, write_private};
use iris_store::encryption::encrypt_file;
use iris_store::key_ring::OpenRing;
use iris_store::keys::DataKey;
use iris_worker::{Revocation, Revoked};

use super::name::{FULL, REMOVED, REVOKED};
use super::{KEY, Since};
use crate::line::Line;
use crate::line::place::Place;

/// The writer of one process in one backup directory.
pub(in crate::backup) struct RecordWriter {
    since: Since,
    place: Place,
    name: String,
    /// Number of its writes so far.
    count: AtomicU64,
}

impl RecordWriter {
    pub(in crate::backup) fn new(backups: &Path) -> Result<Self> {
        Ok(Self {
            since: Since::of(backups),
            place: Place::Backups(backups.to_owned()),
            name: hexadecimal(&*random::<8>()?).as_str().to_owned(),
            count: AtomicU64::new(0),
        })
    }

    /// Writes records of `line` durably to new encrypted files. Does not create a missing folder but fails, because the backup
    /// disk may not be mounted. A rehearsal writes only to a directory of its own.
    pub(in crate::backup) fn add(&self, records: &[Revocation], line: &Line, open: &OpenRing) -> Result<()> {
        let beat = match self.place.note(&line.id)? {
            None if line.is_rehearsal() => return Ok(()),
            note => note.map_or(0, |note| note.beats),
        };
        // The end of a wrapped ring is a part of its tag, which tells it from all others.
        let tag = open.wrapped.last_chunk::<8>().context("the wrapped key is too short")?;
        let key_file = self.since.file(&format!("{KEY}{}", hexadecimal(tag).as_str()));
        if fs::read(&key_file).ok().as_ref() != Some(&open.wrapped) {
            write_private(&key_file, &open.wrapped)?;
        }
        let key = &open.ring.current;
        let newest = records.iter().map(|record| record.at).max().unwrap_or_default();
        let number = self.count.fetch_add(1, Ordering::Relaxed);
        let name = format!("{}-{}-{number}-{}-{beat}", newest.0, self.name, line.id);
        let (revocations, removals): (Vec<_>, Vec<_>) =
            records.iter().cloned().partition(|record| record.revoked.is_known_to_0_3());
        let known: Vec<Revocation> = revocations.iter().filter_map(as_known_to_0_2).collect();
        // The full list comes first, so that a crash in between leaves no partial list that passes for a whole one.
        if known != revocations {
            self.write_list(&format!("{FULL}{REVOKED}{name}"), &revocations, key)?;
        }
        self.write_list(&format!("{REVOKED}{name}"), &known, key)?;
        self.write_list(&format!("{REMOVED}{name}"), &removals, key)
    }

    fn write_list(&self, name: &str, records: &[Revocation], key: &DataKey) -> Result<()> {
        if records.is_empty() {
            return Ok(());
        }
        let bytes = encrypt_file(key, name, *random::<12>()?, &Revocation::encode_all(records))?;
        write_private(&self.since.file(name), &bytes)
    }
}

/// Returns the revocation in a form that version 0.2 reads. Returns `None` if the data of 0.2 lack what it withdraws.
fn as_known_to_0_2(revocation: &Revocation) -> Option<Revocation> {
    let revoked = match &revocation.revoked {
        Revoked::AllTokens
        | Revoked::Token { .. }
        | Revoked::Device(_)
        | Revoked::Link
        | Revoked::Credentials
        | Revoked::Account
        | Revoked::RolesAbove(_)
        | Revoked::Erased => revocation.revoked.clone(),
        Revoked::RetiredDevice(device) => Revoked::Device(device.clone()),
        Revoked::ApiKey(_)
        | Revoked::Manager
        | Revoked::Provider
        | Revoked::Hook { .. }
        | Revoked::Colleague
        | Revoked::OpenGroup(_)
        | Revoked::Message(_)
        | Revoked::File(_)
        | Revoked::Retention { .. }
        | Revoked::Purged(_)
        | Revoked::Keys(_)
        | Revoked::Registration(_) => return None,
    };
    Some(Revocation { user: revocation.user.clone(), at: revocation.at, revoked })
}
