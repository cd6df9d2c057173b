//! I36: if nothing has happened for long enough, each connected device knows the presence of the users whom it watches.
//! A user is online while one of the user's devices is connected. Otherwise the device knows when the user was last
//! seen.
//!
//! The presence is hidden unless both users share theirs, neither has blocked the other, and both are members of the
//! conversation that the watcher has named. Recordings without the observation `Quiet` are not checked.

use std::collections::{BTreeMap, BTreeSet};

use crate::attempts::values_left;
use crate::index::Index;
use crate::notifications::{Notification, PrivacySettings, RequestKind};
use crate::record::{Conversation, Device, Fact, LoginFact, Observation, User};
use crate::violation::Findings;

const EVERYBODY: u8 = 0;
const NOBODY: u8 = 2;
const BLOCKED: u8 = 8;

const HIDDEN: u8 = 0;
const ONLINE: u8 = 1;
const LAST_SEEN: u8 = 2;

/// State of users and connections after the records that were processed so far.
#[derive(Default)]
struct ServerState {
    connected: BTreeSet<Device>,
    was_online: BTreeSet<User>,
    /// For each user, the last known privacy settings and the offset of the inbox entry that contained them.
    settings: BTreeMap<User, (u64, PrivacySettings)>,
    flags: BTreeMap<(User, Conversation), (u64, u8)>,
    /// For each user, the greatest offset of an inbox entry that was deleted before any device could read it.
    gaps: BTreeMap<User, u64>,
    /// For each connection, the users whom it watches, with the group that makes this possible.
    watching: BTreeMap<Device, BTreeMap<User, Option<Conversation>>>,
    /// Unanswered requests to watch users, by the number of the request.
    pending: BTreeMap<u32, BTreeMap<User, Option<Conversation>>>,
    /// The last presence that each connection has received about each user.
    received: BTreeMap<(Device, User), u8>,
}

pub(super) fn check(index: &Index<'_>, findings: &mut Findings) {
    let mut world = ServerState::default();
    for (number, record) in index.recording.records.iter().enumerate() {
        if record.fact == Fact::Observed(Observation::Quiet) {
            world.check_connections(index, findings, number);
        } else if let Some(user) = index.recording.user_of(record.process) {
            world.take(record.process, user, record.fact);
        }
    }
}

impl ServerState {
    fn take(&mut self, device: Device, user: User, fact: Fact) {
        match fact {
            Fact::Login(LoginFact::Ok { .. }) => {
                self.connected.insert(device);
                self.was_online.insert(user);
            }
            Fact::Login(LoginFact::Closed) => {
                self.connected.remove(&device);
                self.watching.remove(&device);
                self.pending.clear();
                self.received.retain(|(of, _), _| *of != device);
            }
            Fact::Noticed { offset, notice: Notification::Settings(shown) } => {
                let last = self.settings.entry(user).or_default();
                *last = (*last).max((offset, shown));
            }
            Fact::Noticed { offset, notice: Notification::State { conversation, flags, .. } } => {
                let last = self.flags.entry((user, conversation)).or_default();
                *last = (*last).max((offset, flags));
            }
            Fact::Gap { last, .. } => {
                let known = self.gaps.entry(user).or_default();
                *known = last.max(*known);
            }
            Fact::RequestSent { number, kind: RequestKind::Watch } => {
                self.pending.insert(number, BTreeMap::new());
            }
            Fact::Watching { number, user, group } => {
                if let Some(asked) = self.pending.get_mut(&number) {
                    asked.insert(user, group);
                }
            }
            Fact::Answered { number, code: 0 } => {
                if let Some(watching) = self.pending.remove(&number) {
                    self.received.retain(|(of, _), _| *of != device);
                    self.watching.insert(device, watching);
                }
            }
            Fact::Presence { user, state, .. } => {
                self.received.insert((device, user), state);
            }
            _ => {}
        }
    }

    fn check_connections(&self, index: &Index<'_>, findings: &mut Findings, number: usize) {
        let online: BTreeSet<User> =
            self.connected.iter().filter_map(|device| index.recording.user_of(*device)).collect();
        let connected = self.watching.iter().filter(|(device, _)| self.connected.contains(device));
        let connected =
            connected.filter_map(|(device, all)| Some((device, index.recording.user_of(*device)?, all)));
        for (device, watcher, watching) in connected {
            for (user, group) in watching {
                let shown =
                    [self.shows(index, watcher, *user, *group), self.shows(index, *user, watcher, *group)];
                let state = match () {
                    () if shown.contains(&Some(false)) => HIDDEN,
                    () if shown.contains(&None) => continue,
                    () if online.contains(user) => ONLINE,
                    () if self.was_online.contains(user) => LAST_SEEN,
                    () => HIDDEN,
                };
                let received = self.received.get(&(*device, *user)).copied();
                if received != Some(state) {
                    findings.add(&[number], || {
                        let device = index.device_name(*device);
                        let name = index.recording.user_name(*user).map_or("?", |name| name.as_str());
                        format!("{device} last received presence {received:?} of {name}, but it is {state}")
                    });
                }
            }
        }
    }

    /// Returns `true` if `user` shares their presence with `other`. Returns `None` if this cannot be known from the
    /// recording.
    fn shows(&self, index: &Index<'_>, user: User, other: User, group: Option<Conversation>) -> Option<bool> {
        let direct = index.recording.direct(user, other);
        let is_contact = match group {
            Some(group) => {
                let place = index.groups.get(&group).and_then(|group| group.memberships.get(&user));
                place.is_some_and(|place| place.role > 0)
            }
            None => direct.is_some_and(|direct| {
                let authors: BTreeSet<User> =
                    index.authors.get(&direct).into_iter().flat_map(|all| all.values().copied()).collect();
                authors.len() > 1
            }),
        };
        let lets_know = |audience: u8| audience == EVERYBODY || audience != NOBODY && is_contact;
        let audiences = self.audiences(index, user).into_iter().map(lets_know);
        let blocks = self.blocks(index, user, other, direct).into_iter().map(|is_blocked| !is_blocked);
        let (audiences, blocks): (BTreeSet<bool>, BTreeSet<bool>) = (audiences.collect(), blocks.collect());
        match (audiences.contains(&true), blocks.contains(&true)) {
            (true, true) => (audiences.len() + blocks.len() == 2).then_some(true),
            _ => Some(false),
        }
    }

    /// Returns the audience with which a user shares the last-seen time. Returns several values if the recording does
    /// not show which is right.
    fn audiences(&self, index: &Index<'_>, user: User) -> Vec<u8> {
        let noticed = self.settings.get(&user).map(|(offset, shown)| (*offset, shown.last_seen));
        let asked = index.attempts.iter().filter(|one| one.user == user).filter_map(|one| match one.kind {
            RequestKind::Settings { last_seen: Some(audience), .. } => Some((*one, audience)),
            _ => None,
        });
        let before = PrivacySettings::default().last_seen;
        self.known(user, noticed, before, values_left(index.recording, before, asked))
    }

    fn blocks(&self, index: &Index<'_>, user: User, other: User, direct: Option<Conversation>) -> Vec<bool> {
        let noticed = direct.and_then(|direct| self.flags.get(&(user, direct)));
        let noticed = noticed.map(|(offset, flags)| (*offset, flags & BLOCKED != 0));
        let asked = index.attempts.iter().filter(|one| one.user == user).filter_map(|one| match one.kind {
            RequestKind::Block { user, on } if user == other => Some((*one, on)),
            _ => None,
        });
        self.known(user, noticed, false, values_left(index.recording, false, asked))
    }

    /// Returns the value from the last inbox entry that contains it. If a later entry may have been deleted before any
    /// device could read it, returns all requested values in `asked`.
    fn known<T: Copy>(&self, user: User, noticed: Option<(u64, T)>, before: T, asked: Vec<T>) -> Vec<T> {
        let gap = self.gaps.get(&user).copied().unwrap_or_default();
        if asked.is_empty() || noticed.map_or(0, |(offset, _)| offset) >= gap {
            return vec![noticed.map_or(before, |(_, value)| value)];
        }
        asked
    }
}

#[cfg(test)]
mod tests {
    use crate::notifications::{Notification, PrivacySettings, RequestKind};
    use crate::record::Observation::Quiet;
    use crate::test_recording::TestRecording;
    use crate::violation::Invariant::Presence;

    /// Returns a recording in which alice and bob have written to each other. Alice watches bob, who is online.
    fn watched() -> TestRecording {
        TestRecording::new()
            .send("alice/a", "m1", "bob")
            .ok("alice/a", "m1", 1)
            .send("bob/b", "m2", "alice")
            .ok("bob/b", "m2", 2)
            .login("alice/a", 1, 0, 0)
            .login("bob/b", 2, 0, 0)
            .watch("alice/a", 7, &["bob"])
    }

    #[test]
    fn valid_recordings_pass() {
        watched().presence("alice/a", "bob", 1).observed(Quiet).must_pass(Presence);
        watched()
            .presence("alice/a", "bob", 1)
            .closed("bob/b")
            .presence("alice/a", "bob", 2)
            .observed(Quiet)
            .must_pass(Presence);
        // Valid: without the observation `Quiet` nothing is checked. The presence of a stranger is hidden.
        watched().must_pass(Presence);
        watched()
            .watch("alice/a", 8, &["carol"])
            .presence("alice/a", "carol", 0)
            .observed(Quiet)
            .must_pass(Presence);
        // Valid: a block hides the presence, even if the users have never written to each other.
        TestRecording::new()
            .login("alice/a", 1, 0, 0)
            .login("bob/b", 2, 0, 0)
            .noticed(
                "bob/b",
                3,
                Notification::Settings(PrivacySettings { last_seen: 0, ..PrivacySettings::default() }),
            )
            .noticed(
                "alice/a",
                3,
                Notification::Settings(PrivacySettings { last_seen: 0, ..PrivacySettings::default() }),
            )
            .state("bob/b", "alice", 9, (0, 8))
            .watch("alice/a", 7, &["bob"])
            .presence("alice/a", "bob", 0)
            .observed(Quiet)
            .must_pass(Presence);
        // Valid: bob shares his presence with nobody, so it is hidden.
        let nobody = PrivacySettings { last_seen: 2, ..PrivacySettings::default() };
        watched()
            .presence("alice/a", "bob", 1)
            .noticed("bob/b", 9, Notification::Settings(nobody))
            .presence("alice/a", "bob", 0)
            .observed(Quiet)
            .must_pass(Presence);
    }

    /// Returns a recording in which bob has made these requests. The inbox entries about them were deleted before his
    /// device could read them.
    fn expired(requests: &[RequestKind]) -> TestRecording {
        let mut recording = watched();
        for (number, request) in requests.iter().enumerate() {
            recording = recording.request_sent("bob/b", number as u32, *request);
        }
        for number in 0..requests.len() {
            recording = recording.answered("bob/b", number as u32);
        }
        recording.gap("bob/b", 3, 9)
    }

    #[test]
    fn expired_settings_are_taken_from_requests() {
        let last_seen = |audience| {
            let last_seen = Some(audience);
            RequestKind::Settings { read_receipts: None, last_seen, typing: None }
        };
        let mut recording = watched();
        let block = RequestKind::Block { user: recording.user("alice"), on: true };
        for request in [last_seen(2), block] {
            expired(&[request]).presence("alice/a", "bob", 0).observed(Quiet).must_pass(Presence);
            expired(&[request]).presence("alice/a", "bob", 1).observed(Quiet).must_fail(Presence);
        }
        // Valid with either result, because it is unknown which request the server executed last.
        for state in [0, 1] {
            let recording = expired(&[last_seen(2), last_seen(0)]).presence("alice/a", "bob", state);
            recording.observed(Quiet).must_pass(Presence);
        }
    }

    #[test]
    fn violations_are_found() {
        watched().observed(Quiet).must_fail(Presence);
        watched().presence("alice/a", "bob", 0).observed(Quiet).must_fail(Presence);
        watched().presence("alice/a", "bob", 1).closed("bob/b").observed(Quiet).must_fail(Presence);
        let nobody = PrivacySettings { last_seen: 2, ..PrivacySettings::default() };
        watched()
            .noticed("bob/b", 9, Notification::Settings(nobody))
            .presence("alice/a", "bob", 1)
            .observed(Quiet)
            .must_fail(Presence);
        watched()
            .state("bob/b", "alice", 9, (0, 8))
            .presence("alice/a", "bob", 1)
            .observed(Quiet)
            .must_fail(Presence);
    }
}
