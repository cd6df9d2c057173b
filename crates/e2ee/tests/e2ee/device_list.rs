use iris_e2ee::{AppendError, ApprovalCode, Credential, DeviceList, ListChange, RecoveryKey, Signer};
use iris_types::DeviceId;
use iris_types::limits::{DEVICE_LIST_DEVICES_MAX, DEVICE_LIST_ENTRIES_MAX, DEVICE_LIST_RECOVERY_ENTRIES};

use crate::damaged;
use crate::world::{NOW, World, user};

fn lost(device: &str) -> ListChange {
    ListChange::Remove { device: DeviceId::new(device).unwrap(), is_lost: true }
}

fn extend(list: &mut DeviceList, change: ListChange, by: Signer<'_>) -> Result<(), AppendError> {
    list.append(&list.next_entry(change, by, NOW)?).map(drop)
}

fn names(list: &DeviceList) -> Vec<&str> {
    list.devices().map(|member| member.device.as_str()).collect()
}

#[test]
fn contact_gets_the_same_list_from_the_entries_and_refuses_any_changed_bit() {
    let mut world = World::new(&["alice/phone", "alice/laptop", "alice/tablet"]);
    let (renewed, recovery) = (world.new_key("alice/tablet"), RecoveryKey::generate(&mut world.random));
    for change in [lost("phone"), ListChange::Renew(renewed.credential()), recovery.list_change()] {
        world.change_list("alice/laptop", change);
    }
    let own = &world.lists[&user("alice")];
    let (first, rest) = own.entries().split_first().unwrap();
    assert!(damaged(first).all(|entry| DeviceList::first(&user("alice"), &entry).is_err()));
    assert_eq!(DeviceList::first(&user("bob"), first).unwrap_err(), AppendError::OtherUser);
    let mut list = DeviceList::first(&user("alice"), first).unwrap();
    assert_eq!(list.append(&rest[1]), Err(AppendError::Gap { after: 1 }));
    for entry in rest {
        assert!(damaged(entry).all(|entry| list.append(&entry).is_err()));
        assert!(list.append(entry).unwrap().is_some());
        assert_eq!(list.append(entry), Ok(None));
    }
    assert_eq!((names(&list), list.identity()), (vec!["laptop", "tablet"], own.identity()));
    assert!(
        list.has(renewed.member()) && !list.has(&world.member("alice/tablet")) && list.has_recovery_key()
    );
}

#[test]
fn a_removed_device_signs_nothing() {
    let mut world = World::new(&["alice/phone", "alice/laptop"]);
    let (thief, other) = (world.devices["alice/phone"].key.clone(), world.new_key("alice/other"));
    let mut old = world.lists[&user("alice")].clone();
    world.change_list("alice/laptop", lost("phone"));
    let mut list = world.lists[&user("alice")].clone();
    let add = || ListChange::Add(other.credential());
    assert_eq!(extend(&mut list, add(), Signer::Device(&thief)), Err(AppendError::NotSigned));
    // The thief continues the list from before the removal, and the server offers that.
    extend(&mut old, add(), Signer::Device(&thief)).unwrap();
    extend(&mut old, lost("laptop"), Signer::Device(&thief)).unwrap();
    assert_eq!([2, 3].map(|at| list.append(&old.entries()[at])), [const { Err(AppendError::Fork) }; 2]);
    // A new device with the same name does not revive the old key.
    let (laptop, again) = (world.devices["alice/laptop"].key.clone(), world.new_key("alice/phone"));
    extend(&mut list, ListChange::Add(again.credential()), Signer::Device(&laptop)).unwrap();
    assert_eq!(extend(&mut list, add(), Signer::Device(&thief)), Err(AppendError::NotSigned));
    assert_eq!(names(&list), ["laptop", "phone"]);
}

#[test]
fn changes_that_break_a_rule_are_refused() {
    let mut world = World::new(&["alice/phone", "alice/laptop"]);
    world.change_list("alice/phone", lost("laptop"));
    let [same_name, unknown, foreign] =
        ["alice/phone", "alice/other", "bob/other"].map(|name| world.new_key(name));
    let (list, by) =
        (&mut world.lists[&user("alice")].clone(), Signer::Device(&world.devices["alice/phone"].key));
    for change in [
        ListChange::Create(unknown.credential()),
        ListChange::Add(same_name.credential()),
        ListChange::Add(world.devices["alice/laptop"].key.credential()),
        ListChange::Renew(world.devices["alice/phone"].key.credential()),
        ListChange::Renew(unknown.credential()),
        lost("laptop"),
    ] {
        assert!(matches!(extend(list, change.clone(), by), Err(AppendError::NotAllowed(_))), "{change:?}");
    }
    assert_eq!(extend(list, ListChange::Add(foreign.credential()), by), Err(AppendError::NotSigned));
    assert_eq!(
        extend(list, ListChange::Add(unknown.credential()), Signer::Device(&unknown)),
        Err(AppendError::NotSigned)
    );
    assert_eq!(list.append(&DeviceList::create(&unknown, NOW).entries()[0]), Err(AppendError::OtherIdentity));
    assert_eq!(list.newest(), 3);
}

#[test]
fn recovery_key_takes_the_list_back_from_a_thief_who_has_filled_it() {
    let mut world = World::new(&["alice/phone", "alice/laptop"]);
    let [recovery, false_key] = [(); 2].map(|()| RecoveryKey::generate(&mut world.random));
    world.change_list("alice/laptop", recovery.list_change());
    let new = world.new_key("alice/new");
    let (list, thief) =
        (&mut world.lists[&user("alice")].clone(), Signer::Device(&world.devices["alice/phone"].key));
    extend(list, lost("laptop"), thief).unwrap();
    assert!(matches!(extend(list, false_key.list_change(), thief), Err(AppendError::NotAllowed(_))));
    assert_eq!(extend(list, lost("phone"), Signer::RecoveryKey(&false_key)), Err(AppendError::NotSigned));
    let full = std::iter::repeat_with(|| extend(list, ListChange::KeyBackup { id: [0; 32] }, thief))
        .find_map(Result::err);
    assert_eq!(full, Some(AppendError::Full));
    assert_eq!(list.entries().len(), DEVICE_LIST_ENTRIES_MAX - DEVICE_LIST_RECOVERY_ENTRIES);
    for change in [lost("phone"), ListChange::Add(new.credential()), false_key.list_change()] {
        extend(list, change, Signer::RecoveryKey(&recovery)).unwrap();
    }
    assert_eq!(names(list), ["new"]);
    assert_eq!(extend(list, lost("new"), Signer::RecoveryKey(&recovery)), Err(AppendError::NotSigned));
}

#[test]
fn number_of_devices_is_bounded() {
    let mut world = World::new(&["alice"]);
    let (mut list, first) = (world.lists[&user("alice")].clone(), world.devices["alice"].key.clone());
    let add = |number| ListChange::Add(world.new_key(&format!("alice/{number}")).credential());
    let refused = (0..).map(add).find_map(|change| extend(&mut list, change, Signer::Device(&first)).err());
    assert_eq!(
        (refused, list.devices().count()),
        (Some(AppendError::TooManyDevices), DEVICE_LIST_DEVICES_MAX)
    );
}

#[test]
fn approval_code_shows_a_swapped_credential_or_device_list() {
    let mut world = World::new(&["alice"]);
    let [new, swapped] = [(); 2].map(|()| world.new_key("alice/laptop"));
    let (identity, bytes) = (world.lists[&user("alice")].identity(), new.credential().encode());
    let code = ApprovalCode::of(&new, identity);
    let (shown, proofs) = (code.to_string(), code.proofs(identity, &new.credential()));
    let typed = ApprovalCode::parse(&shown.to_lowercase().replace('-', " ")).unwrap();
    assert_eq!(typed.proofs(identity, &Credential::decode(&user("alice"), &bytes).unwrap()), proofs);
    assert!([&shown[..13], &format!("{shown}0"), ""].iter().all(|text| ApprovalCode::parse(text).is_none()));
    assert!(proofs.request != proofs.answer && !format!("{code:?}").contains(&shown));
    for other in [
        typed.proofs(identity, &swapped.credential()),
        typed.proofs(DeviceList::create(&swapped, NOW).identity(), &new.credential()),
        ApprovalCode::of(&swapped, identity).proofs(identity, &new.credential()),
    ] {
        assert!(other.request != proofs.request && other.answer != proofs.answer);
    }
    assert!(Credential::decode(&user("bob"), &bytes).is_err());
}
