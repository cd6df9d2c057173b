//! Gives the real server requests in the names of users, so that all devices see the same invention.

use bytes::Bytes;
use iris_client_core::MemoryDatabase;
use iris_e2ee::{
    Admission, Admissions, Content, ContentKind, DeviceKey, DeviceList, KeyEventHash, ListMark, MlsGroup,
    NewEpoch, Outgoing, Place, Prekey, Random, Transcript,
};
use iris_link::ToCore;
use iris_types::keys::{AppendDeviceList, KeyEventKind, KeyRequest, PutKeyEvent};
use iris_types::request::{ConnectionId, Request, RequestId, SendMessage};
use iris_types::{
    Body, BodyKind, ChangeGroup, ConversationId, Durability, GroupChange, KeyEventNumber, MessageId, Target,
    UserId,
};

use crate::device::user_name;
use crate::encryption::attacker::Attack;
use crate::encryption::holdings::Kind;
use crate::encryption::traffic::SentKeyEvent;
use crate::encryption::wire::shortened;
use crate::world::{Event, World};

impl World {
    pub(in crate::encryption) fn attack_now_and_then(&mut self) {
        if !self.encryption.attacker.is_active || !self.server.accepts() {
            return;
        }
        let user = self.any_honest_user();
        if self.attacks(Attack::DeceiveNewcomers, 10) {
            let person = self.random.usize(..self.encryption.people.len() - 1);
            let device = self.install(person, None, MemoryDatabase::default(), self.now);
            self.schedule(self.now, Event::Act { device });
        }
        if self.attacks(Attack::InventMember, 8) {
            self.invent_member(&user);
        }
        if self.attacks(Attack::InventIdentity, 12) {
            self.invent_identity(&user);
        }
        if self.attacks(Attack::InventKeyEvent, 4) {
            if self.random.bool() {
                self.invent_member(&user);
            }
            self.invent_key_event(&user);
        }
    }

    /// Returns a conversation of the user that has an MLS group, and to which the attacker has no right.
    fn encrypted_target(&mut self, user: &UserId) -> Option<Target> {
        let scenario = &self.encryption;
        let mut targets = scenario.messages.targets_of(user, true);
        targets.retain(|target| {
            let conversation = target.conversation(user);
            !scenario.is_open_to_attacker(conversation)
                && scenario.wire.key_log(conversation).any(SentKeyEvent::begins_epoch)
        });
        self.random.choice(targets)
    }

    fn invent_member(&mut self, user: &UserId) -> Option<()> {
        let Target::Group(group) = self.encrypted_target(user)? else { return None };
        let accomplice = self.encryption.accomplice();
        for (user, change) in
            [(user, GroupChange::Invite(accomplice.clone())), (&accomplice, GroupChange::Accept)]
        {
            let id = self.new_id();
            self.invent(user, Request::ChangeGroup(ChangeGroup { id, group, change }));
        }
        Some(())
    }

    fn invent_identity(&mut self, user: &UserId) -> Option<()> {
        let after = self.encryption.wire.device_lists.get(user)?.last();
        let begins_identity = self.random.bool() && self.encryption.attacker.reset.insert(user.clone());
        let entry = if begins_identity {
            self.forged_identity(user).1.entries()[0].clone()
        } else {
            self.forged_entry(user)?
        };
        let append = AppendDeviceList { after, begins_identity, entry: entry.into() };
        self.invent(user, Request::Keys(KeyRequest::AppendDeviceList(append)));
        self.invent_key_event(user)
    }

    /// Creates an MLS group with the members' real devices, as the accomplice or with a forged key, and writes into it.
    fn invent_key_event(&mut self, user: &UserId) -> Option<()> {
        let target = self.encrypted_target(user)?;
        let (conversation, accomplice) = (target.conversation(user), self.encryption.accomplice());
        let (key, list) =
            if self.encryption.messages.is_member(conversation, &accomplice) && self.random.u8(..4) > 0 {
                self.accomplice_keys()?
            } else {
                self.forged_identity(user)
            };
        let author = key.member().user.clone();
        let (_, after) = *self.encryption.wire.key_logs.keys().rfind(|(of, _)| *of == conversation)?;
        let (put, mut epoch) = self.forged_creation(&target, (conversation, after), (&key, &list))?;
        self.invent(&author, Request::Keys(KeyRequest::PutKeyEvent(put)));
        let (id, content) = (self.new_id(), &Content::new(ContentKind::TEXT, b"forged").ok()?);
        let last_key_event = epoch.root.key_event();
        let seen = Transcript::new(conversation, last_key_event).mark();
        let bytes = epoch.keys.encrypt(&key, &list, Outgoing { id, last_key_event, seen, content }).ok()?;
        let body = Body::new(BodyKind::ENCRYPTED, bytes.into()).ok()?;
        let send = SendMessage { id, to: target, previous: None, body, durability: Durability::Quorum };
        self.invent(&author, Request::SendMessage(send));
        Some(())
    }

    pub(super) fn accomplice_keys(&self) -> Option<(DeviceKey, DeviceList)> {
        let holdings = self.encryption.holdings_of(self.encryption.people.len() - 1);
        let key = holdings.parsed(Kind::DeviceKey, DeviceKey::from_stored).pop()?;
        Some((key, self.real_list(&self.encryption.accomplice())?))
    }

    pub(super) fn forged_creation(
        &mut self,
        target: &Target,
        (conversation, after): (ConversationId, KeyEventNumber),
        (key, list): (&DeviceKey, &DeviceList),
    ) -> Option<(PutKeyEvent, NewEpoch)> {
        let number = KeyEventNumber(after.0 + 1);
        let admission = |list| Admission { list: Some(ListMark::of(list)), since: Some(number) };
        let (mut admissions, mut prekeys) = (Admissions::default(), Vec::new());
        let mut members: Vec<UserId> = (0..self.encryption.people.len()).map(user_name).collect();
        members.retain(|user| user != list.user() && self.encryption.messages.is_member(conversation, user));
        let lists: Vec<DeviceList> = members.iter().filter_map(|user| self.real_list(user)).collect();
        for list in &lists {
            admissions.users.insert(list.user().clone(), admission(list));
            prekeys.extend(list.devices().filter_map(|member| {
                let signed =
                    self.encryption.wire.signed_prekeys.get(&(member.user.clone(), member.device.clone()))?;
                Prekey::verify(list, &member.device, signed, None, self.wall(0)).ok()
            }));
        }
        admissions.users.insert(list.user().clone(), admission(list));
        let (kind, mut random) = (KeyEventKind::CREATED, Random::from_seed(&self.random_bytes()));
        let prepared = MlsGroup::create(conversation, after, key, &prekeys, &mut random).ok()?;
        let earlier = self.encryption.wire.key_log(conversation).filter(|event| event.number <= after);
        let before = earlier.filter_map(SentKeyEvent::admissions).next_back();
        let prepared = prepared.signed_after(before.as_ref(), kind, key, &admissions).ok()?;
        let (hash, rest) = (KeyEventHash::of(&prepared.key_event), Bytes::from(prepared.key_event));
        let epoch = prepared
            .pending
            .confirm(Place { conversation, number, applied: KeyEventNumber(0) }, hash)
            .ok()?;
        self.encryption.attacker.holdings.add(&epoch.root.to_stored());
        self.encryption.attacker.holdings.add(&epoch.group.to_stored());
        let put = PutKeyEvent {
            target: target.clone(),
            after,
            kind,
            hash: hash.0,
            parts: 0,
            rest,
            notify: members,
        };
        Some((put, epoch))
    }

    fn real_list(&self, user: &UserId) -> Option<DeviceList> {
        self.encryption.wire.device_lists.get(user)?.states(user).0.pop()
    }

    fn new_id(&mut self) -> MessageId {
        MessageId::from_parts(self.wall(self.server.skew_ms), self.random_bytes())
    }

    /// Passes a request to the workers. Its answer goes to a connection that does not exist.
    fn invent(&mut self, user: &UserId, request: Request) {
        self.recorder.note(|| shortened(format!("THE SERVER INVENTS for {user}: {request:?}")));
        let session = ConnectionId { edge: 0, event_loop: 0, slot: u32::MAX, generation: self.server.life };
        let (id, device) = (RequestId(self.random.u32(1..)), super::ghost());
        self.submit(ToCore::Request { session, user: user.clone(), device, id, request, is_bulk: false });
    }
}
