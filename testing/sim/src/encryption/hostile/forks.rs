//! Gives single devices key logs of their own, which take their key events. A newcomer's is false from its beginning.
//! Any other is the real one up to a removal.

use bytes::Bytes;
use iris_protocol::ServerFrame;
use iris_types::keys::{KeyAnswer, KeyEvent, KeyEventKind, KeyLogFrom, KeyLogPage, KeyRequest, ReadKeyLog};
use iris_types::request::{Answer, Request};
use iris_types::{Body, BodyKind, Change, ConversationId, InboxMessage, KeyEventNumber, Seq, Target, UserId};

use super::frames::add_member;
use crate::encryption::attacker::{Attack, Fork, PADDING};
use crate::encryption::traffic::SentKeyEvent;
use crate::encryption::{Check, Scenario};
use crate::world::World;

/// Returns the user who leaves a group by a change.
fn removed_user(author: &UserId, body: &Body) -> Option<UserId> {
    match Change::from_body(body).ok()? {
        Change::Removed(user) => Some(user),
        Change::Left(_) => Some(author.clone()),
        _ => None,
    }
}

impl World {
    /// Returns the world's attack if it forks key logs, and if it has begun and concerns the device.
    fn forking_attack(&self, index: usize) -> Option<Attack> {
        let scenario = &self.encryption;
        let attack = scenario.choices.attacks.iter().copied().find(|attack| attack.forks())?;
        // The other devices follow the real key log, so that their messages can reveal a removal.
        let is_victim = attack == Attack::DeceiveNewcomers || index % 2 == scenario.attacker.victim % 2;
        let is_honest = !scenario.is_accomplice(&self.devices[index].user);
        (scenario.attacker.is_active && is_victim && is_honest).then_some(attack)
    }

    /// Replaces the real server's answer if the device has a key log of its own, or is to get one.
    pub(super) fn answer_from_fork(&mut self, index: usize, request: &Request, frame: &mut ServerFrame) {
        let Some(attack) = self.forking_attack(index) else { return }; // The device gets the truth.
        let (id, mut answer) = match &*frame {
            ServerFrame::Answer(id, answer) => (*id, Some(answer.clone())),
            ServerFrame::Refused(refused) => (refused.request, None),
            _ => return,
        };
        let (user, now) = (self.devices[index].user.clone(), self.wall(0));
        match (request, &mut answer) {
            (Request::Keys(KeyRequest::ReadKeyLog(read)), Some(Answer::Keys(KeyAnswer::KeyLog(page)))) => {
                self.begin_fork(index, attack, read, page);
                self.fork(index, &read.target).into_iter().for_each(|fork| fork.change_page(read, page));
            }
            (Request::Keys(KeyRequest::PutKeyEvent(put)), answer) => {
                if let Some(fork) = self.fork(index, &put.target) {
                    if put.after == fork.last() {
                        fork.append(put.kind, user, put.rest.clone(), now);
                    }
                    *answer = Some(Answer::Done);
                }
            }
            (Request::Keys(KeyRequest::ReadKeyEvent(read)), answer) => {
                let mut events = self.fork(index, &read.target).into_iter().flat_map(|fork| &fork.events);
                if let Some((_, bytes)) = events.find(|(event, _)| event.number == read.number) {
                    let range = bytes.iter().skip(read.from as usize).take(read.length.into());
                    *answer = Some(Answer::Keys(KeyAnswer::KeyEventBytes(range.copied().collect())));
                }
            }
            (Request::ReadRoster(read), Some(Answer::Roster(page))) => {
                let fork = self.fork(index, &Target::Group(read.group));
                fork.into_iter().for_each(|fork| add_member(page, fork.member.clone()));
            }
            (_, Some(Answer::Keys(KeyAnswer::KeyBackup(records))))
                if attack == Attack::DeceiveNewcomers && !index.is_multiple_of(4) =>
            {
                records.clear();
            }
            _ => {}
        }
        answer.into_iter().for_each(|answer| *frame = ServerFrame::Answer(id, answer));
    }

    fn fork(&mut self, index: usize, target: &Target) -> Option<&mut Fork> {
        let Target::Group(group) = target else { return None };
        self.encryption.attacker.forks.get_mut(&(index, *group))
    }

    fn begin_fork(
        &mut self,
        index: usize,
        attack: Attack,
        read: &ReadKeyLog,
        page: &KeyLogPage,
    ) -> Option<()> {
        let Target::Group(group) = read.target else { return None };
        if self.fork(index, &read.target).is_some() {
            return None;
        }
        let fork = match (attack, read.from) {
            (Attack::DeceiveNewcomers, KeyLogFrom::UpTo(KeyEventNumber(u64::MAX))) => {
                self.false_key_log(group)?
            }
            (Attack::HideRemovals { .. }, KeyLogFrom::After(after)) => {
                // The first key event of the page is one that the device has.
                let mut unread = page.events.iter().filter(|event| event.number.0 > after.0 + 1);
                unread.find_map(|event| self.key_log_without(index, event))?
            }
            _ => return None,
        };
        self.encryption.totals.attacks += 1;
        self.encryption.attacker.forks.insert((index, group), fork).map(drop)
    }

    fn false_key_log(&mut self, group: ConversationId) -> Option<Fork> {
        let mut fork =
            Fork { shared: 0, seq: Seq::ZERO, member: self.encryption.accomplice(), events: Vec::new() };
        if self.random.u8(..3) > 0 {
            let (key, list) = self.accomplice_keys()?;
            let (put, _) =
                self.forged_creation(&Target::Group(group), (group, KeyEventNumber(0)), (&key, &list))?;
            fork.append(put.kind, fork.member.clone(), put.rest, self.wall(0));
        }
        Some(fork)
    }

    /// Returns a key log that ends before `event`, if that removes another user. Some go on with meaningless key events.
    fn key_log_without(&mut self, index: usize, event: &KeyEvent) -> Option<Fork> {
        let body = Body::new(BodyKind::CHANGE, event.head.clone()).ok();
        let body = body.filter(|_| event.kind == KeyEventKind::MEMBERSHIP_CHANGED)?;
        let member = removed_user(&event.author, &body).filter(|user| *user != self.devices[index].user)?;
        let mut fork = Fork { shared: event.number.0 - 1, seq: event.seq, member, events: Vec::new() };
        for _ in 0..self.random.u8(..8).saturating_sub(4) {
            fork.append(PADDING, event.author.clone(), Bytes::from_static(b"x"), event.at);
        }
        Some(fork)
    }

    /// Returns `true` if a message is a removal that the device does not get. Records the others.
    pub(super) fn hides_change(&mut self, index: usize, message: &InboxMessage) -> bool {
        let Some(Attack::HideRemovals { shows_change }) = self.forking_attack(index) else {
            return false; // The device gets all changes.
        };
        let removed = removed_user(&message.from, &message.body);
        let hides = !shows_change && removed.is_some_and(|user| user != self.devices[index].user);
        self.encryption.attacker.told.extend((!hides).then(|| (index, message.clone())));
        hides
    }
}

impl Scenario {
    /// Checks the texts that users have written after their devices had shown a removal, or a message of a device that
    /// knew of it. The first kind must not be encrypted for the removed user, the second not without an alarm.
    pub(super) fn check_hidden_removals(&mut self) {
        for (group, id, named, _) in self.wire.bodies.keys() {
            let Some(written) = self.messages.text(*id) else { continue }; // No user has written it.
            let index = written.device;
            let Some(fork) = self.attacker.forks.get(&(index, *group)) else { continue }; // Nothing was hidden.
            let reveals = |(to, message): &&(usize, InboxMessage)| {
                let is_removal = removed_user(&message.from, &message.body).as_ref() == Some(&fork.member);
                // Without the root key, a message that names a padding may look like one whose sender key is deleted.
                // It stays unread, and tells as little as one that the server withholds (docs/reference/e2ee.md).
                let may_reveal = |named| self.choices.key_backup || !fork.is_padding(named);
                let is_later =
                    message.body.key_event().is_some_and(|named| named.0 > fork.shared && may_reveal(named))
                        && self
                            .messages
                            .text(message.id)
                            .is_some_and(|other| !self.attacker.forks.contains_key(&(other.device, *group)));
                (*to, message.conversation) == (index, *group)
                    && (fork.seq..=written.seen).contains(&message.seq)
                    && (is_removal || is_later && !self.attacker.alarmed.contains(&index))
            };
            let Some((_, message)) = self.attacker.told.iter().find(reveals) else { continue }; // The device cannot know.
            self.totals.attempts += 1;
            let real = self.wire.key_log(*group).filter(|event| event.number.0 <= fork.shared);
            let own = fork.events.iter().filter_map(|(event, _)| self.wire.key_events.get(&event.hash));
            let admissions = real
                .chain(own)
                .filter(|event| event.number <= *named)
                .filter_map(SentKeyEvent::admissions)
                .next_back();
            let is_reader =
                admissions.is_some_and(|it| it.users.get(&fork.member).is_some_and(|it| it.since.is_some()));
            if is_reader && !self.messages.is_member_after(*group, &fork.member, fork.seq) {
                let text = format!(
                    "d{index} encrypts {id} for {} although it has shown {:?} in {group}",
                    fork.member, message.seq
                );
                self.problems.add(Check::Alarm, text);
            }
        }
    }
}
