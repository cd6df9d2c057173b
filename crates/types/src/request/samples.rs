//! Examples of requests, for tests, test vectors and fuzzing.

use bytes::Bytes;

use super::{
    BlockUser, CursorCheck, HistoryFrom, ListConversations, MarkRead, ReadHistory, ReadReceipts, ReadRoster,
    RenameDevice, Request, RevokeDevice, SendMessage, SetFlags,
};
use crate::files::{CreateFile, OpenFile};
use crate::hook::{ChangeHook, HookHash};
use crate::keys::KeyRequest;
use crate::keys::samples::HASH;
use crate::{
    Body, BodyKind, ChangeGroup, ConversationId, CreateGroup, DeviceId, DeviceLabel, Durability, FileId,
    Flags, GroupChange, GroupDescription, GroupTitle, HookName, MessageId, Offset, Policy, PresenceTarget,
    QuietChange, QuietSchedule, QuietSpan, Seq, SettingsChange, Target, Timestamp, UserId, ZoneOffset,
};

impl Request {
    /// Returns one example of each kind of request, for tests.
    #[must_use]
    pub fn samples() -> Vec<Self> {
        let bob = valid(UserId::new("bob"));
        let target = Target::User(bob.clone());
        let device = valid(DeviceId::new("laptop"));
        let (group, seq) = (ConversationId([7; 16]), Seq(9));
        let id = MessageId::from_parts(Timestamp(1_767_225_600_000), [3; 10]);
        let (title, policy) = (valid(GroupTitle::new("Tea")), Policy::ADMINS_ADD);
        let (description, members) = (valid(GroupDescription::new("at five")), vec![bob.clone()]);
        let body = valid(Body::new(BodyKind::TEXT, Bytes::from_static(b"hi")));
        let change = SettingsChange { typing: Some(false), ..SettingsChange::default() };
        let (after, limit) = (Some(bob.clone()), 10);
        let durability = Durability::Guaranteed;
        let watched = vec![PresenceTarget { user: bob.clone(), group: Some(group) }];
        vec![
            Self::SendMessage(SendMessage { id, to: target.clone(), previous: Some(id), body, durability }),
            Self::ReadInbox { after: Offset(5), check: CursorCheck::Claimed(None) },
            Self::Acknowledge { up_to: Offset(5) },
            Self::ReadHistory(ReadHistory { with: target.clone(), from: HistoryFrom::Before(seq), limit }),
            Self::ListConversations(ListConversations { after: Some(group), limit }),
            Self::ListBlocked(ListConversations { after: Some(group), limit }),
            Self::ListDevices,
            Self::RenameDevice(RenameDevice {
                device: device.clone(),
                label: valid(DeviceLabel::new("Work")),
            }),
            Self::RevokeDevice(RevokeDevice { device }),
            Self::CreateGroup(CreateGroup { id, title, description, policy, members }),
            Self::ChangeGroup(ChangeGroup { id, group, change: GroupChange::Invite(bob.clone()) }),
            Self::ReadGroup { group },
            Self::ReadRoster(ReadRoster { group, after: after.clone(), limit }),
            Self::ListAskers(ReadRoster { group, after: after.clone(), limit }),
            Self::ReadPins(target.clone()),
            Self::MarkRead(MarkRead { target: target.clone(), up_to: seq }),
            Self::ReadReceipts(ReadReceipts { target: target.clone(), seq, after, limit }),
            Self::SetFlags(SetFlags { target: target.clone(), mask: Flags::MUTED, values: Flags::MUTED }),
            Self::BlockUser(BlockUser { user: bob, on: true }),
            Self::ReadSettings,
            Self::ChangeSettings(change),
            Self::Watch(watched.clone()),
            Self::ReadPresence(watched),
            Self::Typing { target, on: true },
        ]
        .into_iter()
        .chain(KeyRequest::samples().into_iter().map(Self::Keys))
        .chain(about_files_and_hooks(group))
        .chain(about_quiet_hours())
        .collect()
    }
}

fn about_quiet_hours() -> [Request; 2] {
    let night = QuietSpan::new(4, 22 * 60, 7 * 60);
    let offset = ZoneOffset::new(Timestamp(1_767_225_600_000), -300);
    let change = QuietChange {
        schedule: Some(valid(QuietSchedule::new(vec![night], "America/Lima", vec![offset]))),
        paused_until: Some(Timestamp(1_767_229_200_000)),
    };
    [Request::ReadQuietHours, Request::ChangeQuietHours(Box::new(change))]
}

fn about_files_and_hooks(group: ConversationId) -> [Request; 4] {
    let file = FileId::from_bytes([4; 16]);
    [
        Request::CreateFile(CreateFile { target: Target::Group(group), file, size: 1_500_000 }),
        Request::OpenFile(OpenFile { target: Target::Group(group), file }),
        Request::ChangeHook(ChangeHook {
            id: MessageId::from_parts(Timestamp(1_767_225_600_000), [9; 10]),
            group,
            name: valid(HookName::new("CI")),
            hash: Some(HookHash(HASH)),
        }),
        Request::ListHooks { group },
    ]
}

/// Unwraps a value that [`Request::samples`] has built from a valid constant. Panics if the constant is not valid.
pub(crate) fn valid<T, E: std::fmt::Display>(value: Result<T, E>) -> T {
    value.unwrap_or_else(|error| unreachable!("a constant breaks a rule: {error}"))
}
