//! State of a group in memory: its settings, and all current, former and invited members.
//!
//! Layouts. [`GroupInfo`]: created-at, policy 1, title, length of the description, description, hash 16; tagged
//! field 1: seconds of the timer, 2: [webhooks](crate::stored_hook), 3: the tenure of each, 1; 5: opened-at; 6: [pins](crate::pins). [`Member`]:
//! membership 1 (0: gone, 1 to 3: the role, 4: invited), since seq, receipt markers (delivered, read), number of
//! periods, each: first seq, last seq (0 while the user is a member); tagged field 1: end of the key log (last, created);
//! 2: [`Entry`] 1.

use std::collections::BTreeMap;

use bytes::{BufMut, Bytes};
use iris_types::hook::HookHash;
use iris_types::{
    ErrorCode, GroupDescription, GroupTitle, KeyEventNumber, MessageId, Policy, ReceiptMarkers, Role, Seq,
    Timer, Timestamp, UserId,
};

use crate::codec::{
    Malformed, Reader, put_date, put_name, put_sized, put_tagged, put_timer, put_varint, take_timer,
};
use crate::conversation::KeyLogEnd;
use crate::stored_hook::{StoredHook, Tenure};
use crate::stored_pins::StoredPins;
use crate::token_bucket::TokenBucket;

/// Tag of [`GroupInfo::hooks`] in a group's row.
const TAG_HOOKS: u64 = 2;
/// Tag of the tenures of these webhooks.
const TAG_TENURES: u64 = 3;
/// Tag of their last refusals.
const TAG_REFUSALS: u64 = 4;
/// Tag of [`GroupInfo::opened_at`].
const TAG_OPENED_AT: u64 = 5;
/// Tag of [`Member::key_log_end`] in a member's row.
const TAG_KEY_LOG_END: u64 = 1;
/// Tag of [`Member::entry`].
const TAG_ENTRY: u64 = 2;

/// In-memory state of a group, on which requests are decided: its settings and its roster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub info: GroupInfo,
    /// Current and former members, and invited users.
    pub roster: BTreeMap<UserId, Member>,
    /// Number of current members.
    pub joined: usize,
    pub invited: usize,
    /// Counter that is incremented whenever a user becomes a member or stops being one. It shows if a cached list of
    /// the members is still up to date.
    pub version: u64,
    /// Id of the last message that each member wrote since the group was loaded. The member's next message may name it
    /// as its predecessor, which can then be checked without reading rows.
    pub last_ids: BTreeMap<UserId, MessageId>,
    /// Rate of the posts of each webhook since the group was loaded.
    pub hook_posts: BTreeMap<HookHash, TokenBucket>,
}

/// Title, description and settings of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupInfo {
    pub title: GroupTitle,
    pub description: GroupDescription,
    pub policy: Policy,
    pub created_at: Timestamp,
    /// Hash of the request that created the group, to recognise retries of that request. The message about the creation
    /// is not enough for this, because it contains only the title.
    pub request: [u8; 16],
    pub timer: Timer,
    pub pins: StoredPins,
    /// Incoming webhooks, oldest first.
    pub hooks: Vec<StoredHook>,
    /// Date at which the group was last opened, 0 if it never was. A closing that is repeated after a restore is compared with it.
    pub opened_at: Timestamp,
}

/// A current or former member, or an invited user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub membership: Membership,
    /// Seq of the message by which the user joined, was invited or left. A change of the role does not count.
    pub since: Seq,
    pub marks: ReceiptMarkers,
    /// Periods of membership, ascending. The user may read the messages of these periods and no others.
    pub periods: Vec<MembershipPeriod>,
    pub last_sent: LastSent,
    /// End of the key log when the last period of membership ended. A former member reads the key log up to here.
    pub key_log_end: KeyLogEnd,
    pub entry: Entry,
}

/// The way in which a user who is no member can become one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Entry {
    /// An invited user accepts. A former member needs an admin if the group is open, because an admin may have removed them.
    #[default]
    ByInvitation = 0,
    /// The user has asked to join, and waits for a member to add them.
    Asked = 1,
    /// The user is gone, but not by an admin's decision, and so may ask to join.
    MayAsk = 2,
}

/// Seq of a member's last message in a group, and the counts in the last receipt that was sent for it: how many other
/// members had received and read it. A new receipt is due when the counts change. Changes of the group and quiet
/// messages do not count here.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LastSent {
    /// Seq of the member's last message. [`Seq::ZERO`] if the member wrote nothing.
    pub seq: Seq,
    pub delivered: u32,
    pub read: u32,
}

/// Relation of a user to a group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Membership {
    #[default]
    Gone,
    Invited,
    Joined(Role),
}

/// A period in which a user was a member of a group, as the seqs of the first and the last message that the user may
/// read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MembershipPeriod {
    pub first: Seq,
    /// Seq of the last message of the period. `None` while the user is a member.
    pub last: Option<Seq>,
}

impl Group {
    #[must_use]
    pub fn new(info: GroupInfo) -> Self {
        let (roster, last_ids) = (BTreeMap::new(), BTreeMap::new());
        Self { info, roster, joined: 0, invited: 0, version: 0, last_ids, hook_posts: BTreeMap::new() }
    }

    /// Inserts or replaces a user in the roster, and updates `joined`, `invited` and `version` to match.
    pub fn put(&mut self, user: UserId, member: Member) {
        let count = |membership: Membership| {
            (
                usize::from(matches!(membership, Membership::Joined(_))),
                usize::from(membership == Membership::Invited),
            )
        };
        let (joined, invited) = count(member.membership);
        let (was_joined, was_invited) = count(self.membership(&user));
        self.joined = self.joined + joined - was_joined;
        self.invited = self.invited + invited - was_invited;
        self.version += u64::from(joined != was_joined);
        self.roster.insert(user, member);
    }

    #[must_use]
    pub fn membership(&self, user: &UserId) -> Membership {
        self.roster.get(user).map_or(Membership::Gone, |member| member.membership)
    }

    /// Returns the role of a member, and `None` for everybody else.
    #[must_use]
    pub fn role(&self, user: &UserId) -> Option<Role> {
        if let Membership::Joined(role) = self.membership(user) { Some(role) } else { None }
    }

    /// Returns `true` if the user has asked to join, and has not been added yet.
    #[must_use]
    pub fn is_asker(&self, user: &UserId) -> bool {
        self.roster.get(user).is_some_and(Member::is_asker)
    }

    /// Returns `true` if only an admin can bring the user back into this group while it is open.
    #[must_use]
    pub fn has_removed(&self, user: &UserId) -> bool {
        self.roster.get(user).is_some_and(|it| it.membership == Membership::Gone && it.entry != Entry::MayAsk)
    }

    /// Returns the current members, ascending by name.
    pub fn members(&self) -> impl Iterator<Item = (&UserId, &Member)> {
        self.roster.iter().filter(|(_, member)| matches!(member.membership, Membership::Joined(_)))
    }

    /// Checks that a user may write messages.
    ///
    /// # Errors
    /// [`ErrorCode::NotMember`], [`ErrorCode::NotAllowed`].
    pub fn may_write(&self, user: &UserId) -> Result<(), ErrorCode> {
        match self.role(user) {
            None => Err(ErrorCode::NotMember),
            Some(Role::Member) if self.info.policy.allows(Policy::ONLY_ADMINS_WRITE) => {
                Err(ErrorCode::NotAllowed)
            }
            Some(_) => Ok(()),
        }
    }

    /// Returns the user who becomes the owner if `owner` leaves: the admin with the longest membership, or the member
    /// with the longest membership if there is no admin. `None` if there is no other member.
    #[must_use]
    pub fn successor(&self, owner: &UserId) -> Option<UserId> {
        let others = self.members().filter(|(user, _)| *user != owner);
        let rank = |member: &Member| (member.membership != Membership::Joined(Role::Admin), member.since);
        others.min_by_key(|(user, member)| (rank(member), (*user).clone())).map(|(user, _)| user.clone())
    }

    /// Returns `true` if the user is a member now, and the message `seq` belongs to the present period of membership.
    #[must_use]
    pub fn is_recipient_of(member: &Member, seq: Seq) -> bool {
        member.periods.last().is_some_and(|period| period.last.is_none() && period.first <= seq)
    }

    /// Returns the approximate memory that the group takes, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let members = self.roster.len() * (size_of::<Member>() + 160) + self.last_ids.len() * 64;
        size_of::<Self>() + 512 + members + self.info.hooks.len() * (size_of::<StoredHook>() + 256)
    }
}

impl GroupInfo {
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes =
            Vec::with_capacity(26 + self.title.as_bytes().len() + self.description.as_bytes().len());
        put_date(&mut bytes, self.created_at);
        bytes.put_u8(self.policy.to_byte());
        put_name(&mut bytes, self.title.as_bytes());
        put_sized(&mut bytes, self.description.as_bytes());
        bytes.put_slice(&self.request);
        put_timer(&mut bytes, self.timer);
        if !self.hooks.is_empty() {
            let mut field = Vec::new();
            self.hooks.iter().for_each(|hook| hook.put(&mut field));
            put_tagged(&mut bytes, TAG_HOOKS, &field);
        }
        if self.hooks.iter().any(|hook| hook.tenure != Tenure::Unrecorded) {
            let field: Vec<u8> = self.hooks.iter().map(|hook| hook.tenure as u8).collect();
            put_tagged(&mut bytes, TAG_TENURES, &field);
        }
        if self.hooks.iter().any(|stored| stored.hook.last_refusal.is_some()) {
            let mut field = Vec::new();
            self.hooks.iter().for_each(|hook| hook.put_refusal(&mut field));
            put_tagged(&mut bytes, TAG_REFUSALS, &field);
        }
        if self.opened_at != Timestamp(0) {
            let mut field = Vec::new();
            put_date(&mut field, self.opened_at);
            put_tagged(&mut bytes, TAG_OPENED_AT, &field);
        }
        self.pins.put(&mut bytes);
        Bytes::from(bytes)
    }

    /// Reads the row of a group.
    ///
    /// Fails with [`Malformed`] if the bytes are not such a row.
    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let layout = "group row";
        let mut reader = Reader::new(bytes, layout);
        let created_at = reader.date()?;
        let policy = Policy::from_byte(reader.u8()?);
        let title = reader.title()?;
        let description = GroupDescription::from_bytes(&reader.sized()?).map_err(|_| Malformed(layout))?;
        let request = reader.array()?;
        let mut fields = reader.tagged();
        let timer = take_timer(&mut fields)?;
        let mut hooks = fields.take(TAG_HOOKS)?.map(StoredHook::read_all).transpose()?.unwrap_or_default();
        if let Some(mut field) = fields.take(TAG_TENURES)? {
            for hook in &mut hooks {
                hook.tenure = Tenure::read_number(&mut field)?;
            }
            field.end()?;
        }
        if let Some(mut field) = fields.take(TAG_REFUSALS)? {
            for hook in &mut hooks {
                hook.read_refusal(&mut field)?;
            }
            field.end()?;
        }
        let mut opened_at = Timestamp(0);
        if let Some(mut field) = fields.take(TAG_OPENED_AT)? {
            opened_at = field.date()?;
            field.end()?;
        }
        let pins = StoredPins::take(&mut fields)?;
        fields.end()?;
        Ok(Self { title, description, policy, created_at, request, timer, pins, hooks, opened_at })
    }
}

impl Member {
    /// Returns the state of a user who was never a member and never invited.
    #[must_use]
    pub const fn never_joined() -> Self {
        Self {
            membership: Membership::Gone,
            since: Seq::ZERO,
            marks: ReceiptMarkers { delivered: Seq::ZERO, read: Seq::ZERO },
            periods: Vec::new(),
            last_sent: LastSent { seq: Seq::ZERO, delivered: 0, read: 0 },
            key_log_end: KeyLogEnd { last: KeyEventNumber::ZERO, created: KeyEventNumber::ZERO },
            entry: Entry::ByInvitation,
        }
    }

    #[must_use]
    pub fn is_asker(&self) -> bool {
        self.membership == Membership::Invited && self.entry == Entry::Asked
    }

    /// Encodes the member as the value of its row. [`Self::last_sent`] is left out: it has a row of its own, because it
    /// changes with every message.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(26 + self.periods.len() * 16);
        bytes.put_u8(match self.membership {
            Membership::Gone => 0,
            Membership::Joined(role) => role.number(),
            Membership::Invited => 4,
        });
        for seq in [self.since, self.marks.delivered, self.marks.read] {
            put_varint(&mut bytes, seq.0);
        }
        put_varint(&mut bytes, self.periods.len() as u64);
        for period in &self.periods {
            put_varint(&mut bytes, period.first.0);
            put_varint(&mut bytes, period.last.unwrap_or(Seq::ZERO).0);
        }
        if self.key_log_end != KeyLogEnd::default() {
            let mut field = Vec::new();
            self.key_log_end.put(&mut field);
            put_tagged(&mut bytes, TAG_KEY_LOG_END, &field);
        }
        if self.entry != Entry::ByInvitation {
            put_tagged(&mut bytes, TAG_ENTRY, &[self.entry as u8]);
        }
        Bytes::from(bytes)
    }

    pub fn decode(bytes: Bytes) -> Result<Self, Malformed> {
        let mut reader = Reader::new(bytes, "member row");
        let membership = match reader.u8()? {
            0 => Membership::Gone,
            4 => Membership::Invited,
            role => Membership::Joined(Role::from_number(role).ok_or(reader.malformed())?),
        };
        let since = reader.seq()?;
        let marks = ReceiptMarkers { delivered: reader.seq()?, read: reader.seq()? };
        let period = |reader: &mut Reader| {
            let (first, last) = (reader.seq()?, reader.seq()?);
            Ok(MembershipPeriod { first, last: (last > Seq::ZERO).then_some(last) })
        };
        let periods = (0..reader.count()?).map(|_| period(&mut reader)).collect::<Result<_, _>>()?;
        let mut fields = reader.tagged();
        let read_end =
            |mut field: Reader| KeyLogEnd::read(&mut field).and_then(|end| field.end().map(|()| end));
        let key_log_end = fields.take(TAG_KEY_LOG_END)?.map(read_end).transpose()?.unwrap_or_default();
        let entry = fields.take(TAG_ENTRY)?.map(Entry::read).transpose()?.unwrap_or_default();
        fields.end()?;
        Ok(Self { membership, since, marks, periods, last_sent: LastSent::default(), key_log_end, entry })
    }
}

impl Entry {
    fn read(mut field: Reader) -> Result<Self, Malformed> {
        let entry = match field.u8()? {
            1 => Self::Asked,
            2 => Self::MayAsk,
            _ => return Err(field.malformed()),
        };
        field.end().map(|()| entry)
    }
}

/// Returns `true` if a member may change title, description, picture and pins.
pub(crate) fn describes(role: Role, policy: Policy) -> bool {
    role >= Role::Admin || policy.allows(Policy::MEMBERS_DESCRIBE)
}
