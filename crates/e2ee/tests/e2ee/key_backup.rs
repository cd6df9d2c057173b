use iris_e2ee::{KeyBackup, KeyBackupError, ListChange, RecoveryKey};
use iris_types::limits::KEY_BACKUP_SECRETS_MAX;
use iris_types::{ConversationId, DeviceId};

use crate::damaged;
use crate::world::{CONVERSATION, World, user};

fn with_backup(names: &[&str]) -> (World, KeyBackup) {
    let mut world = World::with_group(names);
    let backup = KeyBackup::generate(user(names[0]), &mut world.random);
    world.change_list(names[0], backup.list_change());
    (world, KeyBackup::from_stored(&backup.to_stored()).unwrap())
}

fn record(world: &mut World, backup: &KeyBackup, name: &str) -> Result<Vec<u8>, KeyBackupError> {
    backup.encrypt(&world.lists[&user(name)], world.devices[name].root.as_ref().unwrap(), &mut world.random)
}

#[test]
fn new_device_reads_the_history_after_an_approval_or_with_the_recovery_key() {
    let (mut world, backup) = with_backup(&["alice/phone", "bob"]);
    let (sent, record) = (world.send("bob", "long ago"), record(&mut world, &backup, "alice/phone").unwrap());
    let recovery = RecoveryKey::generate(&mut world.random);
    world.change_list("alice/phone", recovery.list_change());
    world.sign_in("alice/laptop");
    let (list, prekey) = (&world.lists[&user("alice")], world.prekey("alice/laptop", None));
    let for_device = backup.copy_for_device(list, &prekey, &mut world.random).unwrap();
    let for_recovery = backup.copy_for_recovery_key(list, &recovery.x_wing_key(), &mut world.random).unwrap();
    let typed =
        RecoveryKey::parse(&recovery.reveal().to_lowercase().replace('0', "o").replace('1', "l")).unwrap();
    for copy in [
        KeyBackup::from_device_copy(list, &world.devices["alice/laptop"].prekeys, &for_device),
        KeyBackup::from_recovery_copy(list, &typed, &for_recovery),
    ] {
        let root = copy.unwrap().decrypt(CONVERSATION, world.last, &record).unwrap();
        assert_eq!(root.decrypt(sent.incoming(&world.lists)).unwrap().content.bytes(), b"long ago");
    }
    let wrong = KeyBackup::from_recovery_copy(list, &RecoveryKey::generate(&mut world.random), &for_recovery);
    assert_eq!(wrong.unwrap_err(), KeyBackupError::Undecryptable);
}

#[test]
fn record_is_bound_to_its_place() {
    let (mut world, backup) = with_backup(&["alice"]);
    let record = record(&mut world, &backup, "alice").unwrap();
    assert_eq!(record.len(), 60);
    assert!(backup.decrypt(ConversationId([8; 16]), world.last, &record).is_err());
    assert!(backup.decrypt(CONVERSATION, world.next(), &record).is_err());
    assert!(damaged(&record).all(|record| backup.decrypt(CONVERSATION, world.last, &record).is_err()));
}

#[test]
fn lost_device_decrypts_no_later_record_and_its_secret_is_not_taken_again() {
    let (mut world, stolen) = with_backup(&["alice/phone", "alice/laptop", "alice/tablet"]);
    let (tablet, laptop) = (world.prekey("alice/tablet", None), world.prekey("alice/laptop", None));
    let old_copy = stolen.copy_for_device(&world.lists[&user("alice")], &tablet, &mut world.random).unwrap();
    let (earlier, backup) = (
        record(&mut world, &stolen, "alice/phone").unwrap(),
        stolen.with_new_secret(&mut world.random).unwrap(),
    );
    world.change_list(
        "alice/phone",
        ListChange::Remove { device: DeviceId::new("laptop").unwrap(), is_lost: true },
    );
    world.change_list("alice/phone", backup.list_change());

    assert_eq!(record(&mut world, &stolen, "alice/tablet"), Err(KeyBackupError::NotCurrent));
    let later = record(&mut world, &backup, "alice/phone").unwrap();
    let decrypts = |backup: &KeyBackup| {
        [&earlier, &later].map(|record| backup.decrypt(CONVERSATION, world.last, record).is_ok())
    };
    assert_eq!((decrypts(&stolen), decrypts(&backup)), ([true, false], [true, true]));
    let list = &world.lists[&user("alice")];
    let replayed = KeyBackup::from_device_copy(list, &world.devices["alice/tablet"].prekeys, &old_copy);
    assert!(!replayed.unwrap().is_current(list));
    assert_eq!(backup.copy_for_device(list, &laptop, &mut world.random), Err(KeyBackupError::WrongRecipient));
}

#[test]
fn no_record_is_made_between_the_loss_of_a_device_and_the_new_secret() {
    let (mut world, stolen) = with_backup(&["alice/phone", "alice/laptop", "alice/tablet"]);
    let remove = |name, is_lost| ListChange::Remove { device: DeviceId::new(name).unwrap(), is_lost };
    world.change_list("alice/phone", remove("tablet", false));
    assert!(record(&mut world, &stolen, "alice/phone").is_ok());
    // Naming the same secrets again does not help.
    for change in [remove("laptop", true), stolen.list_change()] {
        world.change_list("alice/phone", change);
        assert_eq!(record(&mut world, &stolen, "alice/phone"), Err(KeyBackupError::NewSecretNeeded));
    }
    // A device that replaces the lost one still gets the secrets, and adds the new one.
    world.sign_in("alice/new");
    let (list, prekey) = (&world.lists[&user("alice")], world.prekey("alice/new", None));
    let copy = stolen.copy_for_device(list, &prekey, &mut world.random).unwrap();
    let copy = KeyBackup::from_device_copy(list, &world.devices["alice/new"].prekeys, &copy).unwrap();
    let backup = copy.with_new_secret(&mut world.random).unwrap();
    world.change_list("alice/new", backup.list_change());
    assert!(record(&mut world, &backup, "alice/phone").is_ok());
}

#[test]
fn secrets_go_to_no_key_that_the_server_has_chosen() {
    let (mut world, backup) = with_backup(&["alice", "mallory"]);
    let [recovery, swapped] = [(); 2].map(|()| RecoveryKey::generate(&mut world.random));
    world.change_list("alice", recovery.list_change());
    let (list, foreign) = (&world.lists[&user("alice")], world.prekey("mallory", None));
    assert_eq!(
        backup.copy_for_device(list, &foreign, &mut world.random),
        Err(KeyBackupError::WrongRecipient)
    );
    let copy = backup.copy_for_recovery_key(list, &swapped.x_wing_key(), &mut world.random);
    assert_eq!(copy, Err(KeyBackupError::WrongRecipient));
}

#[test]
fn number_of_secrets_is_bounded() {
    let (mut world, first) = with_backup(&["alice"]);
    let all = std::iter::successors(Some(first), |backup| backup.with_new_secret(&mut world.random).ok());
    assert_eq!(
        all.filter(|backup| KeyBackup::from_stored(&backup.to_stored()).is_ok()).count(),
        KEY_BACKUP_SECRETS_MAX
    );
}

#[test]
fn text_that_cannot_be_a_recovery_key_is_refused() {
    let zeros = "0".repeat(51);
    assert!(RecoveryKey::parse(&format!("{zeros}G")).is_ok());
    // The last character has only one bit of the key.
    for end in ["", "00", "1", "U", "é"] {
        assert!(RecoveryKey::parse(&format!("{zeros}{end}")).is_err(), "{end}");
    }
}
