//! Counts and removes the files of a cell by user, conversation and age. `iris admin files` and the console share this.
//!
//! No index exists, so each request scans a bounded number of rows, and its caller adds the pages up.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use futures_util::future::join_all;
use iris_server_files::date;
use iris_server_limits::{
    FILE_CALL_ATTEMPTS_MAX, FILE_REMOVALS_AT_ONCE_MAX, FILE_SEARCH_FOUND_MAX, FILE_SEARCH_MS_MAX,
    FILE_SEARCH_STEPS_MAX,
};
use iris_types::files::StoredFile;
use iris_types::{ConversationId, ErrorCode, Seq, Timestamp, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, FileCall, FileCursor, ListedFile};
use iris_vnode::rows::FileRow;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::audit::Action;
use crate::cells::is_before_upgrade;
use crate::entrance::{Entrance, Failure};
use crate::operator::{Operator, UNAVAILABLE};

/// The files that a request is about, as JSON. A file has to meet each condition that is given.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Selection {
    /// The user who has sent the file.
    pub target: Option<String>,
    pub conversation: Option<String>,
    /// Time in milliseconds before which the upload has begun.
    pub before: Option<u64>,
    /// The `next` of the page before.
    pub after: Option<String>,
}

/// A [`Selection`] whose values are valid.
pub struct Search {
    user: Option<UserId>,
    conversation: Option<ConversationId>,
    before: Option<Timestamp>,
    from: FileCursor,
}

/// A field of a [`Selection`] that is not valid.
#[derive(Debug, thiserror::Error)]
#[error("{field}: {expected}")]
pub struct InvalidField {
    pub field: &'static str,
    pub expected: &'static str,
}

/// A number of files, and their size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Room {
    pub files: u64,
    pub bytes: u64,
}

/// The room of some of the selected files. There may be more if `next` is set, even if this page is empty.
#[derive(Default, Serialize, Deserialize)]
pub struct Page {
    pub total: Room,
    pub users: BTreeMap<String, Room>,
    pub conversations: BTreeMap<String, Room>,
    pub next: Option<String>,
}

impl Selection {
    pub fn check(&self) -> Result<Search, InvalidField> {
        let invalid = |field, expected| InvalidField { field, expected };
        let user = self.target.as_deref().map(UserId::new).transpose();
        let conversation = self.conversation.as_deref().map(ConversationId::parse).transpose();
        let from = self.after.as_deref().map_or(Some(FileCursor::default()), parse_cursor);
        Ok(Search {
            user: user.map_err(|_| invalid("target", "This is no user name."))?,
            conversation: conversation
                .map_err(|_| invalid("conversation", "A conversation has 32 hexadecimal digits."))?,
            before: self.before.map(Timestamp),
            from: from.ok_or(invalid("after", "`after` is the `next` of a page."))?,
        })
    }
}

impl Search {
    pub async fn count(&self, operator: &impl Operator) -> Result<Page, AccountRefusal> {
        self.scan(operator, false).await
    }

    /// Takes some files from their messages, and returns their room. The collector then deletes their parts.
    pub async fn remove<E: Entrance>(&self, entrance: &E) -> Result<Page, E::Error> {
        let removal = async {
            self.scan(entrance, true).await.map_err(|refusal| {
                // Some files may be gone already, so the audit log must not call this refused.
                Failure::Refused(if is_before_upgrade(refusal) { refusal } else { UNAVAILABLE }).into()
            })
        };
        entrance.audited(self.removal(), removal).await
    }

    /// Returns the entry of the audit log for the removal of these files.
    pub fn removal(&self) -> Action {
        let place = self.conversation.iter().map(|conversation| format!("in {conversation}"));
        let age = self.before.map(|before| format!("before {}", date(before)));
        let detail = Vec::from_iter(place.chain(age)).join(", ");
        Action::new("remove-files").about(self.user.as_ref().map_or("", UserId::as_str)).detail(detail)
    }

    async fn scan(&self, operator: &impl Operator, removes: bool) -> Result<Page, AccountRefusal> {
        let deadline = Instant::now() + Duration::from_millis(FILE_SEARCH_MS_MAX);
        let mut page = Page::default();
        let mut from = self.from;
        for _ in 0..FILE_SEARCH_STEPS_MAX {
            let answer = operator.ask_directory(AccountCall::ScanFileRows { from }).await?;
            let AccountAnswer::FileRows { mut rows, next } = answer else { return Err(UNAVAILABLE) };
            rows.retain(|(stored, row)| self.selects(*stored, row));
            if removes {
                for some in rows.chunks(FILE_REMOVALS_AT_ONCE_MAX) {
                    let removals =
                        some.iter().map(|(stored, row)| remove(operator, ListedFile::of(*stored, row)));
                    join_all(removals).await.into_iter().collect::<Result<(), _>>()?;
                }
            }
            for (stored, row) in &rows {
                page.count(*stored, row);
            }
            let Some(next) = next else { return Ok(page) };
            from = next;
            if page.total.files >= FILE_SEARCH_FOUND_MAX || Instant::now() >= deadline {
                break;
            }
        }
        Ok(Page { next: Some(print_cursor(from)), ..page })
    }

    /// Leaves out uploads without a message, which are under way or expire by themselves.
    fn selects(&self, stored: StoredFile, row: &FileRow) -> bool {
        row.seq != Seq::ZERO
            && !row.is_removed
            && self.user.as_ref().is_none_or(|user| *user == row.uploader)
            && self.conversation.is_none_or(|conversation| conversation == stored.conversation)
            && self.before.is_none_or(|before| stored.created_at < before)
    }
}

impl Room {
    pub const fn add(&mut self, other: Self) {
        self.files += other.files;
        self.bytes = self.bytes.saturating_add(other.bytes);
    }

    #[must_use]
    pub const fn of_file(bytes: u64) -> Self {
        Self { files: 1, bytes }
    }

    /// Returns the size for people, rounded up, like `12 MiB`.
    #[must_use]
    pub fn size(self) -> String {
        let (shift, unit) = [(30, "GiB"), (20, "MiB")]
            .into_iter()
            .find(|(shift, _)| self.bytes >> shift >= 10)
            .unwrap_or((10, "KiB"));
        format!("{} {unit}", self.bytes.div_ceil(1 << shift))
    }
}

impl fmt::Display for Room {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} file{}, {}", self.files, if self.files == 1 { "" } else { "s" }, self.size())
    }
}

impl Page {
    /// Adds the page that follows this one.
    pub fn extend(&mut self, later: Self) {
        self.total.add(later.total);
        for (sums, more) in [(&mut self.users, later.users), (&mut self.conversations, later.conversations)] {
            for (name, room) in more {
                sums.entry(name).or_default().add(room);
            }
        }
        self.next = later.next;
    }

    fn count(&mut self, stored: StoredFile, row: &FileRow) {
        let room = Room::of_file(row.size);
        self.total.add(room);
        self.users.entry(row.uploader.to_string()).or_default().add(room);
        self.conversations.entry(stored.conversation.to_string()).or_default().add(room);
    }
}

/// Removes one file. A vnode asks for a repetition if the collector has released another of its files at the same moment.
async fn remove(operator: &impl Operator, file: ListedFile) -> Result<(), AccountRefusal> {
    let call = AccountCall::File { file, call: FileCall::Remove };
    for _ in 1..FILE_CALL_ATTEMPTS_MAX {
        match operator.ask_directory(call.clone()).await {
            Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::Busy => {}
            result => return result.map(drop),
        }
    }
    operator.ask_directory(call).await.map(drop)
}

fn print_cursor(cursor: FileCursor) -> String {
    format!("{}.{}", cursor.vnode, cursor.after.map(|file| file.to_string()).unwrap_or_default())
}

fn parse_cursor(text: &str) -> Option<FileCursor> {
    let (vnode, after) = text.split_once('.')?;
    let after = if after.is_empty() { None } else { Some(StoredFile::parse(after)?) };
    Some(FileCursor { vnode: vnode.parse().ok()?, after })
}
