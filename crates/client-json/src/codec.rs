//! Converts events of the client core into JSON events.

mod messages;
mod parts;

use bytes::Bytes;
use iris_client_core::{ClientEvent, Outcome, SettledMessage};
use iris_types::{
    DeviceId, DeviceLabel, DeviceSummary, ErrorCode, InboxItem, MessageId, ReceiptMarkers, ReceiptPage,
    Refusal, Seq, Settings, Target, Timestamp, Typing, UserId,
};

pub(crate) use self::parts::change_fields;
use crate::event::{self, Chat, ErrorEvent, Event, Load, SettingsFields, Taken};
use crate::losses::LossEnded;
use crate::values::{durability_name, reference_value, target_fields};

/// Converts events of the client core into JSON events, for one device.
#[derive(Clone, Debug)]
pub struct EventCodec {
    pub(crate) user: UserId,
    pub(crate) device: DeviceId,
    tells_origins: bool,
    pub(crate) tells_changes: bool,
    /// The beginning of the URL of a webhook. If it is empty, the application has to add it.
    pub(crate) server_url: String,
    pub(crate) remembered: crate::encryption::reach::Remembered,
}

impl EventCodec {
    #[must_use]
    pub const fn new(user: UserId, device: DeviceId) -> Self {
        Self {
            user,
            device,
            tells_origins: false,
            tells_changes: false,
            server_url: String::new(),
            remembered: crate::encryption::reach::Remembered::new(),
        }
    }

    /// Returns the device for which the events are converted.
    #[must_use]
    pub const fn device(&self) -> &DeviceId {
        &self.device
    }

    /// Makes the user's own messages name the device that sent them, which the TypeScript SDK has promised.
    #[must_use]
    pub const fn with_origins(mut self) -> Self {
        self.tells_origins = true;
        self
    }

    /// Chooses whether there are events for edits, reactions, deletions and timers, and for changes of timelines.
    #[must_use]
    pub const fn with_changes(mut self, is_on: bool) -> Self {
        self.tells_changes = is_on;
        self
    }

    /// Sets the beginning of the URL of a new webhook, such as `https://chat.example.org`.
    #[must_use]
    pub fn with_server_url(mut self, url: &str) -> Self {
        url.clone_into(&mut self.server_url);
        self
    }

    /// Keeps an event whose content JSON has as fields of a later one. Returns `false` for all other events.
    pub fn remember(&mut self, event: &ClientEvent) -> bool {
        self.remembered.keep(event)
    }

    /// Returns the JSON events for an event of the client core, in order. An event has none if the application need not react
    /// to it, or if [`Self::remember`] keeps it. Changes have none without [`Self::with_changes`].
    #[must_use]
    pub fn events(&self, event: &ClientEvent) -> Vec<Event> {
        let event = match event {
            ClientEvent::Refused(refusal) if event.is_old_server() => Event::Error(crate::ErrorEvent {
                reason: Some(iris_client_core::OLD_SERVER.to_owned()),
                ..(*refusal).into()
            }),
            ClientEvent::Stored { .. }
            | ClientEvent::Refused(_)
            | ClientEvent::Reach { .. }
            | ClientEvent::FirstKeys { .. }
            | ClientEvent::FileTicket { result: Ok(_), .. } => return Vec::new(),
            ClientEvent::Timeline(notice) => return Vec::from_iter(self.timeline(notice)),
            ClientEvent::Changed { .. } => return Vec::from_iter(self.change(event)),
            ClientEvent::HistoryPage { conversation, with, entries, .. } => {
                return entries.iter().map(|entry| self.history_entry(*conversation, with, entry)).collect();
            }
            ClientEvent::Presences { items, .. } => {
                return items.iter().map(|item| Event::Presence(item.into())).collect();
            }
            ClientEvent::Ready => {
                Event::Ready { user: self.user.to_string(), device: self.device.to_string() }
            }
            ClientEvent::Synced => Event::Synced {},
            ClientEvent::Disconnected => Event::Disconnected {},
            ClientEvent::Settled(settled) => self.settled(settled),
            ClientEvent::Queued { to, id, reference, .. } => {
                Event::Queued(taken(to, Some(*id), reference.as_ref()))
            }
            ClientEvent::Message { message, .. } => self.message(message),
            ClientEvent::Receipt { receipt, .. } => Event::Receipt(receipt.into()),
            ClientEvent::GroupReceipt { receipt, .. } => Event::GroupReceipt(receipt.into()),
            ClientEvent::State { state, .. } => Event::Conversation(state.into()),
            ClientEvent::SettingsChanged { settings, at, .. } => settings_event(*settings, Some(*at)),
            ClientEvent::Settings { settings, .. } => settings_event(*settings, None),
            ClientEvent::Pins { items, .. } => Event::Pins {
                items: items
                    .iter()
                    .map(|pin| crate::event::PinFields { seq: pin.seq.0, id: pin.id.to_string() })
                    .collect(),
            },
            ClientEvent::QuietHours { hours, at, .. } => Event::QuietHours(crate::QuietHours::of(hours, *at)),
            ClientEvent::Gap { first, last } => Event::Gap { first: first.0, last: last.0 },
            ClientEvent::ServerRestored { .. } => Event::Restored {},
            ClientEvent::Presence(presence) => Event::Presence(presence.into()),
            ClientEvent::Typing(Typing { conversation, user, on }) => {
                Event::Typing { conversation: conversation.to_string(), user: user.to_string(), on: *on }
            }
            ClientEvent::HistoryEnd { with, count, more, .. } => {
                let (with, group) = target_fields(with);
                Event::HistoryEnd { with, group, count: *count, more: *more }
            }
            ClientEvent::Conversations { items, next, .. } => {
                let next = next.map(|next| next.to_string());
                Event::Conversations { items: items.iter().map(Into::into).collect(), next }
            }
            ClientEvent::Devices { items, .. } => {
                Event::Devices { items: items.iter().map(|item| self.device_item(item)).collect() }
            }
            ClientEvent::GroupCreated { group, .. } => {
                Event::Group { group: group.to_string(), details: None }
            }
            ClientEvent::Group { group, .. } => {
                Event::Group { group: group.group.to_string(), details: Some(group.into()) }
            }
            ClientEvent::Roster { group, items, next, .. } => {
                let (group, next) = (group.to_string(), next.as_ref().map(ToString::to_string));
                Event::Roster { group, items: items.iter().map(Into::into).collect(), next }
            }
            ClientEvent::Receipts { target, seq, receipts, .. } => self.receipts(target, *seq, receipts),
            ClientEvent::Encryption(event) => self.encryption(event),
            ClientEvent::KeysChanged { with, changes } => self.keys_changed(with, changes),
            ClientEvent::CannotRead { with, users, is_encrypted } => {
                self.cannot_read(with, users, *is_encrypted)
            }
            ClientEvent::Strict { is_on, .. } => Event::Strict { on: *is_on },
            ClientEvent::Load { level, is_busy } => Event::Load(Load { level: *level, busy: *is_busy }),
            ClientEvent::Hooks { group, result, secret, .. } => self.hooks(*group, result, secret.as_ref()),
            ClientEvent::Lost(lost) => Event::Lost(self.lost(lost)),
            ClientEvent::BroughtBack { group, user, at, is_encrypted } => {
                Event::BroughtBack(Self::brought_back(*group, user, *at, *is_encrypted))
            }
            ClientEvent::LossEnded { with } => Event::LossEnded(LossEnded(self.chat(with))),
            ClientEvent::Repeated { with, entry } => Event::Repeated(self.repeated(with, entry)),
            ClientEvent::FileTicket { result: Err(refusal), .. } => Event::Error((*refusal).into()),
            ClientEvent::Done { .. } | ClientEvent::GroupChanged { .. } => Event::Done {},
            ClientEvent::Stopped(refusal) | ClientEvent::QueryFailed { refusal, .. } => {
                Event::Error((*refusal).into())
            }
        };
        vec![event]
    }

    fn receipts(&self, target: &Target, Seq(seq): Seq, page: &ReceiptPage) -> Event {
        let reader = |(user, marks): &(UserId, ReceiptMarkers)| event::Reader {
            user: user.to_string(),
            marks: (*marks).into(),
        };
        Event::Receipts {
            conversation: target.conversation(&self.user).to_string(),
            seq,
            delivered: page.delivered,
            read: page.read,
            members: page.members,
            by: page.recipients.iter().map(reader).collect(),
        }
    }

    /// Returns the JSON event for an inbox entry, as a local database stores it.
    #[must_use]
    pub fn item(&self, item: &InboxItem) -> Event {
        match item {
            InboxItem::Message(message) => self.message_row(message),
            InboxItem::Receipt(receipt) => Event::Receipt(receipt.into()),
            InboxItem::GroupReceipt(receipt) => Event::GroupReceipt(receipt.into()),
            InboxItem::State(state) => Event::Conversation(state.into()),
            InboxItem::Settings(settings, at) => settings_event(*settings, Some(*at)),
            // The client core consumes key notices. One that gets here is a defect, and must not pass for another event.
            InboxItem::Keys(_) | InboxItem::Queued(_) => {
                Event::Error(Refusal::new(ErrorCode::WrongState).into())
            }
        }
    }

    /// Returns the JSON event for the result of a sent message: `sent`, `accepted` or `error`.
    #[must_use]
    pub fn settled(&self, settled: &SettledMessage) -> Event {
        let Taken { id, to, group, reference } = taken(&settled.to, settled.id, settled.reference.as_ref());
        match settled.outcome {
            Outcome::Sent { conversation, seq, sent_at, durability } => Event::Sent(event::Sent {
                id,
                conversation: conversation.to_string(),
                seq: seq.0,
                sent_at: sent_at.0,
                to,
                group,
                reference,
                durability: durability_name(durability),
                reach: self.remembered.sends.get(&settled.number).cloned().unwrap_or_default(),
            }),
            Outcome::Accepted => Event::Accepted(Taken { id, to, group, reference }),
            Outcome::Failed(failure) => {
                Event::Error(ErrorEvent { id, to, group, reference, ..failure.into() })
            }
        }
    }

    pub(crate) fn chat(&self, target: &Target) -> Chat {
        Chat::new(target, target.conversation(&self.user))
    }

    pub(crate) fn device_item(&self, item: &DeviceSummary) -> event::Device {
        event::Device {
            device: item.device.to_string(),
            label: item.label.as_ref().map(DeviceLabel::as_str).map(str::to_owned),
            online: item.online,
            registered_at: item.registered_at.0,
            last_login: item.last_login.0,
            current: item.device == self.device,
        }
    }
}

/// Returns the fields by which events name a message of this device.
fn taken(to: &Target, id: Option<MessageId>, reference: Option<&Bytes>) -> Taken {
    let (to, group) = target_fields(to);
    Taken { id: id.map(|id| id.to_string()), to, group, reference: reference.and_then(reference_value) }
}

fn settings_event(settings: Settings, at: Option<Timestamp>) -> Event {
    Event::Settings(SettingsFields {
        read_receipts: settings.read_receipts,
        last_seen: settings.last_seen.name().to_owned(),
        typing: settings.typing,
        at: at.map(|at| at.0),
    })
}
