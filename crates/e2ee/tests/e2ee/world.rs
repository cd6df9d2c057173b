//! Devices in one conversation, with an honest server between them. Every state passes through its stored form.
//!
//! The unit tests, the fuzz targets and the differential test include this file, too. Each uses a part of it.

#![allow(dead_code, clippy::unwrap_used)]

use std::collections::BTreeMap;

use iris_e2ee::{
    Content, ContentKind, DecryptError, DeviceKey, DeviceList, DeviceLists, Incoming, Joined, KeyEpoch,
    KeyEventError, KeyEventHash, KeyEventIndex, ListChange, Member, MlsGroup, NewEpoch, Outgoing, Pending,
    Place, Prekey, PrekeySecrets, Prepared, Random, RootKey, SecretBytes, Signer, Transcript,
};
use iris_types::{ConversationId, DeviceId, KeyEventNumber, MessageId, Timestamp, UserId};

pub(crate) const NOW: Timestamp = Timestamp(1_800_000_000_000);
pub(crate) const CONVERSATION: ConversationId = ConversationId([7; 16]);

#[derive(Clone)]
pub(crate) struct Device {
    pub(crate) key: DeviceKey,
    pub(crate) prekeys: PrekeySecrets,
    pub(crate) group: Option<MlsGroup>,
    /// The stored parts of the key epoch.
    pub(crate) parts: BTreeMap<u32, SecretBytes>,
    /// The root key of the last key epoch. A real device has it only in the key backup.
    pub(crate) root: Option<RootKey>,
}

/// A message as the server has it.
#[derive(Clone)]
pub(crate) struct Sent {
    pub(crate) id: MessageId,
    pub(crate) author: UserId,
    pub(crate) body: Vec<u8>,
}

pub(crate) struct World {
    pub(crate) random: Random,
    pub(crate) lists: DeviceLists,
    /// Devices by names such as `alice/phone`.
    pub(crate) devices: BTreeMap<String, Device>,
    pub(crate) last: KeyEventNumber,
    pub(crate) messages: u64,
}

pub(crate) fn user(name: &str) -> UserId {
    UserId::new(name.split('/').next().unwrap()).unwrap()
}

pub(crate) fn text(text: &str) -> Content {
    Content::new(ContentKind::TEXT, text.as_bytes()).unwrap()
}

pub(crate) fn index(key_event: &[u8]) -> KeyEventIndex {
    KeyEventIndex::decode(&key_event[..KeyEventIndex::length(key_event).unwrap()], key_event.len()).unwrap()
}

pub(crate) fn commit(key_event: &[u8]) -> &[u8] {
    &key_event[index(key_event).commit().unwrap()]
}

impl Device {
    pub(crate) fn group(&self) -> &MlsGroup {
        self.group.as_ref().unwrap()
    }

    pub(crate) fn keys(&self) -> KeyEpoch {
        KeyEpoch::from_stored(self.parts.values().map(|part| &**part)).unwrap()
    }

    pub(crate) fn place(&self, number: KeyEventNumber) -> Place {
        let applied = self.root.as_ref().map_or(KeyEventNumber::ZERO, RootKey::key_event);
        Place { conversation: CONVERSATION, number, applied }
    }

    pub(crate) fn begin(&mut self, NewEpoch { group, mut keys, root }: NewEpoch) {
        self.group = Some(MlsGroup::from_stored(&group.to_stored()).unwrap());
        self.parts = keys.take_changed_parts().into_iter().collect();
        self.root = Some(root);
    }

    pub(crate) fn join(
        &self,
        place: Place,
        key_event: &[u8],
        lists: &DeviceLists,
    ) -> Result<Joined, KeyEventError> {
        let index = index(key_event);
        let pieces = (&key_event[index.welcome(&self.key.member().key).unwrap()], &key_event[index.tree()]);
        MlsGroup::join(place, pieces, (&self.key, &self.prekeys), lists)
    }

    /// Follows a key event of another device.
    pub(crate) fn follow(
        &mut self,
        number: KeyEventNumber,
        key_event: &[u8],
        lists: &DeviceLists,
    ) -> Result<(), KeyEventError> {
        let index = index(key_event);
        let epoch = if index.welcome(&self.key.member().key).is_some() {
            let joined = self.join(self.place(number), key_event, lists)?;
            self.prekeys = PrekeySecrets::from_stored(&joined.prekeys.to_stored()).unwrap();
            Some(joined.epoch)
        } else if let (Some(group), Some(commit)) = (&self.group, index.commit()) {
            group.process(number, &key_event[commit], lists)?.epoch
        } else {
            None
        };
        match epoch {
            Some(epoch) => self.begin(epoch),
            None => self.group = None,
        }
        Ok(())
    }

    pub(crate) fn read(&mut self, sent: &Sent, lists: &DeviceLists) -> Result<String, DecryptError> {
        let mut keys = self.keys();
        let decrypted = keys.decrypt(sent.incoming(lists));
        self.parts.extend(keys.take_changed_parts());
        Ok(String::from_utf8(decrypted?.content.bytes().to_vec()).unwrap())
    }
}

impl Sent {
    pub(crate) fn incoming<'a>(&'a self, lists: &'a DeviceLists) -> Incoming<'a> {
        Incoming { id: self.id, author: &lists[&self.author], body: &self.body }
    }
}

impl World {
    /// Returns a world in which the devices have signed in.
    pub(crate) fn new(names: &[&str]) -> Self {
        let (random, last) = (Random::from_seed(&[0; 32]), KeyEventNumber::ZERO);
        let mut world = Self { random, lists: BTreeMap::new(), devices: BTreeMap::new(), last, messages: 0 };
        names.iter().for_each(|name| world.sign_in(name));
        world
    }

    /// Returns a world in which the first device has created an MLS group with all others.
    pub(crate) fn with_group(names: &[&str]) -> Self {
        let mut world = Self::new(names);
        let prepared = world.create(names[0], &names[1..]);
        world.publish(names[0], prepared);
        world
    }

    pub(crate) fn new_key(&mut self, name: &str) -> DeviceKey {
        let device = DeviceId::new(name.split_once('/').map_or("phone", |(_, device)| device)).unwrap();
        DeviceKey::from_stored(&DeviceKey::generate(user(name), device, &mut self.random).to_stored())
            .unwrap()
    }

    /// Makes a device. Another device of its user approves it, or it begins the user's device list.
    pub(crate) fn sign_in(&mut self, name: &str) {
        let key = self.new_key(name);
        let is_listed =
            |device: &Device| self.lists.get(&user(name)).is_some_and(|list| list.has(device.key.member()));
        match self.devices.iter().find(|(_, device)| is_listed(device)) {
            Some((approver, _)) => self.change_list(&approver.clone(), ListChange::Add(key.credential())),
            None => drop(self.lists.insert(user(name), DeviceList::create(&key, NOW))),
        }
        let prekeys = PrekeySecrets::generate(&key, NOW, &mut self.random).unwrap();
        self.devices.insert(
            name.to_owned(),
            Device { key, prekeys, group: None, parts: BTreeMap::new(), root: None },
        );
    }

    pub(crate) fn change_list(&mut self, by: &str, change: ListChange) {
        let list = self.lists.get_mut(&user(by)).unwrap();
        let entry = list.next_entry(change, Signer::Device(&self.devices[by].key), NOW).unwrap();
        list.append(&entry).unwrap();
        *list = DeviceList::from_stored(&list.to_stored()).unwrap();
    }

    pub(crate) fn device(&mut self, name: &str) -> &mut Device {
        self.devices.get_mut(name).unwrap()
    }

    pub(crate) fn member(&self, name: &str) -> Member {
        self.devices[name].key.member().clone()
    }

    /// Returns a new one-time prekey of a device, unchecked.
    pub(crate) fn one_time(&mut self, name: &str) -> Vec<u8> {
        let device = self.devices.get_mut(name).unwrap();
        device.prekeys.refill(&device.key, 99, &mut self.random).unwrap().remove(0)
    }

    pub(crate) fn prekey(&self, name: &str, one_time: Option<&[u8]>) -> Prekey {
        let signed = self.devices[name].prekeys.signed_prekey();
        Prekey::verify(&self.lists[&user(name)], &self.member(name).device, signed, one_time, NOW).unwrap()
    }

    pub(crate) fn claim(&mut self, names: &[&str]) -> Vec<Prekey> {
        let claim = |name: &&str| {
            let one_time = self.one_time(name);
            self.prekey(name, Some(&one_time))
        };
        names.iter().map(claim).collect()
    }

    pub(crate) fn create(&mut self, by: &str, add: &[&str]) -> Prepared {
        let add = self.claim(add);
        MlsGroup::create(CONVERSATION, self.last, &self.devices[by].key, &add, &mut self.random).unwrap()
    }

    pub(crate) fn prepare(&mut self, by: &str, add: &[&str], remove: &[&str]) -> Prepared {
        let (add, remove) =
            (self.claim(add), remove.iter().map(|name| self.member(name)).collect::<Vec<_>>());
        self.devices[by].group().re_key(self.last, &add, &remove, &mut self.random).unwrap()
    }

    pub(crate) fn re_key(&mut self, by: &str, add: &[&str], remove: &[&str]) -> Vec<u8> {
        let prepared = self.prepare(by, add, remove);
        self.publish(by, prepared)
    }

    pub(crate) fn next(&self) -> KeyEventNumber {
        self.last.next().unwrap()
    }

    /// Appends a key event to the key log, and lets its author apply it.
    pub(crate) fn accept(&mut self, by: &str, Prepared { key_event, pending }: Prepared) -> Vec<u8> {
        self.last = self.next();
        let (pending, place) =
            (Pending::from_stored(&pending.to_stored()).unwrap(), self.devices[by].place(self.last));
        self.device(by).begin(pending.confirm(place, KeyEventHash::of(&key_event)).unwrap());
        key_event
    }

    /// Gives the last key event to all devices but its author.
    pub(crate) fn deliver(&mut self, by: &str, key_event: &[u8]) {
        for (name, device) in self.devices.iter_mut().filter(|(name, _)| *name != by) {
            assert_eq!(device.follow(self.last, key_event, &self.lists), Ok(()), "{name}");
        }
    }

    pub(crate) fn publish(&mut self, by: &str, prepared: Prepared) -> Vec<u8> {
        let key_event = self.accept(by, prepared);
        self.deliver(by, &key_event);
        key_event
    }

    pub(crate) fn outgoing<'a>(&mut self, content: &'a Content) -> Outgoing<'a> {
        self.messages += 1;
        let id = MessageId::from_parts(NOW.plus_millis(self.messages), [0; 10]);
        Outgoing {
            id,
            last_key_event: self.last,
            seen: Transcript::new(CONVERSATION, self.last).mark(),
            content,
        }
    }

    pub(crate) fn send(&mut self, by: &str, words: &str) -> Sent {
        let content = text(words);
        let (message, device) = (self.outgoing(&content), self.devices.get_mut(by).unwrap());
        let mut keys = device.keys();
        let body = keys.encrypt(&device.key, &self.lists[&user(by)], message).unwrap();
        device.parts.extend(keys.take_changed_parts());
        Sent { id: message.id, author: user(by), body }
    }

    pub(crate) fn read(&mut self, by: &str, sent: &Sent) -> Result<String, DecryptError> {
        self.devices.get_mut(by).unwrap().read(sent, &self.lists)
    }

    /// Checks that exactly these devices are members, and that each reads what the others write.
    pub(crate) fn assert_members(&mut self, names: &[&str]) {
        let mut wanted: Vec<Member> = names.iter().map(|name| self.member(name)).collect();
        wanted.sort();
        for author in names {
            let mut members: Vec<Member> = self.devices[*author].group().members().cloned().collect();
            members.sort();
            assert_eq!(members, wanted, "{author}");
            let sent = self.send(author, author);
            for reader in names.iter().filter(|reader| *reader != author) {
                assert_eq!(self.read(reader, &sent).as_deref(), Ok(*author), "{reader}");
            }
        }
    }
}
