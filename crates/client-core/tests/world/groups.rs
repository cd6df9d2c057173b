//! Groups of the simple server. Every member may change everything.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::limits::ID_AHEAD_MS_MAX;
use iris_types::request::{Answer, ReadRoster, Sent};
use iris_types::{
    Change, ChangeGroup, ConversationId, ConversationTitle, CreateGroup, DeviceId, Durability, ErrorCode,
    GroupChange, GroupDescription, GroupSummary, GroupTitle, InboxItem, InboxMessage, MessageId, Policy,
    Role, RosterItem, RosterPage, Seq, Timestamp, UserId,
};

use super::{Pushes, Server};

#[derive(Clone)]
pub(crate) struct Group {
    pub(crate) title: GroupTitle,
    description: GroupDescription,
    pub(crate) policy: Policy,
    created_at: Timestamp,
    /// Role of each member and `seq` of the change that made it so. The role of an invited user is `None`.
    roster: BTreeMap<UserId, (Option<Role>, Seq)>,
    /// The invited users who have asked to join.
    askers: BTreeSet<UserId>,
    /// Answers to earlier changes, by the ids of the requests.
    known: BTreeMap<(UserId, MessageId), Answer>,
}

#[allow(dead_code, reason = "each test program uses some of it")]
impl Server {
    pub(crate) fn is_member(&self, group: ConversationId, user: &UserId) -> bool {
        let roster = self.groups.get(&group).map(|group| &group.roster);
        roster.and_then(|roster| roster.get(user)).is_some_and(|(role, _)| role.is_some())
    }

    pub(crate) fn is_invited(&self, group: ConversationId, user: &UserId) -> bool {
        self.groups
            .get(&group)
            .and_then(|group| group.roster.get(user))
            .is_some_and(|(role, _)| role.is_none())
    }

    /// Returns `true` if the user was never removed from the group.
    pub(crate) fn has_always_had(&self, group: ConversationId, user: &UserId) -> bool {
        let removal = Change::Removed(user.clone()).to_body();
        self.history[&group].iter().all(|entry| entry.body != removal)
    }

    fn has_left(&self, group: ConversationId, user: &UserId) -> bool {
        let is_leaving = |body| matches!(Change::from_body(body), Ok(Change::Left(_)));
        self.history[&group].iter().any(|entry| entry.from == *user && is_leaving(&entry.body))
    }

    /// Returns the users whose inboxes get a message of a group, the author first.
    pub(super) fn group_owners(
        &self,
        group: ConversationId,
        from: &UserId,
        device: Option<&DeviceId>,
    ) -> Vec<(UserId, ConversationTitle, Option<DeviceId>)> {
        let Some(group) = self.groups.get(&group) else { return Vec::new() };
        let members = group.roster.iter().filter(|(_, (role, _))| role.is_some());
        let others = members.map(|(user, _)| user).filter(|user| *user != from);
        let owners = std::iter::once((from, device.cloned())).chain(others.map(|user| (user, None)));
        owners
            .map(|(user, origin)| (user.clone(), ConversationTitle::Group(group.title.clone()), origin))
            .collect()
    }

    pub(super) fn create_group(&mut self, user: &UserId, create: CreateGroup, pushes: &mut Pushes) -> Answer {
        match (self.commit_group(user, create, pushes), self.false_creation) {
            (Answer::Sent(sent), Some(Ok(conversation))) => Answer::Sent(Sent { conversation, ..sent }),
            (_, Some(Err(code))) => self.refused(code),
            (answer, _) => answer,
        }
    }

    fn commit_group(&mut self, user: &UserId, create: CreateGroup, pushes: &mut Pushes) -> Answer {
        self.received.ids.push(create.id);
        if create.id.timestamp() > self.now.plus_millis(ID_AHEAD_MS_MAX) {
            return self.refused(ErrorCode::IdInFuture);
        }
        let CreateGroup { id, title, description, policy, members } = create;
        let group = ConversationId::group(user, id);
        if let Some(answer) = self.groups.get(&group).and_then(|group| group.known.get(&(user.clone(), id))) {
            return answer.clone();
        }
        let roster = BTreeMap::from([(user.clone(), (Some(Role::Owner), Seq(1)))]);
        let (created_at, known) = (self.now, BTreeMap::new());
        let made = Group {
            title: title.clone(),
            description,
            policy,
            created_at,
            roster,
            askers: BTreeSet::new(),
            known,
        };
        self.groups.insert(group, made);
        let answer = self.commit_change(user, group, id, &Change::Created(title), &[], pushes);
        for member in members {
            let adds = policy.allows(Policy::ADMINS_ADD);
            let id = MessageId::from_parts(self.now, [self.now.0 as u8; 10]);
            let change = if adds { Change::Added(member.clone()) } else { Change::Invited(member.clone()) };
            self.set_role(group, &member, Some(adds.then_some(Role::Member)));
            self.commit_change(user, group, id, &change, &[member], pushes);
        }
        answer
    }

    pub(super) fn change_group(&mut self, user: &UserId, change: ChangeGroup, pushes: &mut Pushes) -> Answer {
        let ChangeGroup { id, group, change } = change;
        self.received.ids.push(id);
        if id.timestamp() > self.now.plus_millis(ID_AHEAD_MS_MAX) {
            return self.refused(ErrorCode::IdInFuture);
        }
        let Some(known) = self.groups.get(&group) else { return self.refused(ErrorCode::NotMember) };
        if let Some(answer) = known.known.get(&(user.clone(), id)) {
            return answer.clone();
        }
        let role_of = |user: &UserId| known.roster.get(user).map(|(role, _)| *role);
        let before = known.policy;
        if role_of(user).is_none() && !(change == GroupChange::Join && before.is_open()) {
            return self.refused(ErrorCode::NotMember);
        }
        let last = self.key_logs.get(&group).filter(|log| !log.is_contended).map(|log| log.last());
        let shares_history = change == GroupChange::ShareHistory;
        let (told, also) = match change {
            GroupChange::Invite(who) if role_of(&who).is_some() => return Answer::Done,
            GroupChange::Add(who) if role_of(&who).is_some() && !known.askers.contains(&who) => {
                return Answer::Done;
            }
            GroupChange::Join if role_of(user).is_some() => return Answer::Done,
            GroupChange::Accept if known.askers.contains(user) => return self.refused(ErrorCode::NotAllowed),
            GroupChange::LetIn { .. } if !before.is_open() => return self.refused(ErrorCode::NotAllowed),
            GroupChange::LetIn { user: who, asked } if known.roster.get(&who) != Some(&(None, asked)) => {
                return Answer::Done;
            }
            GroupChange::Join => {
                self.set_role(group, user, Some(None));
                self.groups.entry(group).and_modify(|group| _ = group.askers.insert(user.clone()));
                (Change::Invited(user.clone()), vec![])
            }
            GroupChange::Remove(who) if role_of(&who).is_none() && self.has_left(group, &who) => {
                return Answer::Done;
            }
            GroupChange::Remove(who) if role_of(&who).is_none() => {
                return self.refused(ErrorCode::UnknownMember);
            }
            GroupChange::Accept if role_of(user) != Some(None) => return Answer::Done,
            GroupChange::Invite(who) => {
                self.set_role(group, &who, Some(None));
                (Change::Invited(who.clone()), vec![who])
            }
            GroupChange::Add(who) | GroupChange::LetIn { user: who, .. } => {
                self.set_role(group, &who, Some(Some(Role::Member)));
                (Change::Added(who), vec![])
            }
            GroupChange::Remove(who) => {
                self.set_role(group, &who, None);
                (Change::Removed(who.clone()), vec![who])
            }
            GroupChange::Accept => {
                self.set_role(group, user, Some(Some(Role::Member)));
                (Change::Joined, vec![])
            }
            GroupChange::Leave => {
                self.set_role(group, user, None);
                (Change::Left(None), vec![])
            }
            GroupChange::Rename(title) => {
                self.groups.entry(group).and_modify(|group| group.title = title.clone());
                (Change::Renamed(title), vec![])
            }
            GroupChange::Describe(description) => (Change::Described(description), vec![]),
            GroupChange::SetRole(who, role) => {
                self.set_role(group, &who, Some(Some(role)));
                (Change::Role(role, who), vec![])
            }
            GroupChange::SetPolicy(_) if self.ignores_policies => return Answer::Done,
            GroupChange::SetPolicy(policy) => (
                Change::Policy(policy.with_openness(before.is_open() && policy.allows(Policy::OPEN_HISTORY))),
                vec![],
            ),
            GroupChange::SetOpen(is_open) => (Change::Policy(before.with_openness(is_open)), vec![]),
            GroupChange::OpenAfter(named) if Some(named) != last && !before.is_open() => {
                return self.refused(ErrorCode::KeysChanged);
            }
            GroupChange::OpenAfter(_) => (Change::Policy(before.with_openness(true)), vec![]),
            GroupChange::ShareHistory => (Change::Policy(before.with(Policy::OPEN_HISTORY)), vec![]),
        };
        let answer = self.commit_change(user, group, id, &told, &also, pushes);
        match told {
            Change::Policy(policy) => {
                self.set_policy(group, policy);
                if shares_history || policy.is_open() != before.is_open() {
                    self.membership_changed(group, user, &told);
                }
            }
            _ => self.membership_changed(group, user, &told),
        }
        answer
    }

    /// Changes a policy, and tells nobody.
    pub(crate) fn set_policy(&mut self, group: ConversationId, policy: Policy) {
        self.groups.entry(group).and_modify(|group| group.policy = policy);
    }

    pub(super) fn group_summary(&self, user: &UserId, group: ConversationId) -> Answer {
        let Some(known) = self.groups.get(&group) else { return self.refused(ErrorCode::NotMember) };
        let Some((role, _)) = known.roster.get(user) else { return self.refused(ErrorCode::NotMember) };
        let members = known.roster.values().filter(|(role, _)| role.is_some()).count();
        Answer::Group(GroupSummary {
            group,
            title: known.title.clone(),
            description: known.description.clone(),
            policy: known.policy,
            created_at: known.created_at,
            members: members as u32,
            invited: (known.roster.len() - members) as u32,
            role: *role,
            last_seq: Seq(self.history.get(&group).map_or(0, |all| all.len() as u64)),
        })
    }

    pub(super) fn roster(&self, user: &UserId, read: &ReadRoster, only_askers: bool) -> Answer {
        let Some(group) = self.groups.get(&read.group).filter(|group| group.roster.contains_key(user)) else {
            return self.refused(ErrorCode::NotMember);
        };
        let listed = group.roster.iter().filter(|(user, _)| !only_askers || group.askers.contains(*user));
        let behind = listed.filter(|(user, _)| read.after.as_ref().is_none_or(|after| *user > after));
        let item = |(user, (role, since)): (&UserId, &(Option<Role>, Seq))| RosterItem {
            user: user.clone(),
            role: *role,
            since: *since,
        };
        let mut items: Vec<_> = behind.map(item).collect();
        let limit = self.page_items.min(usize::from(read.limit));
        let more = items.len() > limit;
        items.truncate(limit);
        Answer::Roster(RosterPage { items, more })
    }

    pub(crate) fn set_role(&mut self, group: ConversationId, user: &UserId, role: Option<Option<Role>>) {
        let seq = Seq(self.history.get(&group).map_or(0, |all| all.len() as u64) + 1);
        let Some(group) = self.groups.get_mut(&group) else { return };
        group.askers.remove(user);
        match role {
            Some(role) => drop(group.roster.insert(user.clone(), (role, seq))),
            None => drop(group.roster.remove(user)),
        }
    }

    /// Sends a group change to all members, and to the users whom it concerns.
    fn commit_change(
        &mut self,
        user: &UserId,
        group: ConversationId,
        id: MessageId,
        change: &Change,
        also: &[UserId],
        pushes: &mut Pushes,
    ) -> Answer {
        let body = change.to_body();
        let (seq, sent_at) = (self.write(group, user, id, body.clone()), self.now);
        let mut owners = self.group_owners(group, user, None);
        let title = owners.first().map(|(_, with, _)| with.clone());
        owners.extend(also.iter().filter_map(|user| Some((user.clone(), title.clone()?, None))));
        let mut told: Vec<UserId> = Vec::new();
        for (owner, with, _) in owners {
            if told.contains(&owner) {
                continue;
            }
            told.push(owner.clone());
            let (from, body, origin) = (user.clone(), body.clone(), None);
            let message = InboxMessage { conversation: group, seq, id, from, with, origin, sent_at, body };
            self.append(&owner, InboxItem::Message(message), pushes);
        }
        let answer = Answer::Sent(Sent {
            id,
            conversation: group,
            seq,
            sent_at,
            offset: None,
            durability: Durability::Quorum,
        });
        if let Some(group) = self.groups.get_mut(&group) {
            group.known.insert((user.clone(), id), answer.clone());
        }
        answer
    }
}
