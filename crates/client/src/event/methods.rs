//! The questions that an application asks of any event.

use iris_client_core::{OLD_SERVER, sentences};

use super::Event;
use crate::{HandledUpTo, QueryNumber};

impl Event {
    /// Returns the number of the query that ends with this event, `None` for other events.
    #[must_use]
    pub const fn answers(&self) -> Option<QueryNumber> {
        match self {
            Self::QueryFailed { query, .. }
            | Self::Done { query, .. }
            | Self::HistoryEnd { query, .. }
            | Self::Conversations { query, .. }
            | Self::Devices { query, .. }
            | Self::GroupCreated { query, .. }
            | Self::GroupChanged { query, .. }
            | Self::Group { query, .. }
            | Self::Roster { query, .. }
            | Self::Receipts { query, .. }
            | Self::Settings { query, .. }
            | Self::QuietHours { query, .. }
            | Self::Pins { query, .. }
            | Self::Presences { query, .. }
            | Self::Hooks { query, .. }
            | Self::EncryptionSummary { query, .. }
            | Self::DeviceKeys { query, .. }
            | Self::RecoveryKey { query, .. }
            | Self::Contact { query, .. }
            | Self::ConversationEncryption { query, .. } => Some(*query),
            Self::Timeline(notice) => notice.answers(),
            _ => None,
        }
    }

    /// Returns the value with which [`crate::Events::handled`] confirms an event of [`crate::Events::recv_kept`]. `None` if
    /// the event needs no confirmation.
    #[must_use]
    pub const fn mark(&self) -> Option<HandledUpTo> {
        match self {
            Self::Message { offset, .. }
            | Self::Receipt { offset, .. }
            | Self::GroupReceipt { offset, .. }
            | Self::State { offset, .. }
            | Self::SettingsChanged { offset, .. }
            | Self::Gap { last: offset, .. }
            | Self::ServerRestored { offset } => Some(HandledUpTo::Entries(*offset)),
            Self::Sent { number, .. } | Self::Accepted { number, .. } | Self::SendFailed { number, .. } => {
                Some(HandledUpTo::Send(*number))
            }
            Self::HistoryPage { query, .. } => Some(HandledUpTo::Query(*query)),
            Self::Decrypted { number, .. } => Some(HandledUpTo::Decrypted(*number)),
            _ => None,
        }
    }

    /// Returns a sentence for the user about a warning, a wait or a failure. `None` for all other events. An application that
    /// shows it for the events which it does not match also passes on the warnings of later releases.
    #[must_use]
    pub fn sentence(&self) -> Option<String> {
        Some(match self {
            Self::Stopped { failure }
            | Self::SendFailed { failure, .. }
            | Self::QueryFailed { failure, .. } => failure.to_string(),
            Self::ConnectFailed { error } => error.to_string(),
            Self::DatabaseFailed { error } => error.to_string(),
            Self::OldServer => OLD_SERVER.to_owned(),
            Self::Load { level, is_busy: true } => sentences::load(*level, true).to_owned(),
            Self::Alarm(alarm) => alarm.to_string(),
            Self::SendWaits { reason, .. } => reason.to_string(),
            Self::Reach { without_keys, first_keys, .. } => sentences::reach(without_keys, first_keys),
            Self::FirstKeys { first_keys, .. } => sentences::reach(&[], first_keys),
            Self::CannotRead { users, .. } => sentences::cannot_read(users),
            Self::KeysChanged { changes, .. } if !changes.is_empty() => sentences::keys_changed(changes),
            Self::Lost(lost) => sentences::lost(lost),
            Self::BroughtBack { user, is_encrypted, .. } => sentences::brought_back(user, *is_encrypted),
            _ => return None,
        })
    }
}
