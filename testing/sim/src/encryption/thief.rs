//! Tries to decrypt messages with somebody's secrets and with all that the server has.
//!
//! The thief uses `iris-e2ee` without a client's checks. It opens Welcomes, follows Commits, and takes root keys from
//! boxes, from the key backup and from other devices' answers. Then it tries every key on every ciphertext.

use std::collections::BTreeMap;

use hkdf::Hkdf;
use iris_e2ee::{
    DecryptError, DeviceKey, DeviceList, Incoming, KeyBackup, KeyEpoch, KeyEventHash, KeyEventIndex,
    KeysShared, KnownDevices, Member, MlsGroup, NewEpoch, Pending, Place, PrekeySecrets, Reader, RootKey,
    UserKeyPair, Writer,
};
use iris_types::keys::KeyEventKind;
use iris_types::{Body, ConversationId, KeyEventNumber, MessageId, UserId};
use sha2::{Digest, Sha256};

use super::boxes::key_pairs;
use super::device_lists::States;
use super::holdings::{Holdings, Kind};
use super::traffic::{SentKeyEvent, Wire};

/// Number of the newest states of an MLS group on which a Commit is tried.
const STATES_TRIED: usize = 4;

/// Accepts every device.
struct Anybody;

impl KnownDevices for Anybody {
    fn has_had(&self, _: &Member) -> bool {
        true
    }
}

pub(super) struct Thief {
    holdings: Holdings,
    device_keys: Vec<DeviceKey>,
    prekeys: Vec<PrekeySecrets>,
    /// The keys with which the thief opens boxes.
    pub(super) user_keys: Vec<UserKeyPair>,
    /// `false` if the thief leaves out all that the signed prekey opens, because no secrecy is claimed for it.
    pub(super) uses_signed_prekeys: bool,
    /// `true` if the thief tries each secret in a stored MLS group as its exporter secret.
    pub(super) searches_exporters: bool,
}

impl Thief {
    pub(super) fn new(holdings: Holdings) -> Self {
        let device_keys = holdings.parsed(Kind::DeviceKey, DeviceKey::from_stored);
        let prekeys = holdings.parsed(Kind::Prekeys, PrekeySecrets::from_stored);
        let user_keys = key_pairs(&holdings.parsed(Kind::KeyBackup, KeyBackup::from_stored));
        Self {
            holdings,
            device_keys,
            prekeys,
            user_keys,
            uses_signed_prekeys: true,
            searches_exporters: false,
        }
    }

    pub(super) fn members(&self) -> Vec<Member> {
        self.device_keys.iter().map(|key| key.member().clone()).collect()
    }

    /// Takes the root keys from all records that a user's devices have sent.
    pub(super) fn open_key_backup(&mut self, wire: &Wire, user: &UserId, lists: &States) {
        let mut backups = self.holdings.parsed(Kind::KeyBackup, KeyBackup::from_stored);
        for (_, copy) in wire.shared_values.iter().filter(|(owner, _)| owner == user) {
            backups.extend(self.open_copy(copy, lists));
        }
        self.user_keys = key_pairs(&backups);
        for (_, conversation, number, record) in wire.records.keys().filter(|(owner, ..)| owner == user) {
            if let Some(root) =
                backups.iter().find_map(|backup| backup.decrypt(*conversation, *number, record).ok())
            {
                self.holdings.add(&root.to_stored());
            }
        }
    }

    fn open_copy(&self, value: &[u8], lists: &States) -> Option<KeyBackup> {
        let (prekeys, copy) = (self.prekeys.last()?, Reader::new(value, "shared value").sized().ok()?);
        for list in lists.0.iter().rev() {
            match KeyBackup::from_device_copy(list, prekeys, copy) {
                Ok(backup) => return Some(backup),
                Err(iris_e2ee::KeyBackupError::NotCurrent) => {}
                Err(_) => return None,
            }
        }
        None
    }

    /// Takes all keys that the key events of a conversation give away. They have to ascend.
    pub(super) fn follow<'a>(&mut self, events: impl Iterator<Item = &'a SentKeyEvent>) {
        for event in events {
            self.open_box(event);
            let has_root =
                self.holdings.within(Kind::RootKey, event.conversation).any(|(at, _)| at == event.number);
            let has_state =
                self.holdings.within(Kind::MlsGroup, event.conversation).any(|(at, _)| at == event.number);
            if event.kind == KeyEventKind::KEYS_SHARED && self.uses_signed_prekeys {
                for root in self.open_shared(event).unwrap_or_default() {
                    self.holdings.add(&root.to_stored());
                }
            } else if event.begins_epoch()
                && !(has_root && has_state)
                && let Some(epoch) = self.enter(event)
            {
                self.holdings.add(&epoch.root.to_stored());
                self.holdings.add(&epoch.group.to_stored());
            }
        }
    }

    fn open_box(&mut self, event: &SentKeyEvent) {
        let own = event.own_box(&self.user_keys);
        if let Some(content) =
            own.and_then(|(bytes, pair)| pair.open(event.conversation, event.number, bytes))
        {
            for root in content.earlier.iter().chain([&content.root]) {
                self.holdings.add(&root.to_stored());
            }
        }
    }

    fn open_shared(&self, event: &SentKeyEvent) -> Option<Vec<RootKey>> {
        let (_, shared) = KeysShared::decode(event.slot(), &event.bytes).ok()?;
        self.device_keys.iter().find(|key| key.member().key == shared.recipient)?;
        self.prekeys.iter().rev().find_map(|prekeys| shared.decrypt(event.conversation, prekeys))
    }

    fn enter(&self, event: &SentKeyEvent) -> Option<NewEpoch> {
        let SentKeyEvent { conversation, number, .. } = *event;
        let place = Place { conversation, number, applied: KeyEventNumber(0) };
        let mut own =
            self.holdings.within(Kind::Pending, conversation).filter(|(after, _)| after.0 + 1 == number.0);
        let hash = KeyEventHash::of(&event.bytes);
        if let Some(epoch) =
            own.find_map(|(_, bytes)| Pending::from_stored(bytes).ok()?.confirm(place, hash).ok())
        {
            return Some(epoch);
        }
        let content = event.bytes.get(event.admissions_range()?.end..)?;
        let index = KeyEventIndex::decode(content, content.len()).ok()?;
        let mut joined = self.device_keys.iter().filter_map(|key| {
            let pieces = (&content[index.welcome(&key.member().key)?], &content[index.tree()]);
            self.prekeys.iter().rev().find_map(|prekeys| {
                let joined = MlsGroup::join(place, pieces, (key, prekeys), &Anybody).ok()?;
                let is_one_time = joined.prekeys.to_stored() != prekeys.to_stored();
                (is_one_time || self.uses_signed_prekeys).then_some(joined.epoch)
            })
        });
        joined.next().or_else(|| {
            let commit = &content[index.commit()?];
            let mut states: Vec<_> = self.holdings.within(Kind::MlsGroup, conversation).collect();
            states.sort_by_key(|(at, _)| *at);
            let mut earlier = states.into_iter().rev().filter(|(at, _)| *at < number).take(STATES_TRIED);
            earlier.find_map(|(_, bytes)| {
                MlsGroup::from_stored(bytes).ok()?.process(number, commit, &Anybody).ok()?.epoch
            })
        })
    }

    /// Returns all keys of a conversation.
    pub(super) fn keys(&self, conversation: ConversationId) -> Keys {
        // The number 0 takes away the check that a message is not older than the key.
        let root = |secret: &[u8]| {
            let stored = Writer::stored(Kind::RootKey.stored(), |writer| {
                writer.bytes(&conversation.0).u64(0).bytes(secret);
            });
            RootKey::from_stored(&stored).ok()
        };
        let stored = self.holdings.within(Kind::RootKey, conversation);
        let mut roots: Vec<RootKey> = stored.filter_map(|(_, bytes)| root(bytes.get(26..58)?)).collect();
        for (_, state) in
            self.holdings.within(Kind::MlsGroup, conversation).filter(|_| self.searches_exporters)
        {
            // MLS writes a secret behind its length.
            let secrets = state.windows(33).filter(|window| window[0] == 32);
            roots.extend(secrets.filter_map(|window| root(&export(&window[1..])?)));
        }
        // The first state of a key epoch yields all later ones.
        let first: BTreeMap<_, _> = self.holdings.within(Kind::SenderKeys, conversation).rev().collect();
        let epochs = first.into_values().filter_map(|bytes| KeyEpoch::from_stored([&bytes[..]]).ok());
        Keys { roots, epochs: epochs.collect() }
    }
}

/// Returns the root key that an exporter secret gives, by section 8.5 of RFC 9420.
fn export(exporter: &[u8]) -> Option<[u8; 32]> {
    let expand = |secret: &[u8], label: &[u8], context: &[u8]| {
        let info =
            [&[0, 32, 8 + label.len() as u8], &b"MLS 1.0 "[..], label, &[context.len() as u8], context];
        let mut key = [0; 32];
        Hkdf::<Sha256>::from_prk(secret).ok()?.expand(&info.concat(), &mut key).ok().map(|()| key)
    };
    expand(&expand(exporter, b"iris messages 1", &[])?, b"exported", &Sha256::digest([]))
}

/// The keys that a thief has of one conversation.
pub(super) struct Keys {
    roots: Vec<RootKey>,
    epochs: Vec<KeyEpoch>,
}

impl Keys {
    /// Returns `true` if one of the keys opens a body. It does not matter if the signature is accepted.
    pub(super) fn decrypt(&mut self, id: MessageId, author: &DeviceList, body: &Body) -> bool {
        let incoming = Incoming { id, author, body: body.bytes() };
        let opens = |error| !matches!(error, Some(DecryptError::WrongKey | DecryptError::KeyDeleted));
        self.roots.iter().any(|root| opens(root.decrypt(incoming).err()))
            || self.epochs.iter_mut().any(|epoch| opens(epoch.decrypt(incoming).err()))
    }
}
