//! Previews of encrypted messages for the list of conversations. The server cannot make them, so they come from the local
//! database.

use std::sync::Arc;

use iris_client_core::{ClientEvent, EncryptionEvent, EncryptionStatus, Now};
use iris_types::limits::{KEY_WAIT_MS_MAX, QUERIES_MAX};
use iris_types::{BodyKind, ConversationSummary, Monotonic, Timestamp};

use crate::DatabaseError;
use crate::database::Database;

/// Lists of conversations that wait for their previews. There are at most [`QUERIES_MAX`].
///
/// A list can overtake the first sync of a connection, which brings its last messages. It then waits for that sync.
#[derive(Debug, Default)]
pub(crate) struct Previews {
    lists: Vec<ClientEvent>,
    /// Time until which lists wait for the sync. `None` while no sync is expected.
    wait_until: Option<Monotonic>,
    /// `true` while the device receives nothing until its user acts.
    is_blocked: bool,
}

impl Previews {
    /// Takes an event of the client core. Returns it, unless it is a list that lacks previews.
    pub(crate) fn intercept(&mut self, event: ClientEvent, now: Monotonic) -> Option<ClientEvent> {
        match &event {
            ClientEvent::Conversations { items, .. } if items.iter().any(lacks_preview) => {
                self.lists.push(event);
                return None;
            }
            ClientEvent::Ready => self.wait_until = Some(now.plus_millis(KEY_WAIT_MS_MAX)),
            ClientEvent::Synced | ClientEvent::Disconnected | ClientEvent::Stopped(_) => {
                self.wait_until = None
            }
            ClientEvent::Encryption(EncryptionEvent::Status(status)) => {
                self.is_blocked =
                    !matches!(status, EncryptionStatus::SettingUp | EncryptionStatus::Ready { .. });
            }
            _ => {}
        }
        Some(event)
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.lists.is_empty()
    }

    /// Returns the time at which the lists stop waiting, `None` if there are none.
    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.wait_until.filter(|_| !self.is_empty())
    }

    /// Ends the wait for the sync, because the client disconnects.
    pub(crate) const fn stop_waiting(&mut self) {
        self.wait_until = None;
    }

    /// Removes the lists that need not wait any longer, and returns them with their previews.
    #[allow(clippy::disallowed_methods, reason = "reading the database blocks")]
    pub(crate) async fn take_due(
        &mut self,
        database: &Arc<Database>,
        now: Now,
    ) -> Result<Vec<ClientEvent>, DatabaseError> {
        let is_syncing = !self.is_blocked && self.wait_until.is_some_and(|until| now.monotonic < until);
        if self.is_empty() || (is_syncing && self.lists.len() < QUERIES_MAX) {
            return Ok(Vec::new());
        }
        let lists = std::mem::take(&mut self.lists);
        let database = Arc::clone(database);
        let filled = tokio::task::spawn_blocking(move || fill(lists, &database, now.wall));
        filled.await.unwrap_or(Err(DatabaseError::Panicked))
    }
}

fn lacks_preview(item: &ConversationSummary) -> bool {
    item.last.kind == BodyKind::ENCRYPTED
}

/// Gives the lists the previews of the messages that this device has decrypted or written. Blocks.
fn fill(
    mut lists: Vec<ClientEvent>,
    database: &Database,
    now: Timestamp,
) -> Result<Vec<ClientEvent>, DatabaseError> {
    for list in &mut lists {
        if let ClientEvent::Conversations { items, .. } = list {
            for item in items.iter_mut().filter(|item| lacks_preview(item)) {
                if let Some(body) = database.last_message(item, now)? {
                    item.last.kind = body.kind();
                    item.last.text = body.preview();
                }
            }
        }
    }
    Ok(lists)
}
