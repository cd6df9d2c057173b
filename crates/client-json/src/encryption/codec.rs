//! Converts the client core's events about encryption into JSON events.

use iris_client_core::{
    Alarm, ConversationEncryption, DeviceState, EncryptionEvent, EncryptionStatus, KeyChange, MessageNumber,
    OLD_SERVER, OwnDevice, Trust, WaitReason, sentences,
};
use iris_types::{Target, UserId};

use super::event::{self, CannotRead, DeviceKeys, SendWaits, Status, TrustFields};
use crate::values::target_fields;
use crate::{Chat, Event, EventCodec};

impl EventCodec {
    pub(crate) fn keys_changed(&self, target: &Target, changes: &[KeyChange]) -> Event {
        let (with, group) = target_fields(target);
        let conversation = target.conversation(&self.user).to_string();
        let changes = changes.iter().map(|change| event::KeyChange {
            user: change.user.to_string(),
            at: change.at.0,
            after: change.after.0,
            past_closed: change.is_past_closed.then_some(true),
            can_agree: change.can_agree.then_some(true),
            added: (!change.added.is_empty()).then(|| names(&change.added)),
            agreed_by: change.agreed_by.as_ref().map(UserId::to_string),
            undelivered_after: change.undelivered_after.map(|seq| seq.0),
        });
        Event::KeysChanged(event::KeysChanged { conversation, with, group, changes: changes.collect() })
    }

    pub(crate) fn cannot_read(&self, target: &Target, users: &[UserId], is_encrypted: bool) -> Event {
        let (with, group) = target_fields(target);
        Event::CannotRead(CannotRead {
            conversation: target.conversation(&self.user).to_string(),
            with,
            group,
            users: names(users),
            encrypted: is_encrypted,
            reason: sentences::cannot_read(users),
        })
    }

    pub(crate) fn encryption(&self, event: &EncryptionEvent) -> Event {
        match event {
            EncryptionEvent::Status(status) => Event::Encryption { status: status.into(), undecrypted: None },
            EncryptionEvent::Summary { status, undecrypted, .. } => {
                Event::Encryption { status: status.into(), undecrypted: Some(*undecrypted) }
            }
            EncryptionEvent::ApprovalRequested { device } => {
                Event::ApprovalRequested { device: device.to_string() }
            }
            EncryptionEvent::OwnDevicesChanged { added, removed } => {
                Event::DevicesChanged { added: names(added), removed: names(removed) }
            }
            EncryptionEvent::PrekeysLow { left } => Event::PrekeysLow { left: *left },
            EncryptionEvent::ContactDevicesChanged { user, added, removed, trust } => Event::ContactChanged {
                user: user.to_string(),
                added: names(added),
                removed: names(removed),
                trust: (*trust).into(),
            },
            EncryptionEvent::IdentityChanged { user, blocks_sending } => {
                Event::IdentityChanged { user: user.to_string(), blocks_sending: *blocks_sending }
            }
            EncryptionEvent::Alarm(alarm) => Event::Alarm(alarm.into()),
            EncryptionEvent::SendWaits { number, to, reason } => send_waits(*number, to, reason, &self.user),
            EncryptionEvent::Encrypted { conversation, with, from } => {
                Event::Encrypted { chat: Chat::new(with, *conversation), seq: from.0 }
            }
            EncryptionEvent::MembersConfirmed { group, by } => {
                Event::MembersConfirmed { group: group.to_string(), user: by.to_string() }
            }
            EncryptionEvent::Decrypted { message, .. } => match self.message(message) {
                Event::Message(message) => Event::Decrypted(message),
                other => other,
            },
            EncryptionEvent::Devices { items, .. } => {
                Event::DeviceKeys { items: items.iter().map(|item| self.device_keys(item)).collect() }
            }
            EncryptionEvent::RecoveryKey { key, .. } => Event::RecoveryKey { key: key.reveal().to_string() },
            EncryptionEvent::Contact { contact, .. } => Event::Contact(event::Contact {
                user: contact.user.to_string(),
                safety_number: contact.safety_number.clone(),
                trust: contact.trust.into(),
                devices: names(&contact.devices),
            }),
            EncryptionEvent::Conversation { query, state } => self.conversation_encryption(*query, state),
            EncryptionEvent::Failed { failure, .. } => Event::Error((*failure).into()),
        }
    }

    fn device_keys(&self, item: &OwnDevice) -> DeviceKeys {
        DeviceKeys {
            device: item.device.to_string(),
            state: match item.state {
                DeviceState::Approved => "approved",
                DeviceState::AsksForApproval => "asks_for_approval",
                DeviceState::WithoutKeys => "without_keys",
            },
            current: item.device == self.device,
            session: item.session.as_ref().map(|session| self.device_item(session)),
        }
    }

    fn conversation_encryption(
        &self,
        query: iris_client_core::QueryNumber,
        state: &ConversationEncryption,
    ) -> Event {
        let (with, group) = target_fields(&state.with);
        Event::ConversationEncryption(event::ConversationEncryption {
            conversation: state.with.conversation(&self.user).to_string(),
            with,
            group,
            encrypted_from: state.encrypted_from.map(|seq| seq.0),
            allows_plain: state.allows_plain_text,
            without_keys: names(&state.without_keys),
            first_keys: self.remembered.queries.get(&query).cloned().unwrap_or_default(),
            not_admitted: names(&state.not_admitted),
            unconfirmed: names(&state.unconfirmed),
            confirmed_by: state.confirmed_by.as_ref().map(ToString::to_string),
            undecrypted: state.undecrypted,
        })
    }
}

fn names(items: &[impl ToString]) -> Vec<String> {
    items.iter().map(ToString::to_string).collect()
}

fn send_waits(number: MessageNumber, to: &Target, reason: &WaitReason, me: &UserId) -> Event {
    let is_old_server = reason.is_old_server(me);
    let (name, user) = match reason {
        _ if is_old_server => ("old_server", None),
        WaitReason::NoKeys { user } => ("no_keys", Some(user.to_string())),
        WaitReason::IdentityChanged { user } => ("identity_changed", Some(user.to_string())),
        WaitReason::NotApproved => ("not_approved", None),
        WaitReason::NotAdmitted => ("not_admitted", None),
        WaitReason::Unconfirmed { user } => ("unconfirmed", Some(user.to_string())),
    };
    let (to, group) = target_fields(to);
    let reason = if is_old_server { OLD_SERVER.to_owned() } else { reason.to_string() };
    Event::SendWaits(SendWaits { outbox_number: number.0, to, group, name, reason, user })
}

impl From<&EncryptionStatus> for Status {
    fn from(status: &EncryptionStatus) -> Self {
        match status {
            EncryptionStatus::SettingUp => Self::SettingUp,
            EncryptionStatus::WaitingForApproval { code, approvers, has_recovery_key } => {
                Self::WaitingForApproval {
                    code: code.clone(),
                    approvers: names(approvers),
                    has_recovery_key: *has_recovery_key,
                }
            }
            EncryptionStatus::Ready { has_recovery_key } => {
                Self::Ready { has_recovery_key: *has_recovery_key }
            }
            EncryptionStatus::Removed { is_identity_reset } => {
                Self::Removed { identity_reset: *is_identity_reset }
            }
        }
    }
}

impl From<Trust> for TrustFields {
    fn from(trust: Trust) -> Self {
        match trust {
            Trust::NotCompared => Self { trust: event::Trust::NotCompared, blocks_sending: false },
            Trust::Compared => Self { trust: event::Trust::Compared, blocks_sending: false },
            Trust::Changed { blocks_sending } => Self { trust: event::Trust::Changed, blocks_sending },
        }
    }
}

impl From<&Alarm> for event::Alarm {
    fn from(alarm: &Alarm) -> Self {
        let (name, user, conversation, seq, key_event) = match alarm {
            Alarm::DeviceListForked { user } => ("device_list_forked", user, None, None, None),
            Alarm::DeviceListCut { user } => ("device_list_cut", user, None, None, None),
            Alarm::InvalidKeyEvent { conversation, number, author } => {
                ("invalid_key_event", author, Some(conversation), None, Some(number.0))
            }
            Alarm::ForgedMessage { conversation, seq, from } => {
                ("forged_message", from, Some(conversation), Some(seq.0), None)
            }
            Alarm::PlainText { conversation, seq, from } => {
                ("plain_text", from, Some(conversation), Some(seq.0), None)
            }
            Alarm::TranscriptMismatch { conversation, seq, from } => {
                ("transcript_mismatch", from, Some(conversation), Some(seq.0), None)
            }
            Alarm::NotAdmitted { conversation, user } => {
                ("not_admitted", user, Some(conversation), None, None)
            }
        };
        let conversation = conversation.map(ToString::to_string);
        Self { name, reason: alarm.to_string(), user: user.to_string(), conversation, seq, key_event }
    }
}
