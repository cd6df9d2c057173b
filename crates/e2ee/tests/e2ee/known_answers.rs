//! Known answers for all our layouts. `differential/layouts.py` checks the file with other code and other libraries.
//!
//! The keys come from a seed of zeros. `UPDATE_VECTORS=1` writes the file anew.

use iris_e2ee::{
    Addressee, ApprovalCode, InvitationSecret, KeyBackup, KeysRequested, KeysShared, ListChange, ListMark,
    Outgoing, RecoveryKey, SafetyNumber, Signer, Slot, Transcript,
};
use iris_types::keys::KeyEventKind;
use iris_types::{DeviceId, Seq};
use serde_json::{Value, json};

use crate::admissions::admitted;
use crate::world::{CONVERSATION, NOW, World, text, user};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/vectors/iris.json");

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Gives Alice's device list an entry of each kind.
fn fill_list(world: &mut World, recovery: &RecoveryKey, backup: &KeyBackup) {
    let renewed = world.new_key("alice/laptop").credential();
    for change in [ListChange::Renew(renewed), recovery.list_change()] {
        world.change_list("alice/phone", change);
    }
    let list = world.lists.get_mut(&user("alice")).unwrap();
    let removal = ListChange::Remove { device: DeviceId::new("laptop").unwrap(), is_lost: true };
    list.append(&list.next_entry(removal, Signer::RecoveryKey(recovery), NOW).unwrap()).unwrap();
    world.change_list("alice/phone", backup.list_change());
}

fn messages(world: &mut World) -> Vec<Value> {
    let (mut transcript, mut keys) = (Transcript::new(CONVERSATION, world.last), world.devices["bob"].keys());
    let encrypt = |(seq, words): (u64, String)| {
        let content = text(&words);
        let message = Outgoing { seen: transcript.mark(), ..world.outgoing(&content) };
        let body = keys.encrypt(&world.devices["bob"].key, &world.lists[&user("bob")], message).unwrap();
        transcript.add(Seq(seq), message.id, &user("bob"), &body);
        json!({ "seq": seq, "id": hex(&message.id.to_bytes()), "text": words, "body": hex(&body) })
    };
    (1..).zip(["Hello".to_owned(), "Grüße ".repeat(20), "x".repeat(2_000)]).map(encrypt).collect()
}

/// Returns a request of Bob, Alice's answer, and a re-key of hers with admissions. Each follows the first key event.
fn signed_key_events(world: &mut World) -> Value {
    let (alice, bob, number) = (user("alice"), user("bob"), world.next());
    let slot = |kind, author| Slot { conversation: CONVERSATION, number, kind, author };
    let (list, helpers) = (ListMark::of(&world.lists[&bob]), vec![alice.clone()]);
    let request = KeysRequested { list, wants_welcome: true, wanted: vec![world.last], helpers };
    let (prekey, device) = (world.prekey("bob", None), world.devices["alice/phone"].clone());
    let shared =
        KeysShared::new((CONVERSATION, world.last), &prekey, &[device.root.unwrap()], &mut world.random);
    let mut admissions = admitted(world, &[("alice", 1), ("bob", 1)]);
    admissions.users.entry(user("carol")).or_default();
    let prepared = world.prepare("alice/phone", &[], &[]).signed_after(
        Some(&iris_e2ee::Admissions::default()),
        KeyEventKind::REKEYED,
        &device.key,
        &admissions,
    );
    let re_key = world.accept("alice/phone", prepared.unwrap());
    json!({
        "keys_requested": hex(&request.sign(slot(KeyEventKind::KEYS_REQUESTED, &bob), &world.devices["bob"].key)),
        "keys_shared": hex(&shared.sign(slot(KeyEventKind::KEYS_SHARED, &alice), &device.key)),
        "rekeyed": hex(&re_key),
        "stored_root_key": hex(&world.devices["alice/phone"].root.as_ref().unwrap().to_stored()),
    })
}

/// Returns Alice's user key, an invitation for Carol, and a re-key with boxes for both. Carol's has the root key before.
fn boxes(world: &mut World, backup: &KeyBackup) -> Value {
    let device = world.devices["alice/phone"].clone();
    let secret = InvitationSecret::generate(&mut world.random);
    let invitation = secret.invitation(false);
    let pair = backup.user_key_pairs().next().unwrap();
    let addressees = [
        Addressee { key: pair.public(), earlier: &[] },
        Addressee { key: &invitation.user_key(user("carol")), earlier: &[device.root.unwrap()] },
    ];
    let prepared = world.prepare("alice/phone", &[], &[]);
    let prepared = prepared.with_boxes(&addressees, &Default::default(), &mut world.random).unwrap();
    let content = world.accept("alice/phone", prepared);
    json!({
        "user_key": hex(&backup.publish(&world.lists[&user("alice")], &device.key).unwrap()),
        "invitation_secret": *secret.reveal(),
        "invitation": hex(&invitation.encode()),
        "invitation_id": hex(&invitation.id()),
        "mls_content": hex(&content),
        "stored_root_key": hex(&world.devices["alice/phone"].root.as_ref().unwrap().to_stored()),
    })
}

fn answers() -> Value {
    let mut world = World::new(&["alice/phone", "alice/laptop", "bob"]);
    let recovery = RecoveryKey::generate(&mut world.random);
    let backup =
        KeyBackup::generate(user("alice"), &mut world.random).with_new_secret(&mut world.random).unwrap();
    fill_list(&mut world, &recovery, &backup);
    let prepared = world.create("alice/phone", &["bob"]);
    let (prekeys, key_event) = (world.devices["bob"].prekeys.clone(), world.publish("alice/phone", prepared));
    let messages = messages(&mut world);
    let (alice, bob, random) = (&world.lists[&user("alice")], &world.lists[&user("bob")], &mut world.random);
    let entries =
        |list: &iris_e2ee::DeviceList| list.entries().iter().map(|entry| hex(entry)).collect::<Vec<_>>();
    let laptop = &world.devices["alice/laptop"].key;
    let code = ApprovalCode::of(laptop, alice.identity());
    let proofs = code.proofs(alice.identity(), &laptop.credential());
    let mut answers = json!({
        "device_lists": { "alice": entries(alice), "bob": entries(bob) },
        "safety_number": SafetyNumber::of(alice, bob).to_string(),
        "approval_code": code.to_string(),
        "approval_request": hex(&proofs.request),
        "approval_answer": hex(&proofs.answer),
        "recovery_key": *recovery.reveal(),
        "backup_copy": hex(&backup.copy_for_recovery_key(alice, &recovery.x_wing_key(), random).unwrap()),
        "backup_record": hex(&backup.encrypt(alice, world.devices["alice/phone"].root.as_ref().unwrap(), random).unwrap()),
        "conversation": hex(&CONVERSATION.0),
        "key_event": hex(&key_event),
        "signed_prekey": hex(prekeys.signed_prekey()),
        "stored_prekey_secrets": hex(&prekeys.to_stored()),
        "stored_mls_group": hex(&world.devices["bob"].group().to_stored()),
        "stored_key_epoch": hex(&world.devices["bob"].parts[&0]),
        "messages": messages,
    });
    answers["signed"] = signed_key_events(&mut world);
    answers["boxes"] = boxes(&mut world, &backup);
    answers
}

/// This test also fails if `mls-rs` gets the feature `std`, because KeyPackages then depend on the clock.
#[test]
fn same_seed_gives_the_known_bytes() {
    let answers = answers();
    if std::env::var_os("UPDATE_VECTORS").is_some() {
        std::fs::write(FILE, format!("{answers:#}\n")).unwrap();
    }
    let known: Value = serde_json::from_str(&std::fs::read_to_string(FILE).unwrap()).unwrap();
    for (name, answer) in answers.as_object().unwrap() {
        assert_eq!(*answer, known[name], "{name}");
    }
}
