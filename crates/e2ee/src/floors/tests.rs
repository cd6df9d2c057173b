#![allow(clippy::unwrap_used, reason = "the values of the tests are valid")]
#![allow(clippy::indexing_slicing, reason = "the users of the tests are admitted")]

use super::*;
use crate::ListMark;

/// A key log in which the key event `n` follows the message `10 n`.
struct Log {
    floors: Floors,
    admissions: Admissions,
    last: u64,
}

fn user(name: &str) -> UserId {
    UserId::new(name).unwrap()
}

fn admit(admissions: &mut Admissions, name: &str, identity: u8, since: u64) {
    let list = Some(ListMark { identity: [identity; 16], entry: 1 });
    admissions.users.insert(user(name), Admission { list, since: Some(KeyEventNumber(since)) });
}

impl Log {
    /// Returns the log of a group of Alice and Bob, in which Bob has started over in the key event 3.
    fn after_fresh_start(history_from: Option<u64>) -> Self {
        let mut admissions =
            Admissions { history_from: history_from.map(KeyEventNumber), ..Default::default() };
        admit(&mut admissions, "alice", 1, 1);
        admit(&mut admissions, "bob", 1, 1);
        let floors = Floors::begin(KeyEventNumber(1), &admissions);
        let mut log = Self { floors, admissions, last: 1 };
        log.sign("alice", |_| {});
        assert!(log.floors.is_empty());
        log.admit("bob", "bob", 2, 3);
        log
    }

    fn sign(&mut self, signer: &str, change: impl FnOnce(&mut Admissions)) {
        change(&mut self.admissions);
        self.last += 1;
        let number = KeyEventNumber(self.last);
        let event = Succession {
            number,
            seq: Seq(10 * self.last),
            signer: &user(signer),
            admissions: &self.admissions,
        };
        self.floors.follow(&event, &|_, identity| identity[0] > 1);
        assert_eq!(Floors::decode(&self.floors.encode()).as_ref(), Ok(&self.floors));
    }

    fn admit(&mut self, signer: &str, name: &str, identity: u8, since: u64) {
        self.sign(signer, |next| admit(next, name, identity, since));
    }

    fn reach(&self, name: &str) -> u64 {
        self.floors.epoch(&user(name)).max(self.admissions.users[&user(name)].since.unwrap()).0
    }

    /// Returns the limits of edits, of own deletions and of deletions as an admin.
    fn limits(&self, name: &str, named: u64) -> [u64; 3] {
        let term = self.floors.term(&user(name), KeyEventNumber(named)).unwrap();
        [term.began.0, term.own.0, term.others.0]
    }
}

#[test]
fn new_identity_and_those_whom_it_admits_gain_nothing_from_an_open_history() {
    let mut log = Log::after_fresh_start(Some(1));
    log.admit("bob", "adam", 1, 1);
    log.admit("bob", "bob", 2, 1);
    log.admit("adam", "eve", 1, 1);
    log.admit("alice", "carol", 1, 1);
    assert_eq!(["bob", "adam", "eve", "carol"].map(|name| log.reach(name)), [3, 3, 3, 1]);
    assert_eq!([log.limits("bob", 7), log.limits("adam", 7)], [[30, 30, 30], [0, 0, 30]]);
    assert_eq!(log.limits("bob", 2), [0, 0, 0]);

    log.sign("adam", |next| _ = next.users.remove(&user("bob")));
    log.admit("adam", "bob", 2, 1);
    assert_eq!(log.reach("bob"), 3);
}

#[test]
fn agreement_covers_the_heirs_and_wakes_no_earlier_change() {
    let mut log = Log::after_fresh_start(Some(1));
    log.admit("bob", "adam", 1, 1);
    assert_eq!(Vec::from_iter(log.floors.heirs(&user("bob"))), [&user("adam")]);
    log.admit("alice", "bob", 2, 1);
    assert_eq!([log.reach("bob"), log.reach("adam")], [1, 1]);
    assert_eq!([log.limits("bob", 4), log.limits("bob", 5)], [[30, 30, 30], [30, 0, 0]]);
    assert_eq!(log.limits("adam", 5), [0, 0, 0]);
    assert_eq!(log.floors.agreed_by(&user("bob")), Some(&user("alice")));
}

#[test]
fn agreement_with_the_true_owner_does_not_cover_whom_an_intruder_has_admitted() {
    let mut log = Log::after_fresh_start(Some(1));
    log.admit("bob", "adam", 1, 1);
    log.admit("bob", "bob", 3, 5);
    log.admit("alice", "bob", 3, 1);
    assert_eq!([log.reach("bob"), log.reach("adam")], [1, 3]);
    assert_eq!(log.limits("bob", 6), [50, 0, 0]);
}

#[test]
fn agreement_reaches_as_far_as_the_rights_of_its_signer() {
    let mut log = Log::after_fresh_start(Some(1));
    log.admit("alice", "alice", 2, 4);
    log.admit("alice", "bob", 2, 1);
    assert_eq!((log.reach("bob"), log.limits("bob", 5)), (3, [30, 30, 30]));
    log.admit("bob", "alice", 2, 1);
    assert_eq!((log.reach("alice"), log.limits("alice", 6)), (3, [40, 40, 40]));
}

#[test]
fn history_that_a_new_identity_opens_stays_closed_until_the_agreement() {
    let mut log = Log::after_fresh_start(None);
    log.sign("bob", |next| next.history_from = Some(KeyEventNumber(3)));
    log.sign("alice", |next| next.history_from = Some(KeyEventNumber(1)));
    log.admit("alice", "carol", 1, 1);
    assert_eq!(log.reach("carol"), 3);
    log.admit("alice", "bob", 2, 1);
    assert_eq!(log.reach("carol"), 1);
}

#[test]
fn new_identity_cannot_open_the_past_to_a_later_member() {
    let mut log = Log::after_fresh_start(Some(1));
    log.admit("alice", "carol", 1, 4);
    log.admit("bob", "carol", 1, 1);
    assert_eq!(log.reach("carol"), 3);
}

#[test]
fn member_who_returns_with_new_keys_reads_like_a_newcomer_and_changes_nothing_earlier() {
    let mut log = Log::after_fresh_start(Some(1));
    log.sign("alice", |next| _ = next.users.remove(&user("bob")));
    log.admit("alice", "bob", 3, 1);
    assert_eq!((log.reach("bob"), log.limits("bob", 5)), (1, [50, 50, 50]));
}

#[test]
fn second_identity_gets_a_floor_although_no_key_event_has_named_the_first() {
    let mut log = Log::after_fresh_start(None);
    for name in ["carol", "dave"] {
        let invited = Admission { list: None, since: Some(KeyEventNumber(4)) };
        log.sign("alice", |next| _ = next.users.insert(user(name), invited));
    }
    log.admit("alice", "carol", 1, 4);
    log.admit("alice", "dave", 2, 4);
    assert_eq!([log.reach("carol"), log.reach("dave")], [4, 7]);
}

#[test]
fn identity_has_written_only_after_its_beginning() {
    let log = Log::after_fresh_start(None);
    let precedes = |seq, identity| log.floors.precedes(Seq(seq), &user("bob"), [identity; 16]);
    assert_eq!([precedes(30, 1), precedes(30, 2), precedes(31, 2)], [false, true, false]);
}

#[test]
fn identity_has_written_only_before_its_end() {
    let log = Log::after_fresh_start(None);
    let ends = [1, 2, 9].map(|identity| log.floors.end_of(&user("bob"), [identity; 16]));
    assert_eq!(ends, [Some(Seq(30)), Some(Seq(u64::MAX)), None]);
    assert_eq!(
        Vec::from_iter(log.floors.ends()),
        [(&user("bob"), Some([1; 16]), Seq(30), KeyEventNumber(3))]
    );
}

#[test]
fn only_a_member_who_has_more_can_offer_it() {
    let mut log = Log::after_fresh_start(None);
    log.admit("alice", "carol", 1, 4);
    let offers = ["alice", "bob", "carol"].map(|by| log.floors.offer(&user(by), &user("bob")));
    assert_eq!(offers, [Some(KeyEventNumber(1)), None, None]);
}

#[test]
fn former_members_are_forgotten_first_and_then_the_oldest_terms() {
    let mut log = Log::after_fresh_start(None);
    log.admit("alice", "carol", 1, 4);
    log.sign("alice", |next| _ = next.users.remove(&user("carol")));
    let known = |log: &Log| {
        [("carol", 4), ("bob", 1), ("bob", 3)]
            .map(|(name, at)| log.floors.term(&user(name), KeyEventNumber(at)).is_some())
    };
    for (most, expected) in [(4, [true; 3]), (3, [false, true, true]), (2, [false, false, true])] {
        log.floors.shrink_to(most);
        assert_eq!(known(&log), expected);
    }
}

#[test]
fn two_new_identities_cannot_agree_for_each_other() {
    let mut log = Log::after_fresh_start(None);
    log.admit("bob", "alice", 1, 4);
    log.admit("alice", "alice", 2, 5);
    log.admit("bob", "alice", 2, 4);
    assert_eq!(log.limits("alice", 6), [50, 30, 30]);
}

#[test]
fn new_identity_that_has_itself_forgotten_keeps_its_limits() {
    let mut log = Log::after_fresh_start(None);
    log.admit("bob", "adam", 1, 4);
    log.sign("adam", |next| _ = next.users.remove(&user("bob")));
    log.floors.shrink_to(2);
    assert_eq!(log.floors.term(&user("bob"), KeyEventNumber(5)), None);
    log.admit("adam", "bob", 2, 6);
    assert_eq!(log.limits("bob", 6), [30, 30, 30]);
}

#[test]
fn agreement_ends_a_floor_also_if_a_member_has_raised_the_since_into_the_future() {
    let mut log = Log::after_fresh_start(None);
    log.admit("alice", "carol", 1, 1 << 60);
    log.admit("carol", "carol", 2, 1 << 60);
    assert_eq!(log.floors.offer(&user("alice"), &user("carol")), Some(KeyEventNumber(5)));
    log.admit("alice", "carol", 2, 5);
    assert_eq!(log.floors.offer(&user("alice"), &user("carol")), None);
}
