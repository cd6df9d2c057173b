//! The items of the queue from the driver to the application, and their rank when that queue is full.

use std::sync::Arc;

use iris_client_core::{ClientEvent, EncryptionEvent, HandledUpTo, TimelineNotice};

use crate::{ConnectError, DatabaseError, Transfer};

/// An event of the client core, or of the driver around it.
#[derive(Clone, Debug)]
#[cfg_attr(not(feature = "internal"), allow(unreachable_pub, reason = "only that feature exports it"))]
pub enum Report {
    Core(ClientEvent),
    /// An upload or download has begun, advanced or ended.
    Transfer(Transfer),
    /// The client could not open a connection, and tries again by itself.
    ConnectFailed(Arc<ConnectError>),
    /// The local database has failed, and the client has stopped.
    DatabaseFailed(Arc<DatabaseError>),
    /// The client has stopped because of a defect.
    Panicked,
}

/// Kind of a report from which an application learns the client's state. The newest of each kind tell the present one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StateReport {
    Ready,
    Synced,
    Disconnected,
    Keys,
    Load,
}

impl From<ClientEvent> for Report {
    fn from(event: ClientEvent) -> Self {
        Self::Core(event)
    }
}

impl Report {
    pub(super) const fn mark(&self) -> Option<HandledUpTo> {
        if let Self::Core(event) = self { event.mark() } else { None }
    }

    /// Returns `true` if a full queue may drop this, because it needs no confirmation, is no answer, and does not tell the
    /// end of the client.
    pub(super) fn is_droppable(&self) -> bool {
        match self {
            Self::Core(ClientEvent::Stopped(_) | ClientEvent::Timeline(TimelineNotice::Found { .. }))
            | Self::DatabaseFailed(_)
            | Self::Panicked => false,
            Self::Core(event) => event.mark().is_none() && event.answers().is_none(),
            Self::Transfer(transfer) => !transfer.is_over(),
            Self::ConnectFailed(_) => true,
        }
    }

    /// Returns `true` for a report about keys or losses. A server can cause thousands of others, which must not push it out.
    pub(super) const fn is_about_encryption(&self) -> bool {
        matches!(
            self,
            Self::Core(
                ClientEvent::Encryption(_)
                    | ClientEvent::CannotRead { .. }
                    | ClientEvent::Reach { .. }
                    | ClientEvent::FirstKeys { .. }
                    | ClientEvent::KeysChanged { .. }
                    | ClientEvent::Strict { .. }
                    | ClientEvent::Lost(_)
                    | ClientEvent::BroughtBack { .. }
                    | ClientEvent::LossEnded { .. }
            )
        )
    }

    /// Returns `true` for a report that a later one about the same thing makes obsolete.
    pub(super) const fn is_soon_replaced(&self) -> bool {
        match self {
            Self::Core(
                ClientEvent::Presence(_)
                | ClientEvent::Typing(_)
                | ClientEvent::Timeline(TimelineNotice::Fetched { .. }),
            ) => true,
            Self::Transfer(transfer) => !transfer.is_over(),
            _ => false,
        }
    }

    pub(super) const fn is_change_of_timeline(&self) -> bool {
        matches!(
            self,
            Self::Core(ClientEvent::Timeline(TimelineNotice::Changed { .. } | TimelineNotice::Stale))
        )
    }

    pub(super) const fn state_report(&self) -> Option<StateReport> {
        match self {
            Self::Core(ClientEvent::Ready) => Some(StateReport::Ready),
            Self::Core(ClientEvent::Synced) => Some(StateReport::Synced),
            Self::Core(ClientEvent::Disconnected) => Some(StateReport::Disconnected),
            Self::Core(ClientEvent::Encryption(EncryptionEvent::Status(_))) => Some(StateReport::Keys),
            Self::Core(ClientEvent::Load { .. }) => Some(StateReport::Load),
            _ => None,
        }
    }
}
