use iris_e2ee::{
    Content, ContentKind, DecryptError, DeviceKey, DeviceList, EncryptError, Header, Incoming, KeyEpoch,
    ListChange, MlsGroup, Outgoing, PrekeySecrets, Transcript, TranscriptMark, Withdrawal,
};
use iris_types::limits::{BODY_BYTES_MAX, GENERATIONS_MAX};
use iris_types::{DeviceId, KeyEventNumber, Seq};

use crate::damaged;
use crate::world::{CONVERSATION, Sent, World, text, user};

#[test]
fn message_is_decrypted_once_in_order_and_any_number_of_times_with_the_root_key() {
    let mut world = World::with_group(&["alice", "bob"]);
    let [first, skipped, third] = ["one", "two", "three"].map(|words| world.send("alice", words));
    assert_eq!([&first, &third].map(|sent| world.read("bob", sent).unwrap()), ["one", "three"]);
    assert_eq!(
        [&third, &skipped].map(|sent| world.read("bob", sent)),
        [const { Err(DecryptError::KeyDeleted) }; 2]
    );
    let root = world.devices["bob"].root.clone().unwrap();
    for (sent, words) in [(&third, "three"), (&first, "one"), (&skipped, "two"), (&first, "one")] {
        let decrypted = root.decrypt(sent.incoming(&world.lists)).unwrap();
        assert_eq!((decrypted.content.bytes(), decrypted.device.as_str()), (words.as_bytes(), "phone"));
        assert_eq!(decrypted.seen, Transcript::new(CONVERSATION, world.last).mark());
    }
    world.re_key("bob", &[], &[]);
    assert_eq!(world.read("bob", &third), Err(DecryptError::WrongKey));
    let later = world.send("alice", "four");
    assert_eq!(root.decrypt(later.incoming(&world.lists)).unwrap_err(), DecryptError::WrongKey);
}

#[test]
fn changed_body_id_or_author_is_refused_and_uses_up_no_key() {
    let mut world = World::with_group(&["alice", "bob", "carol"]);
    let (sent, other) = (world.send("alice", "hello"), world.send("alice", "again"));
    let cut = (0..sent.body.len()).map(|length| sent.body[..length].to_vec());
    let bodies = damaged(&sent.body).chain(cut).map(|body| Sent { body, ..sent.clone() });
    let mut keys = world.devices["bob"].keys();
    for changed in
        bodies.chain([Sent { id: other.id, ..sent.clone() }, Sent { author: user("carol"), ..sent.clone() }])
    {
        assert!(keys.decrypt(changed.incoming(&world.lists)).is_err());
    }
    assert!(keys.take_changed_parts().is_empty());
    assert!(keys.decrypt(sent.incoming(&world.lists)).is_ok());
}

#[test]
fn length_of_a_body_shows_only_a_class() {
    let mut world = World::with_group(&["alice/nine-byte", "bob"]);
    let classes =
        [(1, 173), (22, 237), (85, 237), (86, 301), (200, 365), (1_942, 2_221), (BODY_BYTES_MAX, 34_861)];
    for (length, wanted) in classes {
        let sent = world.send("alice/nine-byte", &"x".repeat(length));
        assert_eq!((sent.body.len(), world.read("bob", &sent).unwrap().len()), (wanted, length));
    }
    for bytes in [&[][..], &[0xff], &[b'x'; BODY_BYTES_MAX + 1]] {
        assert!(Content::new(ContentKind::TEXT, bytes).is_err());
    }
    assert!(Content::new(ContentKind(9), &[0xff]).is_ok());
}

#[test]
fn device_whose_storage_was_set_back_uses_another_key_stream() {
    let mut world = World::with_group(&["alice"]);
    let (content, edited) = (text("yes"), text("no"));
    let (first, other_id) = (world.outgoing(&content), world.outgoing(&content));
    let (alice, list) = (&world.devices["alice"], &world.lists[&user("alice")]);
    // Each call begins with the same stored keys.
    let encrypt = |message| alice.keys().encrypt(&alice.key, list, message).unwrap();
    assert_eq!(encrypt(first), encrypt(first));
    // A message that waited in the outbox keeps its id, while the conversation goes on.
    for second in [
        other_id,
        Outgoing { seen: TranscriptMark { seq: Seq(1), ..first.seen }, ..first },
        Outgoing { last_key_event: world.next(), ..first },
        Outgoing { content: &edited, ..first },
    ] {
        // All plaintexts begin with the device's name, behind the header and the salt.
        assert_ne!(encrypt(first)[29..35], encrypt(second)[29..35], "{second:?}");
    }
}

#[test]
fn message_shows_a_device_list_that_is_short_or_forked_and_a_lost_device() {
    let mut world = World::with_group(&["alice/phone", "alice/laptop", "bob"]);
    let short = world.lists[&user("alice")].clone();
    world.change_list("alice/laptop", ListChange::KeyBackup { id: [1; 32] });
    let forked = world.lists.insert(user("alice"), short.clone()).unwrap();
    world.sign_in("alice/tablet");
    let sent = world.send("alice/phone", "hello");
    world.change_list(
        "alice/laptop",
        ListChange::Remove { device: DeviceId::new("phone").unwrap(), is_lost: true },
    );
    let (mut keys, list) = (world.devices["bob"].keys(), world.lists[&user("alice")].clone());
    let mut decrypt = |author| {
        keys.decrypt(Incoming { id: sent.id, author, body: &sent.body }).map(|message| message.withdrawn)
    };
    assert_eq!(decrypt(&short), Err(DecryptError::DeviceListBehind { needed: 3 }));
    assert_eq!(decrypt(&forked), Err(DecryptError::DeviceListForked));
    assert_eq!(decrypt(&list), Ok(Some(Withdrawal::Lost(Default::default()))));

    let content = text("more");
    let (message, mut keys) = (world.outgoing(&content), world.devices["alice/phone"].keys());
    for name in ["alice/phone", "alice/laptop"] {
        assert_eq!(keys.encrypt(&world.devices[name].key, &list, message), Err(EncryptError::NotMember));
    }
}

#[test]
fn last_generation_is_decrypted_and_the_next_needs_a_re_key() {
    let mut world = World::with_group(&["alice", "bob"]);
    let content = text("again");
    let (message, alice) = (world.outgoing(&content), &world.devices["alice"]);
    let mut keys = alice.keys();
    let mut encrypt = |message| keys.encrypt(&alice.key, &world.lists[&user("alice")], message);
    assert_eq!(
        encrypt(Outgoing { last_key_event: KeyEventNumber::ZERO, ..message }),
        Err(EncryptError::Stale)
    );
    let mut body = (0..GENERATIONS_MAX).fold(Vec::new(), |_, _| encrypt(message).unwrap());
    assert_eq!(encrypt(message), Err(EncryptError::ReKeyNeeded));
    assert!(world.read("bob", &Sent { id: message.id, author: user("alice"), body: body.clone() }).is_ok());
    body[13..17].copy_from_slice(&GENERATIONS_MAX.to_be_bytes());
    assert!(Header::of(&body).is_err());
}

#[test]
fn message_rewrites_one_part_and_parts_that_do_not_belong_together_are_refused() {
    let names: Vec<String> = (0..17).map(|number| format!("user{number}")).collect();
    let mut world = World::with_group(&names.iter().map(String::as_str).collect::<Vec<_>>());
    let mut keys = world.devices["user0"].keys();
    for name in &names[1..] {
        let sent = world.send(name, "hello");
        keys.decrypt(sent.incoming(&world.lists)).unwrap();
        let changed: Vec<u32> = keys.take_changed_parts().into_iter().map(|(part, _)| part).collect();
        assert_eq!(changed, [Header::of(&sent.body).unwrap().leaf / 16]);
    }
    let old = world.devices["user0"].parts.clone();
    let prepared = world.prepare("user0", &[], &[]);
    world.accept("user0", prepared);
    let new = &world.devices["user0"].parts;
    let reads = |parts: &[&[u8]]| KeyEpoch::from_stored(parts.iter().copied()).is_ok();
    assert!(reads(&[&new[&1], &new[&0]]));
    assert!(
        !reads(&[]) && !reads(&[&new[&0]]) && !reads(&[&new[&0], &new[&0]]) && !reads(&[&new[&0], &old[&1]])
    );
}

#[test]
fn damaged_stored_values_are_refused() {
    let world = World::with_group(&["alice"]);
    let alice = &world.devices["alice"];
    assert!(damaged(&alice.key.to_stored()).all(|bytes| DeviceKey::from_stored(&bytes).is_err()));
    assert!(damaged(&alice.prekeys.to_stored()).all(|bytes| PrekeySecrets::from_stored(&bytes).is_err()));
    assert!(damaged(&alice.group().to_stored()).all(|bytes| MlsGroup::from_stored(&bytes).is_err()));
    assert!(damaged(&alice.parts[&0]).all(|bytes| KeyEpoch::from_stored([bytes.as_slice()]).is_err()));
    assert!(
        damaged(&world.lists[&user("alice")].to_stored())
            .all(|bytes| DeviceList::from_stored(&bytes).is_err())
    );
}

#[test]
fn transcript_shows_a_dropped_swapped_or_changed_message() {
    let mut world = World::with_group(&["alice"]);
    let [a, b, c] = ["a", "b", "c"].map(|words| world.send("alice", words));
    let mark = |messages: &[&Sent]| {
        let mut transcript = Transcript::new(CONVERSATION, world.last);
        for (seq, sent) in (1..).zip(messages) {
            transcript.add(Seq(seq), sent.id, &sent.author, &sent.body);
            transcript = Transcript::from_stored(&transcript.to_stored()).unwrap();
        }
        transcript.mark()
    };
    let (body, author) =
        (Sent { body: c.body.clone(), ..a.clone() }, Sent { author: user("bob"), ..a.clone() });
    assert_eq!(mark(&[&a, &b, &c]).seq, Seq(3));
    for other in [&[&a, &c][..], &[&b, &a, &c], &[&body, &b, &c], &[&author, &b, &c]] {
        assert_ne!(mark(other).hash, mark(&[&a, &b, &c]).hash);
    }
}
