//! Damage on disk, as users notice it. A test flips bytes in each file of a small data directory, one at a time, after
//! a normal stop and after a kill.
//!
//! After a normal stop, users see the same as before, whichever file is damaged. After a kill, the server refuses to
//! start if the log is damaged, because nothing else may contain the last acknowledged messages.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod cut;
mod example_accounts;
mod example_bots;
mod example_files;
mod example_hooks;
mod example_key_log;
mod example_organisation;
mod example_quiet_times;
mod example_removals;
mod example_sign_on;
mod example_user_keys;
mod extents;
mod formats;
mod formats_of_cells;
mod give_up;
mod quarantine;
mod rotation;
mod server;
mod view;

use iris_store_local::SimDisk;
use iris_types::{MessageId, Timestamp};
use server::{By, KEYS, Server, make_keys, message, sent};
use view::{Acknowledged, Chain, REVOKED, TOKEN, USERS, read_everything, shown};

/// Number of the start on a damaged disk, and of the start after it. See [`Server::start`].
const DAMAGED_START: u8 = 9;
const SECOND_START: u8 = 10;
/// Share of the flips after which the server also has to flush, stop and start again.
const SHARE_STARTED_TWICE: u64 = 8;
/// Number of flips in each file. `iris-store-local` has tests that flip all bytes.
const FLIPS: u64 = 60;

/// A data directory, the acknowledged messages, and everything that the users see.
struct Store {
    disk: SimDisk,
    messages: Vec<Acknowledged>,
    expected: Vec<Chain>,
}

/// Number of flips with each outcome.
#[derive(Debug, Default, PartialEq, Eq)]
struct Outcomes {
    refused_by_the_store: u64,
    refused_for_the_keys: u64,
    refused_by_the_worker: u64,
    corrupt: u64,
    equal: u64,
}

/// Sends messages and remembers those that were acknowledged.
struct Author {
    messages: Vec<Acknowledged>,
}

impl Author {
    fn send(&mut self, server: &mut Server, from: &'static str, to: &'static str) {
        let (id, text) = self.next(server);
        let sent = server.send(from, to, id, &text);
        self.messages.push(Acknowledged { from, to, id, text, sent });
    }

    fn send_and_hold(&mut self, server: &mut Server, from: &'static str, to: &'static str) {
        let (id, text) = self.next(server);
        let answer = server.ask_and_hold(from, message(id, to, &text));
        self.messages.push(Acknowledged { from, to, id, text, sent: sent(answer).unwrap() });
    }

    fn next(&self, server: &Server) -> (MessageId, String) {
        let number = u8::try_from(self.messages.len()).unwrap();
        let id = MessageId::from_parts(Timestamp(server.now), [number; 10]);
        (id, format!("message {number}"))
    }
}

/// Returns a store with messages in runs of several flushes, and some in the log only. It was started twice.
fn store(stopped_well: bool) -> Store {
    let disk = SimDisk::new(5);
    make_keys(&disk);
    let mut author = Author { messages: Vec::new() };
    first_life(&disk, &mut author);
    second_life(&disk, &mut author, stopped_well);
    disk.kill();
    let mut server = Server::start(&disk.copy(), DAMAGED_START).unwrap();
    let expected = read_everything(&mut server, &author.messages);
    check_complete(&expected, &author.messages);
    Store { disk, messages: author.messages, expected }
}

fn first_life(disk: &SimDisk, author: &mut Author) {
    let mut server = Server::start(disk, 1).unwrap();
    for name in USERS {
        server.attach(name, TOKEN);
    }
    server.revoke("alice", REVOKED);
    for (from, to) in [("alice", "bob"), ("alice", "bob"), ("bob", "alice"), ("alice", "carol")] {
        author.send(&mut server, from, to);
    }
    server.acknowledge("bob", 1);
    server.settle();
    server.maintain();
    author.send(&mut server, "alice", "bob");
    server.settle();
    server.stop();
    disk.kill();
}

fn second_life(disk: &SimDisk, author: &mut Author, stopped_well: bool) {
    let mut server = Server::start(disk, 2).unwrap();
    author.send(&mut server, "bob", "carol");
    server.settle();
    author.send(&mut server, "carol", "alice");
    server.maintain();
    author.send(&mut server, "alice", "bob");
    if stopped_well {
        server.stop();
    } else {
        author.send_and_hold(&mut server, "bob", "alice");
    }
}

/// Checks that the users of an undamaged store see every acknowledged message.
fn check_complete(chains: &[Chain], messages: &[Acknowledged]) {
    for chain in chains {
        assert!(!chain.is_cut, "{}", chain.what);
        let is_refused = chain.pages.iter().any(|page| page.starts_with("refused"));
        assert_eq!(is_refused, chain.what == "revoked login of alice", "{chain:?}");
    }
    for message in messages {
        let found = |what: &str, name: &str, with: &str| {
            let prefix = format!("{what} of {name} with {with}");
            let of = chains.iter().filter(|chain| chain.what.starts_with(&prefix));
            of.filter(|chain| chain.pages.iter().any(|page| page.contains(&format!("{:?}", message.text))))
                .count()
        };
        let both = found("history", message.from, message.to) + found("history", message.to, message.from);
        assert_eq!(both, 4, "{}", message.text);
        let again = shown(&message.sent);
        assert!(chains.iter().any(|chain| chain.pages == [again.clone()]), "{}", message.text);
    }
}

/// Checks that the users of a damaged store see nothing wrong. Returns `true` if some of it was answered with
/// "data_corrupt".
fn check_seen(seen: &[Chain], expected: &[Chain], case: &str) -> bool {
    assert_eq!(seen.len(), expected.len());
    for (seen, expected) in seen.iter().zip(expected) {
        let length =
            if seen.is_cut { seen.pages.len().min(expected.pages.len()) } else { expected.pages.len() };
        assert_eq!(seen.pages, expected.pages[..length], "{case}: {}", seen.what);
    }
    seen.iter().any(|chain| chain.is_cut)
}

impl Store {
    fn flip_bytes(&self, file: &str, length: u64) -> Outcomes {
        let mut outcomes = Outcomes::default();
        let mut damaged = self.disk.copy();
        for flip in 0..FLIPS {
            let offset = flip * length / FLIPS;
            let mask = [0x01, 0x80, 0xff][(offset % 3) as usize];
            let before = damaged.counters().changes;
            assert!(damaged.flip(file, offset, mask));
            let case = format!("{file}, byte {offset} ^ {mask:#x}");
            match Server::start(&damaged, DAMAGED_START) {
                Err(refused) => {
                    assert!(refused.by != By::Store || refused.why.contains(file), "{case}: {}", refused.why);
                    outcomes.refused(refused.by);
                }
                Ok(server) => {
                    let twice = flip % SHARE_STARTED_TWICE == 0;
                    self.check(server, &damaged, twice, &case, &mut outcomes);
                }
            }
            if damaged.counters().changes == before {
                damaged.flip(file, offset, mask);
                damaged.kill();
            } else {
                damaged = self.disk.copy();
            }
        }
        outcomes
    }

    /// Checks everything that a server on a damaged disk shows. With `twice`, checks it again after a flush and after a
    /// restart.
    fn check(&self, mut server: Server, disk: &SimDisk, twice: bool, case: &str, outcomes: &mut Outcomes) {
        let is_corrupt = self.check_view(&mut server, case);
        *(if is_corrupt { &mut outcomes.corrupt } else { &mut outcomes.equal }) += 1;
        if twice {
            server.settle();
            self.check_view(&mut server, &format!("{case}, settled"));
            server.stop();
            disk.kill();
            // The second start may be refused, but must not show less.
            if let Ok(mut server) = Server::start(disk, SECOND_START) {
                self.check_view(&mut server, &format!("{case}, started again"));
            }
        }
    }

    fn check_view(&self, server: &mut Server, case: &str) -> bool {
        let seen = read_everything(server, &self.messages);
        assert_eq!(server.stopped(), None, "{case}");
        check_seen(&seen, &self.expected, case)
    }
}

impl Outcomes {
    fn refused(&mut self, by: By) {
        *(match by {
            By::Store => &mut self.refused_by_the_store,
            By::Keys => &mut self.refused_for_the_keys,
            By::Worker => &mut self.refused_by_the_worker,
        }) += 1;
    }
}

fn is_spare(file: &str) -> bool {
    file.contains("spare")
}

fn check_flips(stopped_well: bool) {
    let store = store(stopped_well);
    // Number of spare segments, key files, logs, and other files.
    let mut kinds = [0; 4];
    for (file, length) in store.disk.files() {
        let outcomes = store.flip_bytes(&file, length);
        let none = Outcomes::default();
        if file == KEYS {
            // The binary has a copy of this file.
            assert_eq!(outcomes, Outcomes { refused_for_the_keys: FLIPS, ..none }, "{file}");
            kinds[1] += 1;
        } else if file.starts_with("logs/") && !is_spare(&file) && !stopped_well {
            let refused = outcomes.refused_by_the_store + outcomes.refused_by_the_worker;
            assert_eq!((refused + outcomes.equal, outcomes.corrupt), (FLIPS, 0), "{file}: {outcomes:?}");
            kinds[2] += 1;
        } else {
            assert_eq!(outcomes, Outcomes { equal: FLIPS, ..none }, "{file}");
            kinds[if is_spare(&file) { 0 } else { 3 }] += 1;
        }
    }
    // After a kill the spare segment may be in use.
    let needed = if stopped_well { [kinds[0], kinds[1], kinds[3]] } else { [kinds[1], kinds[2], kinds[3]] };
    assert!(needed.iter().all(|files| *files > 0) && kinds[3] > 4, "files of each kind: {kinds:?}");
}

#[test]
fn flipped_byte_after_a_clean_stop_harms_nobody() {
    check_flips(true);
}

#[test]
fn flipped_byte_after_a_kill_harms_nobody_or_refuses_the_start() {
    check_flips(false);
}
