//! Computes the state of a group from its recorded changes. The rules are implemented a second time here, independently
//! of the server, to check it.

use std::collections::BTreeMap;

use crate::group_change::GroupChange;
use crate::record::{Message, User};
use crate::recording::Recording;

const MEMBER: u8 = 1;
const ADMIN: u8 = 2;
const OWNER: u8 = 3;

const ADMINS_ADD: u8 = 1;
const MEMBERS_ADD: u8 = 2;
const MEMBERS_INVITE: u8 = 4;
const MEMBERS_DESCRIBE: u8 = 8;
const ONLY_ADMINS_WRITE: u8 = 16;
const OPEN_HISTORY: u8 = 32;

/// State of a group, computed from its messages in order. If a message is missing in the recording, later ones are not
/// applied.
#[derive(Clone, Debug, Default)]
pub(crate) struct Group {
    /// The request by which the group was created.
    pub(crate) creation: GroupCreation,
    pub(crate) messages: BTreeMap<u64, KnownMessage>,
    /// The members and invited users after the last applied message.
    pub(crate) memberships: BTreeMap<User, Membership>,
    /// For each user, the messages that must be in the user's inbox: those of the periods of membership, and single
    /// ones such as invitations.
    pub(crate) delivered: BTreeMap<User, Vec<Span>>,
    /// For each user, the messages that the user may read in the history.
    pub(crate) readable: BTreeMap<User, Vec<Span>>,
    /// `seq` of the last message that was applied.
    pub(crate) last: u64,
    /// Greatest `seq` that the simulator saw the server commit. It can be one that no device has seen: the last invited
    /// user of a group without members declines, and the device is revoked before it gets the answer.
    pub(crate) last_durable: u64,
    /// Changes of the group that were not allowed, each with the index of its record and a description.
    pub(crate) problems: Vec<(usize, String)>,
    policy: u8,
}

/// Contents of the request that created a group.
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupCreation {
    pub(crate) message: Option<Message>,
    pub(crate) policy: u8,
    pub(crate) founders: Vec<User>,
    /// Users whom the request names, but whom the server has left out. Only a block explains that.
    pub(crate) left_out: Vec<User>,
}

/// A message of the group that a device has seen.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KnownMessage {
    pub(crate) record: usize,
    pub(crate) message: Message,
    pub(crate) author: User,
    /// Hash of the message's body. It is 0 if only the sending device has seen the message, because the server does not
    /// send the body back.
    pub(crate) body: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Membership {
    /// Role of a member, or 0 if the user is invited.
    pub(crate) role: u8,
    pub(crate) since: u64,
}

/// A range of messages by `seq`. `last` is `None` if the range has not ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Span {
    pub(crate) first: u64,
    pub(crate) last: Option<u64>,
}

impl Span {
    pub(crate) fn has(&self, seq: u64) -> bool {
        self.first <= seq && self.last.is_none_or(|last| seq <= last)
    }
}

impl Group {
    /// Applies the changes of the group in the order of their messages, until a message is missing.
    pub(crate) fn replay(&mut self, recording: &Recording) {
        for (seq, known) in self.messages.clone() {
            if seq != self.last + 1 {
                return;
            }
            let change = recording.group_change(known.body);
            if let Some(problem) = self.problem(&known, change, recording) {
                self.problems.push((known.record, format!("seq {seq}: {problem}")));
            }
            self.apply(seq, known.author, change);
            self.last = seq;
        }
    }

    /// Returns the users whose inboxes must contain the group's message with this `seq`.
    pub(crate) fn recipients(&self, seq: u64) -> impl Iterator<Item = User> + '_ {
        let gets = self.delivered.iter().filter(move |(_, spans)| spans.iter().any(|span| span.has(seq)));
        gets.filter(move |_| seq <= self.last).map(|(user, _)| *user)
    }

    pub(crate) fn is_recipient(&self, user: User, seq: u64) -> bool {
        has(&self.delivered, user, seq)
    }

    pub(crate) fn may_read(&self, user: User, seq: u64) -> bool {
        has(&self.readable, user, seq)
    }

    /// Returns `true` if all recorded messages of the group were applied.
    pub(crate) fn is_complete(&self) -> bool {
        self.last >= self.last_durable.max(1)
            && self.messages.last_key_value().is_none_or(|(last, _)| *last == self.last)
    }

    /// Returns the `seq` of the group's last message that must be in a user's inbox, or 0 if there is none.
    pub(crate) fn last_of(&self, user: User) -> u64 {
        let last = self.delivered.get(&user).and_then(|spans| spans.last());
        last.map_or(0, |span| span.last.unwrap_or(self.last))
    }

    /// Returns the `seq` of all messages in these ranges, up to the last one that was applied.
    pub(crate) fn all<'a>(&'a self, spans: Option<&'a Vec<Span>>) -> impl Iterator<Item = u64> + 'a {
        spans.into_iter().flatten().flat_map(|span| span.first..=span.last.unwrap_or(self.last))
    }

    fn role(&self, user: User) -> u8 {
        self.memberships.get(&user).map_or(0, |place| place.role)
    }

    fn is_invited(&self, user: User) -> bool {
        self.memberships.get(&user).is_some_and(|place| place.role == 0)
    }

    fn allows(&self, bit: u8) -> bool {
        self.policy & bit > 0
    }

    /// Returns the `seq` of each message by which a user has become a member of the group.
    pub(crate) fn joined_at(&self, user: User) -> Vec<u64> {
        let spans = self.delivered.get(&user).map(Vec::as_slice).unwrap_or_default();
        spans.iter().filter(|span| span.last != Some(span.first)).map(|span| span.first).collect()
    }

    /// Returns how often a user has become a member of the group or was invited.
    pub(crate) fn times_joined(&self, user: User) -> usize {
        self.delivered.get(&user).map_or(0, Vec::len)
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = (User, Membership)> + '_ {
        self.memberships.iter().filter(|(_, place)| place.role > 0).map(|(user, place)| (*user, *place))
    }

    fn problem(
        &self,
        known: &KnownMessage,
        change: Option<GroupChange>,
        recording: &Recording,
    ) -> Option<&'static str> {
        let (author, role) = (known.author, self.role(known.author));
        let allowed = |is: bool| (!is).then_some("its author was not allowed to do that");
        let fits = |is: bool| (!is).then_some("it does not fit what the group was");
        match change {
            None => allowed(role >= ADMIN || role == MEMBER && !self.allows(ONLY_ADMINS_WRITE)),
            Some(GroupChange::Created) => {
                fits(self.last == 0 && self.creation.message == Some(known.message))
            }
            Some(GroupChange::Joined) => fits(self.is_invited(author)),
            Some(GroupChange::Left { successor: heir }) => {
                let is_in = self.memberships.contains_key(&author);
                let expected = if role == OWNER { self.successor(author, recording) } else { None };
                fits(is_in && heir == expected)
            }
            Some(GroupChange::Invited { user }) => {
                allowed(self.may_invite(role)).or_else(|| fits(!self.memberships.contains_key(&user)))
            }
            Some(GroupChange::Added { user }) => {
                let may_add =
                    role > 0 && self.allows(MEMBERS_ADD) || role >= ADMIN && self.allows(ADMINS_ADD);
                allowed(may_add).or_else(|| fits(self.role(user) == 0))
            }
            Some(GroupChange::Removed { user }) if self.is_invited(user) => allowed(self.may_invite(role)),
            Some(GroupChange::Removed { user }) => {
                let theirs = self.role(user);
                allowed(role >= ADMIN && role > theirs).or_else(|| fits(theirs > 0 && user != author))
            }
            Some(GroupChange::Described) => {
                allowed(role >= ADMIN || role > 0 && self.allows(MEMBERS_DESCRIBE))
            }
            Some(GroupChange::Role { user, role: new }) => {
                let theirs = self.role(user);
                allowed(role == OWNER).or_else(|| fits(theirs > 0 && theirs < OWNER && theirs != new))
            }
            Some(GroupChange::Policy { .. }) => allowed(role >= ADMIN),
        }
    }

    fn may_invite(&self, role: u8) -> bool {
        role >= ADMIN || role > 0 && self.allows(MEMBERS_INVITE)
    }

    /// Returns the member who becomes the owner when the present owner leaves: the admin with the longest membership,
    /// or else the member with the longest one. Among equals, the first by name.
    fn successor(&self, owner: User, recording: &Recording) -> Option<User> {
        let others = self.members().filter(|(user, _)| *user != owner);
        others
            .min_by_key(|(user, place)| (place.role != ADMIN, place.since, recording.user_name(*user)))
            .map(|(user, _)| user)
    }

    fn apply(&mut self, seq: u64, author: User, change: Option<GroupChange>) {
        match change {
            None | Some(GroupChange::Described) => {}
            Some(GroupChange::Created) => {
                self.policy = self.creation.policy;
                self.enter(author, seq, OWNER);
                let adds = self.allows(ADMINS_ADD | MEMBERS_ADD);
                for user in self.creation.founders.clone().into_iter().filter(|user| *user != author) {
                    if adds {
                        self.enter(user, seq, MEMBER);
                    } else {
                        self.invite(user, seq);
                    }
                }
            }
            Some(GroupChange::Joined) => {
                let role = if self.members().next().is_none() { OWNER } else { MEMBER };
                self.enter(author, seq, role);
            }
            Some(GroupChange::Added { user }) => self.enter(user, seq, MEMBER),
            Some(GroupChange::Invited { user }) => self.invite(user, seq),
            Some(GroupChange::Removed { user }) => self.leave(user, seq),
            Some(GroupChange::Left { successor: heir }) => {
                self.leave(author, seq);
                heir.into_iter().for_each(|heir| self.set_role(heir, OWNER));
            }
            Some(GroupChange::Role { user, role }) => {
                self.set_role(user, role);
                if role == OWNER {
                    self.set_role(author, ADMIN);
                }
            }
            Some(GroupChange::Policy { bits }) => self.policy = bits,
        }
    }

    fn enter(&mut self, user: User, seq: u64, role: u8) {
        self.memberships.insert(user, Membership { role, since: seq });
        self.delivered.entry(user).or_default().push(Span { first: seq, last: None });
        let reads = self.readable.entry(user).or_default();
        let first = if self.policy & OPEN_HISTORY > 0 {
            // The new member may read the whole history, which includes all earlier ranges.
            reads.clear();
            1
        } else {
            seq
        };
        reads.push(Span { first, last: None });
    }

    fn invite(&mut self, user: User, seq: u64) {
        self.memberships.insert(user, Membership { role: 0, since: seq });
        self.delivered.entry(user).or_default().push(Span { first: seq, last: Some(seq) });
    }

    /// Ends the membership or invitation of a user with the message `seq`. The user still receives this message.
    fn leave(&mut self, user: User, seq: u64) {
        let was_member = self.memberships.remove(&user).is_some_and(|place| place.role > 0);
        let gets = self.delivered.entry(user).or_default();
        if !was_member {
            return gets.push(Span { first: seq, last: Some(seq) });
        }
        let reads = self.readable.entry(user).or_default();
        for span in gets.last_mut().into_iter().chain(reads.last_mut()) {
            span.last.get_or_insert(seq);
        }
    }

    fn set_role(&mut self, user: User, role: u8) {
        if let Some(place) = self.memberships.get_mut(&user) {
            place.role = role;
        }
    }
}

fn has(spans: &BTreeMap<User, Vec<Span>>, user: User, seq: u64) -> bool {
    spans.get(&user).is_some_and(|spans| spans.iter().any(|span| span.has(seq)))
}
