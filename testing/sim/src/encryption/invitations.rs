//! Checks G2 in worlds of their own, in which the last user is written to before the first sign-in.
//!
//! 1. While all other devices are away, the newcomer reads everything: on the first device, which has only the link, and on a
//!    second one, which has only the recovery key. A key that the server holds has to open the direct messages.
//! 2. The link's secret opens nothing that is written after everybody has seen the newcomer's device list.
//! 3. A writer shows the line about changed keys exactly if it has used another key than the newcomer's.

use std::collections::BTreeSet;

use iris_client_core::{InvitationSecret, MemoryDatabase, RecoveryKey};
use iris_e2ee::{KeyBackup, KeyEventIndex, RootKey};
use iris_types::planted::Bug;
use iris_types::{BodyKind, Target, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, SecretHash};
use iris_worker::{AdminAnswer, AdminCommand, AdminId, Input};

use super::choices::Choices;
use super::device_lists::States;
use super::holdings::Holdings;
use super::messages::{Committed, Phase};
use super::people::Person;
use super::thief::Thief;
use super::traffic::SentKeyEvent;
use super::{Check, Scenario, Server};
use crate::Options;
use crate::device::user_name;
use crate::world::{Event, World};

/// One of this many honest worlds has a newcomer.
const SEEDS_PER_NEWCOMER: u64 = 8;
/// Id of the operator's calls about the newcomer.
const CALL: AdminId = AdminId(u64::MAX);
/// Maximum number of times that the operator makes a call.
const CALLS_MAX: usize = 30;
/// Time in milliseconds for which the operator waits for an answer, and for which a new device may crash.
const WAIT_MS: u64 = 1_000;

/// The source of the newcomer's invitation key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Arrival {
    Link,
    /// The writers get another key than that of the link which the newcomer uses.
    SwappedLink,
    Held,
}

impl Arrival {
    /// Returns the arrival in the world of a seed, and adapts its choices. Most worlds have no newcomer.
    pub(super) fn draw(
        seed: u64,
        bug: Option<Bug>,
        choices: &mut Choices,
        options: &mut Options,
    ) -> Option<Self> {
        let arrival = match bug {
            Some(Bug::InvitationSecretDropped | Bug::InvitationSecretKeptInUse) => Self::Link,
            None if choices.server == Server::Honest && seed % SEEDS_PER_NEWCOMER == 5 => {
                [Self::Link, Self::Held, Self::SwappedLink, Self::Link]
                    [(seed / SEEDS_PER_NEWCOMER % 4) as usize]
            }
            _ => return None,
        };
        let Choices { groups_per_cent, prekeys, crashes_per_mille, .. } = *choices;
        *choices =
            Choices { key_backup: true, groups_per_cent, prekeys, crashes_per_mille, ..Choices::default() };
        options.users = options.users.max(3);
        options.days_every_ms = 0;
        options.holds_first_keys = arrival == Self::Held;
        options.refuses_unknown &= arrival != Self::Held;
        Some(arrival)
    }
}

impl Scenario {
    /// Returns the secret with which a device starts.
    pub(super) fn invitation_of(&self, index: usize) -> Option<InvitationSecret> {
        let (first, secret) = self.newcomer.link.as_ref()?;
        (*first == index && !self.devices[index].was_ready).then(|| secret.clone())
    }

    pub(crate) fn operator_answered(&mut self, id: u64, answer: &AdminAnswer) {
        let is_done = matches!(answer.clone().of_account_call(), AccountAnswer::Done { .. });
        self.newcomer.is_call_done |= id == CALL.0 && is_done;
    }

    /// Returns the messages that somebody opens with the secret of a link and all that the server has.
    fn opened_by(&self, user: &UserId, secret: &InvitationSecret) -> Vec<&Committed> {
        let backup = KeyBackup::from_invitation(user.clone(), secret);
        let boxed = self.wire.key_events.values().filter_map(|event| open_box(&backup, event)).flatten();
        let recorded = self.wire.records.keys().filter_map(|(_, conversation, number, record)| {
            backup.decrypt(*conversation, *number, record).ok()
        });
        let mut holdings = Holdings::default();
        for root in boxed.chain(recorded) {
            holdings.add(&root.to_stored());
        }
        let thief = Thief::new(holdings);
        let lists = self.lists();
        let opens = |message: &&Committed| {
            let author = lists.states.get(&message.author).and_then(States::newest);
            author.is_some_and(|author| {
                thief.keys(message.conversation).decrypt(message.id, author, &message.body)
            })
        };
        self.messages.encrypted().filter(opens).collect()
    }

    fn check_link_secret(&mut self, user: &UserId, secret: &InvitationSecret) {
        let is_late = |message: &&Committed| {
            self.messages.text(message.id).is_some_and(|text| text.phase == Phase::Last)
        };
        let opened = self.opened_by(user, secret);
        let problem = match opened.iter().copied().find(is_late) {
            Some(message) => format!("the link opens {message}"),
            None if opened.is_empty() => "the link opens nothing".to_owned(),
            None if self.wire.received.windows(32).any(|bytes| bytes == secret.bytes()) => {
                "the server has received the secret of the link".to_owned()
            }
            None => return,
        };
        self.problems.add(Check::G2, problem);
    }

    /// Checks that a device of the newcomer has every text that was written to the newcomer.
    fn check_first_messages(&mut self, index: usize, user: &UserId, arrival: Arrival) {
        let device = &self.devices[index];
        let groups: BTreeSet<_> = self.messages.groups().collect();
        let is_due = |message: &&Committed| {
            let Committed { conversation, seq, .. } = **message;
            // The history of somebody who has left a group and has returned begins at the return.
            let is_listed = device.shown.contains_key(&message.id)
                || !self.messages.is_member_after(conversation, user, seq);
            self.messages.was_member(conversation, user, seq)
                && is_listed
                && !(arrival == Arrival::Held && groups.contains(&conversation))
                && !self.messages.overlaps.contains(&(conversation, user.clone()))
        };
        let is_unread = |message: &&Committed| {
            ![device.shown.get(&message.id), device.read.get(&message.id)]
                .contains(&Some(&BodyKind::DECRYPTED_TEXT))
        };
        if let Some(message) = self.messages.encrypted().filter(is_due).find(is_unread) {
            self.problems.add(Check::G2, format!("d{index} of the newcomer cannot read {message}"));
        }
    }
}

impl World {
    pub(super) fn run_with_newcomer(&mut self, arrival: Arrival) {
        self.options.users -= 1;
        self.add_people();
        let person = usize::from(self.options.users);
        let user = user_name(person);
        self.options.users += 1;
        let recovery_key = Some(RecoveryKey::from_bytes(&self.random_bytes()));
        let configured_key = recovery_key.clone();
        self.encryption.people.push(Person { recovery_key, configured_key, ..Person::default() });
        if !self.settle() {
            return;
        }
        let offered = (arrival != Arrival::Held).then(|| self.invite(&user));
        self.plan_faults();
        self.run_traffic(self.options.traffic_ms);
        self.heal();
        let writers = self.encryption.live_devices();
        if !self.settle() || !self.greet(&writers, &user) {
            return;
        }
        self.send_away(&writers);
        self.encryption.newcomer.swapped = (arrival == Arrival::SwappedLink).then(|| user.clone());
        let used = if arrival == Arrival::SwappedLink { Some(self.new_secret()) } else { offered.clone() };
        self.encryption.newcomer.link = used.map(|secret| (self.devices.len(), secret));
        for _ in 0..2 {
            self.let_newcomer_read(person, arrival);
        }
        for index in 0..self.devices.len() {
            self.encryption.devices[index].is_off = false;
            self.schedule(self.now, Event::DeviceStart { device: index });
        }
        // A device that has just started counts as busy only once it runs.
        self.pass(self.now + WAIT_MS);
        self.run_quiet_phase();
        if let Some(secret) = offered {
            self.encryption.check_link_secret(&user, &secret);
        }
        for index in writers {
            let has_line = self.encryption.newcomer.lines.contains(&(index, user.clone()));
            if has_line != (arrival == Arrival::SwappedLink) {
                self.encryption
                    .problems
                    .add(Check::G2, format!("d{index} reports changed keys: {has_line}, with {arrival:?}"));
            }
        }
        self.check_secrecy();
    }

    fn new_secret(&mut self) -> InvitationSecret {
        InvitationSecret::from_bytes(&self.random_bytes())
    }

    /// Invites a user as `iris admin invite` does, and returns the secret of the link's key.
    fn invite(&mut self, user: &UserId) -> InvitationSecret {
        let secret = self.new_secret();
        let link = SecretHash([1; 32]);
        self.call_account(user, &AccountCall::Invite { name: None, link });
        self.call_account(
            user,
            &AccountCall::SetInvitationKey { link, invitation: secret.invitation(false).encode().into() },
        );
        secret
    }

    fn call_account(&mut self, user: &UserId, call: &AccountCall) {
        self.encryption.newcomer.is_call_done = false;
        for _ in 0..CALLS_MAX {
            let command = AdminCommand::Account { user: user.clone(), call: Box::new(call.clone()) };
            self.tell_as_operator(user, Input::Admin { id: CALL, command });
            self.pass(self.now + WAIT_MS);
            if self.encryption.newcomer.is_call_done {
                return;
            }
        }
        self.defect(|| format!("the server does not carry out {call:?}"));
    }

    /// Lets each writer send the newcomer a direct message. Returns `false` if one stays unsent.
    fn greet(&mut self, writers: &[usize], user: &UserId) -> bool {
        for index in writers {
            self.write(*index, &Target::User(user.clone()));
        }
        self.settle()
    }

    /// Starts another device of the newcomer, lets it read all its histories, and sends it away.
    fn let_newcomer_read(&mut self, person: usize, arrival: Arrival) {
        let index = self.install(person, None, MemoryDatabase::default(), self.now);
        // Applications crash only during traffic.
        self.is_traffic = true;
        self.pass(self.now + WAIT_MS);
        if self.settle() && self.read_histories() && arrival != Arrival::SwappedLink {
            self.encryption.check_first_messages(index, &user_name(person), arrival);
        }
        self.send_away(&[index]);
    }

    /// Ends applications. Their storage stays.
    fn send_away(&mut self, devices: &[usize]) {
        for index in devices {
            self.crash_device(*index, 0);
            self.encryption.devices[*index].is_off = true;
        }
    }
}

/// Returns the root keys in the box of a key event that the backup's only secret opens.
fn open_box(backup: &KeyBackup, event: &SentKeyEvent) -> Option<Vec<RootKey>> {
    let pair = backup.user_key_pairs().next()?;
    let content = event.bytes.get(event.admissions_range()?.end..)?;
    let place = KeyEventIndex::decode(content, content.len()).ok()?.user_box(pair.public().tag())?;
    let opened = pair.open(event.conversation, event.number, content.get(place)?)?;
    Some(opened.earlier.into_iter().chain([opened.root]).collect())
}
