//! Converts the reports of the client core and of the driver into events.

use iris_client_core::{ClientEvent as Core, EncryptionEvent as Keys, Outcome, SettledMessage};

use super::{Event, Failure};
use crate::stream::Report;

impl Event {
    /// Returns `None` for a report that only the SDK itself acts on.
    pub(crate) fn of(report: Report) -> Option<Self> {
        Some(match report {
            Report::Core(event) => return Self::of_core(event),
            Report::Transfer(transfer) => Self::Transfer(transfer),
            Report::ConnectFailed(error) => Self::ConnectFailed { error },
            Report::DatabaseFailed(error) => Self::DatabaseFailed { error },
            Report::Panicked => Self::Panicked,
        })
    }

    fn of_core(event: Core) -> Option<Self> {
        Some(match event {
            Core::Stored { .. } | Core::FileTicket { .. } => return None,
            Core::Settled(settled) => Self::of_settled(settled),
            Core::Encryption(event) => Self::of_encryption(event),
            Core::Refused(_) if event.is_old_server() => Self::OldServer,
            Core::Refused(refusal) => Self::Refused { failure: refusal.into() },
            Core::Stopped(refusal) => Self::Stopped { failure: refusal.into() },
            Core::QueryFailed { query, refusal } => Self::QueryFailed { query, failure: refusal.into() },
            Core::Hooks { query, group, result: Ok(hooks), secret } => {
                Self::Hooks { query, group, hooks, secret }
            }
            Core::Hooks { query, result: Err(refusal), .. } => {
                Self::QueryFailed { query, failure: Failure::Hook(refusal) }
            }
            Core::Ready => Self::Ready,
            Core::Synced => Self::Synced,
            Core::Queued { number, to, id, reference } => Self::Queued { number, to, id, reference },
            Core::Message { offset, message } => Self::Message { offset, message },
            Core::Receipt { offset, receipt } => Self::Receipt { offset, receipt },
            Core::GroupReceipt { offset, receipt } => Self::GroupReceipt { offset, receipt },
            Core::State { offset, state } => Self::State { offset, state },
            Core::SettingsChanged { offset, settings, at } => Self::SettingsChanged { offset, settings, at },
            Core::Gap { first, last } => Self::Gap { first, last },
            Core::ServerRestored { offset } => Self::ServerRestored { offset },
            Core::HistoryPage { query, conversation, with, entries } => {
                Self::HistoryPage { query, conversation, with, entries }
            }
            Core::HistoryEnd { query, with, count, more } => Self::HistoryEnd { query, with, count, more },
            Core::Conversations { query, items, next } => Self::Conversations { query, items, next },
            Core::Devices { query, items } => Self::Devices { query, items },
            Core::Done { query } => Self::Done { query },
            Core::GroupCreated { query, group } => Self::GroupCreated { query, group },
            Core::GroupChanged { query, group, seq } => Self::GroupChanged { query, group, seq },
            Core::Group { query, group } => Self::Group { query, group },
            Core::Roster { query, group, items, next } => Self::Roster { query, group, items, next },
            Core::Receipts { query, target, seq, receipts } => {
                Self::Receipts { query, target, seq, receipts }
            }
            Core::Settings { query, settings } => Self::Settings { query, settings },
            Core::Pins { query, with, items } => Self::Pins { query, with, items },
            Core::QuietHours { query, hours, at } => Self::QuietHours { query, hours, at },
            Core::Presences { query, items } => Self::Presences { query, items },
            Core::Presence(presence) => Self::Presence(presence),
            Core::Typing(typing) => Self::Typing(typing),
            Core::Disconnected => Self::Disconnected,
            Core::CannotRead { with, users, is_encrypted } => Self::CannotRead { with, users, is_encrypted },
            Core::Reach { number, with, without_keys, first_keys } => {
                Self::Reach { number, with, without_keys, first_keys }
            }
            Core::FirstKeys { query, with, first_keys } => Self::FirstKeys { query, with, first_keys },
            Core::KeysChanged { with, changes } => Self::KeysChanged { with, changes },
            Core::Strict { query, is_on } => Self::Strict { query, is_on },
            Core::Lost(lost) => Self::Lost(lost),
            Core::BroughtBack { group, user, at, is_encrypted } => {
                Self::BroughtBack { group, user, at, is_encrypted }
            }
            Core::LossEnded { with } => Self::LossEnded { with },
            Core::Repeated { with, entry } => Self::Repeated { with, entry },
            Core::Load { level, is_busy } => Self::Load { level, is_busy },
            Core::Timeline(notice) => Self::Timeline(notice),
            Core::Changed { with, from, seq, id, sent_at, content } => {
                Self::Changed { with, from, seq, id, sent_at, content }
            }
        })
    }

    fn of_settled(SettledMessage { number, to, id, reference, outcome }: SettledMessage) -> Self {
        match outcome {
            Outcome::Sent { conversation, seq, sent_at, durability } => {
                Self::Sent { number, to, id, reference, conversation, seq, sent_at, durability }
            }
            Outcome::Accepted => Self::Accepted { number, to, id, reference },
            Outcome::Failed(failure) => {
                Self::SendFailed { number, to, id, reference, failure: failure.into() }
            }
        }
    }

    fn of_encryption(event: Keys) -> Self {
        match event {
            Keys::Status(status) => Self::EncryptionStatus(status.into()),
            Keys::ApprovalRequested { device } => Self::ApprovalRequested { device },
            Keys::OwnDevicesChanged { added, removed } => Self::OwnDevicesChanged { added, removed },
            Keys::PrekeysLow { left } => Self::PrekeysLow { left },
            Keys::ContactDevicesChanged { user, added, removed, trust } => {
                Self::ContactDevicesChanged { user, added, removed, trust }
            }
            Keys::IdentityChanged { user, blocks_sending } => Self::IdentityChanged { user, blocks_sending },
            Keys::Alarm(alarm) => Self::Alarm(alarm.into()),
            Keys::SendWaits { number, to, reason } => Self::SendWaits { number, to, reason: reason.into() },
            Keys::Encrypted { conversation, with, from } => Self::Encrypted { conversation, with, from },
            Keys::MembersConfirmed { group, by } => Self::MembersConfirmed { group, by },
            Keys::Decrypted { number, message } => Self::Decrypted { number, message },
            Keys::Summary { query, status, undecrypted } => {
                Self::EncryptionSummary { query, status: status.into(), undecrypted }
            }
            Keys::Devices { query, items } => Self::DeviceKeys { query, items },
            Keys::RecoveryKey { query, key } => Self::RecoveryKey { query, key },
            Keys::Contact { query, contact } => Self::Contact { query, contact },
            Keys::Conversation { query, state } => Self::ConversationEncryption { query, state },
            Keys::Failed { query, failure } => {
                Self::QueryFailed { query, failure: Failure::Encryption(failure.into()) }
            }
        }
    }
}
