//! Converts events of the client core into JSON events.

use bytes::Bytes;
use iris_client_core::{
    ClientEvent, ContentError, Details, Notice, Outcome, OwnMessage, Reference, SettledMessage,
};
use iris_types::hook::HookChange;
use iris_types::{
    Body, BodyKind, Change, ConversationId, ConversationState, ConversationSummary, ConversationTitle,
    DeviceId, DeviceLabel, DeviceSummary, ErrorCode, GroupReceipt, GroupSummary, HistoryEntry, InboxItem,
    InboxMessage, MessageId, Presence, PresenceState, Preview, Receipt, ReceiptMarkers, ReceiptPage, Refusal,
    Role, RosterItem, Seq, Settings, Target, Timestamp, Typing, UserId,
};

use crate::event::{
    self, ChangeFields, Content, ErrorEvent, Event, Last, Marks, Member, Message, MessageReference,
    NoticePreview, SettingsFields, Taken,
};
use crate::stored::as_row;
use crate::values::{durability_name, policy_names, reference_value, target_fields};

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

/// Common view of a message from the inbox, a history or this device, from which its JSON event is built.
struct Source<'a> {
    conversation: ConversationId,
    seq: Seq,
    id: MessageId,
    from: &'a UserId,
    with: &'a Target,
    /// Title of the group. `None` in a direct conversation, and if the event does not contain the title.
    title: Option<&'a str>,
    /// Device that sent one of the user's own messages. `None` in a history.
    origin: Option<&'a DeviceId>,
    sent_at: Timestamp,
    body: &'a Body,
    is_history: bool,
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

    /// Keeps a notice whose content belongs into a later event. Returns `false` for all other notices.
    pub fn remember(&mut self, notice: &Notice) -> bool {
        self.remembered.keep(notice)
    }

    /// Returns the JSON events for an event of the client core, in order. [`ClientEvent::Stored`] and most
    /// [`ClientEvent::Refused`] have none, because the application need not react to them.
    #[must_use]
    pub fn events(&self, event: &ClientEvent) -> Vec<Event> {
        let event = match event {
            ClientEvent::Refused(refusal) if event.is_old_server() => Event::Error((*refusal).into()),
            ClientEvent::Stored { .. } | ClientEvent::Refused(_) => return Vec::new(),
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

    /// Returns the JSON event for a message that this device has sent, as a local database stores it.
    #[must_use]
    pub fn own_message(&self, message: &OwnMessage) -> Event {
        as_row(&message.body, |body| {
            self.written(&Source {
                conversation: message.conversation,
                seq: message.seq,
                id: message.id,
                from: &self.user,
                with: &message.to,
                title: None,
                origin: Some(&self.device),
                sent_at: message.sent_at,
                body,
                is_history: false,
            })
        })
    }

    /// Returns the JSON event for a message from the inbox, as a local database stores it.
    #[must_use]
    pub fn message_row(&self, message: &InboxMessage) -> Event {
        as_row(&message.body, |body| self.received(&InboxMessage { body: body.clone(), ..message.clone() }))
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
            Outcome::Failed(refusal) => {
                let error =
                    ContentError::of_refusal(refusal).map_or_else(|| refusal.into(), ErrorEvent::from);
                Event::Error(ErrorEvent { id, to, group, reference, ..error })
            }
        }
    }

    /// Returns the JSON event for a message from the inbox.
    #[must_use]
    pub fn message(&self, message: &InboxMessage) -> Event {
        for_application(self.received(message), &message.body)
    }

    fn received(&self, message: &InboxMessage) -> Event {
        let title = match &message.with {
            ConversationTitle::User(_) => None,
            ConversationTitle::Group(title) => Some(title.as_str()),
        };
        self.written(&Source {
            conversation: message.conversation,
            seq: message.seq,
            id: message.id,
            from: &message.from,
            with: &message.with.target(message.conversation),
            title,
            origin: message.origin.as_ref(),
            sent_at: message.sent_at,
            body: &message.body,
            is_history: false,
        })
    }

    fn history_entry(&self, conversation: ConversationId, with: &Target, entry: &HistoryEntry) -> Event {
        let event = self.written(&Source {
            conversation,
            seq: entry.seq,
            id: entry.id,
            from: &entry.from,
            with,
            title: None,
            origin: None,
            sent_at: entry.sent_at,
            body: &entry.body,
            is_history: true,
        });
        for_application(event, &entry.body)
    }

    /// Returns a `member` event if the message describes a change of a group, otherwise a `message` event.
    fn written(&self, source: &Source<'_>) -> Event {
        let id = source.id.to_string();
        let conversation = source.conversation.to_string();
        let (with, group) = target_fields(source.with);
        let group_name = source.title.map(str::to_owned);
        let origin = source.origin.filter(|_| self.tells_origins).map(ToString::to_string);
        let (seq, sent_at, history) = (source.seq.0, source.sent_at.0, source.is_history);
        if let (Some(group), Ok(change)) = (&group, Change::from_body(source.body)) {
            let (by, change) = (source.from.to_string(), change_fields(source.from, &change));
            let group = group.clone();
            return Event::Member(Member {
                id,
                conversation,
                seq,
                group,
                group_name,
                by,
                change,
                origin,
                sent_at,
                history,
            });
        }
        let details = Details::of(source.body, source.sent_at);
        let reply_to = match details.reply_to {
            Some(Reference::Sent { from, id }) => {
                Some(MessageReference { from: from.to_string(), id: id.to_string() })
            }
            _ => None,
        };
        Event::Message(Message {
            id,
            conversation,
            seq,
            from: source.from.to_string(),
            to: with.filter(|_| *source.from == self.user),
            group,
            group_name,
            content: Content::from(source.body),
            reply_to,
            file: details.file.as_ref().map(|file| Box::new(file.into())),
            mentions: details.mentions.iter().map(ToString::to_string).collect(),
            edited: details.edited,
            expires_at: details.expires_at.map(|at| at.0),
            raw: None,
            hidden: false,
            origin,
            sent_at,
            history,
        })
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

/// Gives a change of webhooks its own event, so that no program takes a notice for a member's message. A local database
/// stores it as a hidden message.
fn for_application(event: Event, body: &Body) -> Event {
    match (event, HookChange::from_body(body)) {
        (Event::Message(message), Ok(change)) => {
            crate::hooks::change_event(message, &change, body.attributes().expires_at.map(|at| at.0))
        }
        (event, _) => event,
    }
}

/// Returns the JSON fields of a group change made by the user `by`. The field `user` is the affected member, for
/// example the removed one. For changes that affect no other member, such as a new title, it is `by`.
pub(crate) fn change_fields(by: &UserId, change: &Change) -> ChangeFields {
    let user = match change {
        Change::Invited(user) | Change::Added(user) | Change::Removed(user) | Change::Role(_, user) => user,
        _ => by,
    };
    let mut fields = ChangeFields {
        change: change.name().to_owned(),
        user: user.to_string(),
        name: None,
        description: None,
        role: None,
        policy: None,
        owner: None,
    };
    match change {
        Change::Created(title) | Change::Renamed(title) => fields.name = Some(title.as_str().to_owned()),
        Change::Described(description) => fields.description = Some(description.as_str().to_owned()),
        Change::Role(role, _) => fields.role = Some(role.name().to_owned()),
        Change::Policy(policy) => fields.policy = Some(policy_names(*policy)),
        Change::Left(owner) => fields.owner = owner.as_ref().map(ToString::to_string),
        Change::Invited(_) | Change::Added(_) | Change::Joined | Change::Removed(_) => {}
    }
    fields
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

/// Returns the name of a role in a group, or `invited` for `None`, which stands for a user who is only invited.
fn role_name(role: Option<Role>) -> &'static str {
    role.map_or("invited", Role::name)
}

impl From<&ConversationSummary> for event::Summary {
    fn from(item: &ConversationSummary) -> Self {
        let (with, group) = target_fields(&item.with.target(item.conversation));
        let name = match &item.with {
            ConversationTitle::User(_) => None,
            ConversationTitle::Group(title) => Some(title.as_str().to_owned()),
        };
        Self {
            conversation: item.conversation.to_string(),
            with,
            group,
            name,
            standing: item.standing.name(),
            seq: item.last_seq.0,
            read: item.read.0,
            unread: item.unread,
            flags: item.flags.into(),
            last: (&item.last).into(),
        }
    }
}

impl From<&Preview> for Last {
    fn from(preview: &Preview) -> Self {
        let body = Body::new(preview.kind, preview.text.clone()).ok();
        let text = body.as_ref().and_then(Body::as_text).map(str::to_owned);
        let change = body.as_ref().and_then(|body| Change::from_body(body).ok());
        let notice = body.as_ref().and_then(|body| match HookChange::from_body(body) {
            Ok(HookChange::Notice(name, text)) => {
                Some(NoticePreview { webhook: name.as_str().to_owned(), text })
            }
            _ => None,
        });
        let BodyKind(kind) = preview.kind;
        Self {
            from: preview.from.to_string(),
            sent_at: preview.sent_at.0,
            kind: (text.is_none() && change.is_none()).then_some(kind),
            text,
            doubtful: preview.kind == BodyKind::DOUBTFUL_TEXT,
            notice,
            change: change.map(|change| change_fields(&preview.from, &change)),
        }
    }
}

impl From<ReceiptMarkers> for Marks {
    fn from(marks: ReceiptMarkers) -> Self {
        Self { delivered: marks.delivered.0, read: marks.read.0 }
    }
}

impl From<&Receipt> for event::Receipt {
    fn from(receipt: &Receipt) -> Self {
        Self {
            conversation: receipt.conversation.to_string(),
            user: receipt.user.to_string(),
            marks: receipt.marks.into(),
            at: receipt.at.0,
        }
    }
}

impl From<&GroupReceipt> for event::GroupReceipt {
    fn from(receipt: &GroupReceipt) -> Self {
        Self {
            conversation: receipt.group.to_string(),
            group: receipt.group.to_string(),
            seq: receipt.seq.0,
            delivered: receipt.delivered,
            read: receipt.read,
            members: receipt.members,
            everybody: receipt.all_members.into(),
            at: receipt.at.0,
        }
    }
}

impl From<&ConversationState> for event::Conversation {
    fn from(state: &ConversationState) -> Self {
        Self {
            conversation: state.conversation.to_string(),
            read: state.read.0,
            unread: state.unread,
            flags: state.flags.into(),
            at: state.at.0,
        }
    }
}

impl From<&Presence> for event::Presence {
    fn from(presence: &Presence) -> Self {
        let last_seen = match presence.state {
            PresenceState::LastSeen(at) => Some(at.0),
            PresenceState::Online | PresenceState::Hidden => None,
        };
        let online = presence.state == PresenceState::Online;
        Self { user: presence.user.to_string(), online, last_seen }
    }
}

impl From<&GroupSummary> for event::Group {
    fn from(group: &GroupSummary) -> Self {
        Self {
            name: group.title.as_str().to_owned(),
            description: group.description.as_str().to_owned(),
            policy: policy_names(group.policy),
            created_at: group.created_at.0,
            members: group.members,
            invited: group.invited,
            role: role_name(group.role),
            seq: group.last_seq.0,
        }
    }
}

impl From<&RosterItem> for event::RosterItem {
    fn from(item: &RosterItem) -> Self {
        Self { user: item.user.to_string(), role: role_name(item.role), since: item.since.0 }
    }
}
