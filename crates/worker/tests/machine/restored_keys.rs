//! Keys of users on a restored server.

use iris_types::Timestamp;
use iris_types::keys::{AppendDeviceList, KeyRequest};
use iris_worker::{AdminCommand, Cell, ClusterId, Generation, Revocation, WorkerLimits};

use crate::user_keys::{append, ask, bytes, claim, put, read_list, read_shared, share, with_anna};
use crate::world::*;

#[test]
fn prekeys_of_a_restored_server_are_used_up() {
    let mut world = with_anna(1, WorkerLimits::default());
    let engine = world.engine.engine();
    Cell::read_or_create(&engine, world.count(), ClusterId([1; 8]), Timestamp(world.now)).unwrap();
    Cell::take_next_generation(&engine, Generation(0)).unwrap();
    world.restart();
    assert_eq!(ask(&mut world, "bob", claim("anna")), "signed");
    assert_eq!(ask(&mut world, "anna", put(10..12)), "2 left");
    world.restart();
    assert_eq!(ask(&mut world, "bob", claim("anna")), "10");
}

#[test]
fn restore_brings_back_the_writes_to_device_lists_also_of_a_later_identity() {
    let mut original = with_anna(1, WorkerLimits::default());
    let reset = AppendDeviceList { after: 3, begins_identity: true, entry: bytes("reset") };
    for request in [
        append(1, "second"),
        share("recovery/copy", "old"),
        append(2, "third"),
        share("recovery/copy", "newer"),
        share("user/key", "key"),
        share("other", "lost"),
        KeyRequest::AppendDeviceList(reset).into(),
        append(4, "of the reset"),
        share("user/key", "of the reset"),
    ] {
        assert_eq!(ask(&mut original, "anna", request), "done");
    }
    let all = Revocation::decode_all(Revocation::encode_all(&original.revoked)).unwrap();
    assert_eq!((all.len(), &all), (9, &original.revoked));

    let repeat = |world: &mut World, records: &[Revocation]| {
        for record in records {
            world.revoke(AdminCommand::Repeat(record.clone()));
        }
        world.settle();
        world.restart_without_cache();
        world.attach("anna");
        [read_list("anna"), read_shared()].map(|request| ask(world, "anna", request))
    };
    let mut restored = with_anna(1, WorkerLimits::default());
    assert_eq!(repeat(&mut restored, &all[2..]), ["first", "value"], "a write needs the entries before it");
    assert_eq!(repeat(&mut restored, &all[..6]), ["first second third", "value newer key"]);
    assert_eq!(ask(&mut restored, "anna", append(3, "fourth")), "done");
    assert_eq!(ask(&mut restored, "anna", share("user/key", "next")), "done");
    assert_eq!(repeat(&mut restored, &all), ["first second third fourth", "value newer next"]);

    let mut restored = with_anna(1, WorkerLimits::default());
    assert_eq!(repeat(&mut restored, &all), ["reset of the reset", "value newer of the reset"]);
}
