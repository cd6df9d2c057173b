//! Tests the decoders of the signed key events: admissions with their header, requests for keys, and shared keys.

use iris_e2ee::{Admission, Admissions, EpochHeader, KeysRequested, KeysShared, ListMark, Random, Slot};
use iris_types::keys::KeyEventKind;
use iris_types::{KeyEventNumber, UserId};

use super::world::{CONVERSATION, user};
use super::{FIXTURE, device, sign, without_end};

fn slot(author: &UserId) -> Slot<'_> {
    Slot { conversation: CONVERSATION, number: FIXTURE.world.next(), kind: KeyEventKind::REKEYED, author }
}

fn admissions() -> Admissions {
    let admit = |list| Admission { list: Some(ListMark::of(list)), since: Some(KeyEventNumber(2)) };
    let users = FIXTURE.world.lists.iter().map(|(user, list)| (user.clone(), admit(list)));
    Admissions { history_from: None, users: users.collect() }
}

/// The input is a list of admissions, or a key event of Alice without its signature. No accepted admissions grant a root
/// key that she may not have.
pub(crate) fn run(input: &[u8]) {
    let (world, alice) = (&FIXTURE.world, user("alice"));
    if let Ok(next) = Admissions::decode(input) {
        assert_eq!(next.encode(), input);
        let checked =
            admissions().check_next(&next, world.next(), &world.member("alice"), &[&world.lists[&alice]]);
        let mut granted =
            next.users.values().filter_map(|admission| admission.since).chain(next.history_from);
        assert!(checked.is_err() || granted.all(|since| since >= KeyEventNumber(2)));
    }
    let place = [&CONVERSATION.0[..], &world.next().0.to_be_bytes(), b"\x02\x05alice"].concat();
    let signed = [input, &sign("alice", &[b"iris key event 1\0", &place, input])].concat();
    if let Ok(header) = EpochHeader::decode(slot(&alice), &signed) {
        assert!(!header.is_proven_by(device("bob").root.as_ref().unwrap()));
        let _ = header.admissions(input);
    }
    let _ = KeysRequested::decode(slot(&alice), &signed);
    if let Ok((_, shared)) = KeysShared::decode(slot(&alice), &signed) {
        let roots = shared.decrypt(CONVERSATION, &device("erin").prekeys);
        assert!(roots.is_none_or(|roots| roots.len() == shared.epochs.len()));
    }
}

pub(crate) fn seeds() -> Vec<Vec<u8>> {
    let (world, alice, name) = (&FIXTURE.world, device("alice"), user("alice"));
    let random = &mut Random::from_seed(&[2; 32]);
    let prepared = alice.group().re_key(world.last, &[], &[], random).unwrap();
    let re_key = prepared.signed(KeyEventKind::REKEYED, &alice.key, &admissions()).unwrap().key_event;
    let header = &re_key[..EpochHeader::decode(slot(&name), &re_key).unwrap().admissions_range().start];
    let (list, helpers) = (ListMark::of(&world.lists[&name]), vec![user("bob")]);
    let request = KeysRequested { list, wants_welcome: true, wanted: vec![world.last], helpers };
    let roots = [alice.root.clone().unwrap()];
    let shared = KeysShared::new((CONVERSATION, world.last), &world.prekey("erin", None), &roots, random);
    let signed = [header, &request.sign(slot(&name), &alice.key), &shared.sign(slot(&name), &alice.key)];
    signed.map(|bytes| without_end(bytes, 64)).into_iter().chain([admissions().encode()]).collect()
}
