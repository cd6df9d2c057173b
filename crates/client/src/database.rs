//! Local database of a device: outbox, cursor, messages, timeline, uploads, keys, and events that the application has not processed.

use std::fs;
use std::path::{Path, PathBuf};

use iris_client_core::{
    MessageNumber, Recognised, Restored, StoreOperation, UndeliveredEntry, current_body, is_hidden, is_kept,
    item_key,
};
use iris_types::limits::{CLIENT_CACHE_BYTES, PAGE_ITEMS_MAX};
use iris_types::{
    Body, ConversationId, ConversationSummary, Cursor, DeviceId, Fingerprint, InboxItem, Offset, Seq,
    Timestamp, UserId,
};
use redb::{Database as Engine, ReadableDatabase, ReadableTable};

use crate::files::{Folder, Upload, UploadChange};
use crate::row::{
    WaitingRow, decode_entry, decode_message, decode_settled, decode_target, decode_unsent, decode_upload,
    decode_waiting,
};
use crate::tables::{
    COUNTERS, KEYS, MESSAGES, OWNER, READ_MARKS, SETTLED, TARGETS, TIMELINE, Tables, UNSENT, UPLOADS, WAITING,
};
use crate::{DatabaseError, EncryptionMode, first_layout};

/// Version of the database's layout. An earlier one is converted, and a later one is refused.
const LAYOUT: u64 = 3;
/// Version of a database that has been used with encryption. It has the same tables. Clients that do not encrypt refuse
/// it, because they would send its outbox as plain text.
const LAYOUT_WITH_KEYS: u64 = 5;
/// The same in Iris 0.2. It lacks only tables. That version must not open a later database, whose outbox can have drafts.
const RELEASED_LAYOUT_WITH_KEYS: u64 = 4;
const FILE_NAME: &str = "client.redb";
/// Counter that keeps a device in plain text until its user opts in.
const STAYS_PLAIN: &str = "stays_plain";

/// Wish of the application about encryption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Wish {
    PlainText,
    /// Encryption, unless the device is older than it.
    Default,
    OptIn,
}

/// Database of a device, in one file. Only one process can open it. A change is durable when its call returns.
#[derive(Debug)]
pub(crate) struct Database {
    engine: Engine,
    user: UserId,
    /// `true` if the database had an earlier layout when it was opened.
    is_converted: bool,
}

impl Database {
    /// Opens the database of a device, and creates it if it is missing. Returns it with its content. Blocks.
    pub(crate) fn open(
        state_dir: &Path,
        user: &UserId,
        device: &DeviceId,
    ) -> Result<(Self, Restored), DatabaseError> {
        let path = state_dir.join(FILE_NAME);
        prepare(state_dir, &path)?;
        let engine =
            Engine::builder().set_cache_size(CLIENT_CACHE_BYTES).create(&path).map_err(
                |error| match error {
                    redb::DatabaseError::DatabaseAlreadyOpen => DatabaseError::InUse(path.clone()),
                    error => error.into(),
                },
            )?;
        let is_converted = claim(&engine, &path, user, device)?;
        let database = Self { engine, user: user.clone(), is_converted };
        let restored = database.load()?;
        Ok((database, restored))
    }

    /// Applies all of the changes durably, or none of them. Returns the results of the reads among them, and the messages
    /// that the database has from before the server was restored from a backup. Blocks.
    pub(crate) fn apply(
        &self,
        operations: &[StoreOperation],
        uploads: &[UploadChange],
    ) -> Result<Vec<Recognised>, DatabaseError> {
        let transaction = self.engine.begin_write()?;
        let mut recognised = Vec::new();
        {
            let mut tables = Tables::open(&transaction)?;
            for operation in operations {
                recognised.extend(tables.apply(operation, &self.user)?);
            }
            for change in uploads {
                tables.change_upload(change)?;
            }
        }
        if uploads.is_empty() && operations.iter().all(StoreOperation::is_read) {
            // A commit would wait for the disk.
            transaction.abort()?;
        } else {
            transaction.commit()?;
        }
        Ok(recognised)
    }

    /// Returns the files that wait for their upload, in their order. Blocks.
    pub(crate) fn uploads(&self) -> Result<Vec<Upload>, DatabaseError> {
        let mut uploads = Vec::new();
        for row in self.engine.begin_read()?.open_table(UPLOADS)?.iter()? {
            let (number, row) = row?;
            let upload = decode_upload(number.value().into(), row.value());
            uploads.push(upload.ok_or(DatabaseError::Row { table: "uploads" })?);
        }
        Ok(uploads)
    }

    /// Lets a device choose plain text again if it has met only servers that cannot encrypt. Blocks.
    pub(crate) fn release_encryption(&self, restored: &Restored) -> Result<(), DatabaseError> {
        if restored.has_met_only_old_servers() { self.set_layout(LAYOUT) } else { Ok(()) }
    }

    /// Decides if the device encrypts, and records that. Fails if plain text is wished on a device that encrypts. Blocks.
    pub(crate) fn claim_encryption(
        &self,
        state_dir: &Path,
        wish: Wish,
    ) -> Result<EncryptionMode, DatabaseError> {
        let has_keys = self.counter("layout")? == Some(LAYOUT_WITH_KEYS);
        match wish {
            Wish::PlainText if has_keys => Err(DatabaseError::Encrypts(state_dir.join(FILE_NAME))),
            Wish::PlainText => Ok(EncryptionMode::PlainText),
            _ if has_keys => Ok(EncryptionMode::EndToEnd),
            Wish::Default if self.counter(STAYS_PLAIN)?.is_some() => {
                Ok(EncryptionMode::KeptPlain { is_first_start: self.is_converted })
            }
            Wish::Default | Wish::OptIn => {
                self.set_layout(LAYOUT_WITH_KEYS).map(|()| EncryptionMode::EndToEnd)
            }
        }
    }

    /// Returns the present text of a conversation's last message, if this device has decrypted or written it. Blocks.
    ///
    /// The summary has its author and time, but not its `seq`, because edits and reactions may have followed it.
    pub(crate) fn last_message(
        &self,
        summary: &ConversationSummary,
        now: Timestamp,
    ) -> Result<Option<Body>, DatabaseError> {
        let ConversationSummary { conversation, last_seq, last, .. } = summary;
        let transaction = self.engine.begin_read()?;
        let messages = transaction.open_table(MESSAGES)?;
        let timeline = transaction.open_table(TIMELINE)?;
        for row in
            messages.range((&conversation.0, 0)..=(&conversation.0, last_seq.0))?.rev().take(PAGE_ITEMS_MAX)
        {
            let (key, row) = row?;
            if let Some((entry, _)) = decode_entry(Seq(key.value().1), row.value(), &self.user)
                && entry.sent_at <= last.sent_at
                && !is_hidden(&entry.body)
            {
                let is_last = entry.sent_at == last.sent_at && entry.from == last.from;
                if !is_last || !is_kept(entry.body.kind()) {
                    return Ok(None);
                }
                let item =
                    timeline.get(&*item_key(*conversation, entry.seq))?.map(|row| row.value().to_vec());
                return Ok(current_body(entry, item.as_deref(), now));
            }
        }
        Ok(None)
    }

    fn counter(&self, name: &str) -> Result<Option<u64>, DatabaseError> {
        Ok(self.engine.begin_read()?.open_table(COUNTERS)?.get(name)?.map(|found| found.value()))
    }

    /// Records the application's choice between plain text and encryption.
    fn set_layout(&self, layout: u64) -> Result<(), DatabaseError> {
        let transaction = self.engine.begin_write()?;
        {
            let mut counters = transaction.open_table(COUNTERS)?;
            counters.insert("layout", layout)?;
            counters.remove(STAYS_PLAIN)?;
        }
        Ok(transaction.commit()?)
    }

    fn load(&self) -> Result<Restored, DatabaseError> {
        let transaction = self.engine.begin_read()?;
        let counters = transaction.open_table(COUNTERS)?;
        let counter = |name| Ok::<u64, DatabaseError>(counters.get(name)?.map_or(0, |value| value.value()));
        let fingerprint = counters.get("fingerprint")?.and_then(|value| u32::try_from(value.value()).ok());
        let fingerprint = fingerprint.map(|number| Fingerprint(number.to_be_bytes()));
        let mut restored = Restored {
            cursor: Cursor { offset: Offset(counter("cursor")?), fingerprint },
            base: Offset(counter("base")?),
            last_number: MessageNumber(counter("last_number")?),
            ..Restored::default()
        };
        for row in transaction.open_table(UNSENT)?.iter()? {
            let (number, row) = row?;
            let unsent = decode_unsent(MessageNumber(number.value()), row.value());
            restored.unsent.push(unsent.ok_or(DatabaseError::Row { table: "unsent" })?);
        }
        for row in transaction.open_table(SETTLED)?.iter()? {
            let (number, row) = row?;
            let settled = decode_settled(MessageNumber(number.value()), row.value());
            restored.settled.push(settled.ok_or(DatabaseError::Row { table: "settled" })?);
        }
        for row in transaction.open_table(TARGETS)?.iter()? {
            let (conversation, row) = row?;
            let target = decode_target(row.value()).ok_or(DatabaseError::Row { table: "targets" })?;
            restored.targets.push((ConversationId(*conversation.value()), target));
        }
        for row in transaction.open_table(READ_MARKS)?.iter()? {
            let (target, seq) = row?;
            let target = decode_target(target.value()).ok_or(DatabaseError::Row { table: "read_marks" })?;
            restored.read_marks.push((target, Seq(seq.value())));
        }
        restored.read_marks.sort();
        for row in transaction.open_table(KEYS)?.iter()? {
            let (name, bytes) = row?;
            restored.keys.push((name.value().to_owned(), bytes.value().to_vec().into()));
        }
        let messages = transaction.open_table(MESSAGES)?;
        for row in transaction.open_table(WAITING)?.iter()? {
            let (offset, row) = row?;
            let entry = undelivered(Offset(offset.value()), row.value(), &messages)?;
            restored.undelivered.push(entry);
        }
        Ok(restored)
    }
}

/// Deletes the local database in `state_dir`, with the device's messages, keys and uploads. This is the last step of signing
/// out, after [`crate::Client::revoke_device`] and [`crate::Events::finished`]. Blocks.
///
/// # Errors
/// [`DatabaseError::Directory`] if the file cannot be deleted.
pub fn delete_database(state_dir: &Path) -> Result<(), DatabaseError> {
    Folder::of(state_dir).delete_all_but([])?;
    let path = state_dir.join(FILE_NAME);
    fs::remove_file(&path).map_err(|error| DatabaseError::Directory { path, error })
}

/// Creates the state directory and the database file, if they are missing. Only their owner gets access, because the
/// database contains messages and keys. On Windows they inherit the rights of the directory above.
fn prepare(state_dir: &Path, path: &Path) -> Result<(), DatabaseError> {
    let failed = |path: &Path| {
        let path: PathBuf = path.to_owned();
        move |error| DatabaseError::Directory { path, error }
    };
    let mut directory = fs::DirBuilder::new();
    let mut file = fs::OpenOptions::new();
    #[cfg(unix)]
    {
        use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
        directory.mode(0o700);
        file.mode(0o600);
    }
    directory.recursive(true).create(state_dir).map_err(failed(state_dir))?;
    file.create(true).append(true).open(path).map(drop).map_err(failed(path))
}

/// Records user, device and layout version in a new database. Fails if an existing database has different ones. Returns
/// `true` if it has converted an earlier layout.
fn claim(engine: &Engine, path: &Path, user: &UserId, device: &DeviceId) -> Result<bool, DatabaseError> {
    let transaction = engine.begin_write()?;
    // This creates the tables that are missing.
    Tables::open(&transaction)?;
    let found = transaction.open_table(COUNTERS)?.get("layout")?.map(|layout| layout.value());
    {
        let mut counters = transaction.open_table(COUNTERS)?;
        let mut owner = transaction.open_table(OWNER)?;
        match found {
            None => {
                counters.insert("layout", LAYOUT)?;
                owner.insert("user", user.as_str())?;
                owner.insert("device", device.as_str())?;
            }
            Some(first_layout::LAYOUT) => {
                check_owner(&owner, path, user, device)?;
                first_layout::convert(&transaction)?;
                counters.insert("layout", LAYOUT)?;
                counters.insert(STAYS_PLAIN, 1)?;
            }
            Some(RELEASED_LAYOUT_WITH_KEYS) => {
                check_owner(&owner, path, user, device)?;
                counters.insert("layout", LAYOUT_WITH_KEYS)?;
            }
            Some(LAYOUT | LAYOUT_WITH_KEYS) => check_owner(&owner, path, user, device)?,
            Some(found) => {
                return Err(DatabaseError::Layout { path: path.to_owned(), found, known: LAYOUT_WITH_KEYS });
            }
        }
    }
    transaction.commit()?;
    Ok(found == Some(first_layout::LAYOUT))
}

fn check_owner(
    owner: &impl ReadableTable<&'static str, &'static str>,
    path: &Path,
    user: &UserId,
    device: &DeviceId,
) -> Result<(), DatabaseError> {
    let value = |name| {
        let value = owner.get(name)?;
        Ok::<String, DatabaseError>(value.map(|value| value.value().to_owned()).unwrap_or_default())
    };
    let (found_user, found_device) = (value("user")?, value("device")?);
    if found_user == user.as_str() && found_device == device.as_str() {
        return Ok(());
    }
    Err(DatabaseError::OtherOwner { path: path.to_owned(), user: found_user, device: found_device })
}

fn undelivered(
    offset: Offset,
    row: &[u8],
    messages: &impl ReadableTable<(&'static [u8; 16], u64), &'static [u8]>,
) -> Result<UndeliveredEntry, DatabaseError> {
    match decode_waiting(row).ok_or(DatabaseError::Row { table: "waiting" })? {
        WaitingRow::Item(item) => Ok(UndeliveredEntry::Item { offset, item }),
        WaitingRow::Gap { first } => Ok(UndeliveredEntry::Gap { first, last: offset }),
        WaitingRow::ServerRestored => Ok(UndeliveredEntry::ServerRestored { at: offset }),
        WaitingRow::Former(message) => {
            Ok(UndeliveredEntry::Item { offset, item: InboxItem::Message(message) })
        }
        WaitingRow::Message { conversation, seq } => {
            let row = messages.get((&conversation.0, seq.0))?;
            let message = row.and_then(|row| decode_message(conversation, seq, row.value()));
            let message = message.ok_or(DatabaseError::Row { table: "messages" })?;
            Ok(UndeliveredEntry::Item { offset, item: InboxItem::Message(message) })
        }
    }
}

#[cfg(test)]
mod tests;
