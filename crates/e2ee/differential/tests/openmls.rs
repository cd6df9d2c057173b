//! MLS groups in which half of the devices run OpenMLS, under random changes by both halves. After each change, all members
//! have to derive the same keys. `TEST_SEED` chooses other changes.

mod peer;
#[path = "../../tests/e2ee/world.rs"]
mod world;

use std::collections::{BTreeMap, BTreeSet};

use iris_e2ee::{Member, MlsGroup, Prekey};
use peer::Peer;
use world::{CONVERSATION, NOW, World, user};

/// Devices that stay members, so that there is always one of each kind.
const ANCHORS: [&str; 2] = ["iris0", "open0"];

struct Mixed {
    world: World,
    peers: BTreeMap<String, Peer>,
    members: BTreeSet<String>,
    random: fastrand::Rng,
}

impl Mixed {
    fn new(seed: u64) -> Self {
        let names: Vec<String> =
            (0..6).flat_map(|number| [format!("iris{number}"), format!("open{number}")]).collect();
        let mut world = World::new(&names.iter().map(String::as_str).collect::<Vec<_>>());
        let open = world.devices.extract_if(.., |name, _| name.starts_with("open"));
        let peers = open.map(|(name, device)| (name, Peer::new(&device.key))).collect();
        Self { world, peers, members: BTreeSet::new(), random: fastrand::Rng::with_seed(seed) }
    }

    fn member(&self, name: &str) -> Member {
        self.world.lists[&user(name)].devices().next().unwrap().clone()
    }

    /// Returns the signed prekey of a device, and usually a one-time prekey.
    fn claim(&mut self, name: &str) -> (Member, Vec<u8>, Option<Vec<u8>>) {
        let (signed, one_time) = match self.peers.get(name) {
            Some(peer) => (peer.signed_prekey(), peer.key_package(false)),
            None => (self.world.devices[name].prekeys.signed_prekey().to_vec(), self.world.one_time(name)),
        };
        (self.member(name), signed, Some(one_time).filter(|_| self.random.u8(..4) > 0))
    }

    fn change(&mut self, by: &str, is_creation: bool, add: &[String], remove: &[String]) {
        let claimed: Vec<_> = add.iter().map(|name| self.claim(name)).collect();
        let removed: Vec<Member> = remove.iter().map(|name| self.member(name)).collect();
        let world = &mut self.world;
        let key_event = if let Some(peer) = self.peers.get_mut(by) {
            let key_event = peer.commit(world.last, is_creation, &claimed, &removed);
            world.last = world.next();
            key_event
        } else {
            let verify = |(member, signed, one_time): &(Member, Vec<u8>, Option<Vec<u8>>)| {
                Prekey::verify(&world.lists[&member.user], &member.device, signed, one_time.as_deref(), NOW)
                    .unwrap()
            };
            let (add, device): (Vec<Prekey>, _) = (claimed.iter().map(verify).collect(), &world.devices[by]);
            let prepared = if is_creation {
                MlsGroup::create(CONVERSATION, world.last, &device.key, &add, &mut world.random)
            } else {
                device.group().re_key(world.last, &add, &removed, &mut world.random)
            };
            world.accept(by, prepared.unwrap())
        };
        world.deliver(by, &key_event);
        self.peers.iter_mut().filter(|(name, _)| *name != by).for_each(|(_, peer)| peer.follow(&key_event));
        self.members.retain(|name| !remove.contains(name));
        self.members.extend(add.iter().cloned().chain([by.to_owned()]));
        self.check();
    }

    /// Checks that the members, and no others, decrypt a message.
    fn check(&mut self) {
        let sent = self.world.send(ANCHORS[0], "agreed");
        let mut readers = BTreeSet::from([ANCHORS[0].to_owned()]);
        for (name, device) in self.world.devices.iter_mut().filter(|(_, device)| device.root.is_some()) {
            readers.extend(device.read(&sent, &self.world.lists).is_ok().then(|| name.clone()));
        }
        readers
            .extend(self.peers.iter().filter(|(_, peer)| peer.decrypts(&sent)).map(|(name, _)| name.clone()));
        assert_eq!(readers, self.members, "after key event {}", self.world.last);
    }

    fn some(&mut self, names: Vec<String>) -> Vec<String> {
        let count = self.random.usize(..3);
        self.random.choose_multiple(names, count)
    }

    fn change_at_random(&mut self) {
        let by = self.random.choice(&self.members).unwrap().clone();
        let all = self.world.devices.keys().chain(self.peers.keys());
        let add = self.some(all.filter(|name| !self.members.contains(*name)).cloned().collect());
        let removable = self.members.iter().filter(|name| **name != by && !ANCHORS.contains(&name.as_str()));
        let remove = self.some(removable.cloned().collect());
        self.change(&by, false, &add, &remove);
    }
}

fn run(creator: usize) {
    let seed = std::env::var("TEST_SEED").map_or(1, |seed| seed.parse().unwrap());
    let mut mixed = Mixed::new(2 * seed + creator as u64);
    mixed.change(ANCHORS[creator], true, &[ANCHORS[1 - creator], "iris1", "open1"].map(str::to_owned), &[]);
    (0..60).for_each(|_| mixed.change_at_random());
}

#[test]
fn members_agree_in_a_group_that_iris_has_created() {
    run(0);
}

#[test]
fn members_agree_in_a_group_that_openmls_has_created() {
    run(1);
}
