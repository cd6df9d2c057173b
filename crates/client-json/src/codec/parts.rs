//! Converts the parts of events that are the same for every device: changes, summaries, receipts and presence.

use iris_types::hook::HookChange;
use iris_types::{
    Body, BodyKind, Change, ConversationState, ConversationSummary, ConversationTitle, GroupReceipt,
    GroupSummary, Presence, PresenceState, Preview, Receipt, ReceiptMarkers, Role, RosterItem, UserId,
};

use crate::event::{self, ChangeFields, Last, Marks, NoticePreview};
use crate::values::{policy_names, target_fields};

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
        open: false,
        owner: None,
    };
    match change {
        Change::Created(title) | Change::Renamed(title) => fields.name = Some(title.as_str().to_owned()),
        Change::Described(description) => fields.description = Some(description.as_str().to_owned()),
        Change::Role(role, _) => fields.role = Some(role.name().to_owned()),
        Change::Policy(policy) => {
            fields.policy = Some(policy_names(*policy));
            fields.open = policy.is_open();
        }
        Change::Left(owner) => fields.owner = owner.as_ref().map(ToString::to_string),
        Change::Invited(_) | Change::Added(_) | Change::Joined | Change::Removed(_) => {}
    }
    fields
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
            open: group.policy.is_open(),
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
