//! Root keys on their way into the key backup, and back out of it.
//!
//! A root key is stored until the server has its record. The record is made only when it is sent, and after the device
//! list was read on this connection, so that no secret is used that a lost device is known to have.
//!
//! The server keeps the first record of a key epoch. If that one is junk, or its secret was lost with a device, the root key
//! goes to a spare place: the same key event with 1 to 7 in its three highest bits. If all are taken, it stays on this device.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use iris_client_base::StoredKeys;
use iris_e2ee::{CollectTree, RootKey};
use iris_types::keys::{KeyAnswer, KeyBackupRecord, KeyRequest, ReadKeyBackup};
use iris_types::limits::{
    KEY_BACKUP_CACHED_PAGES_MAX, KEY_BACKUP_PAGE_MAX, KEY_BACKUP_PAGE_RECORDS, KEY_PAUSE_MS,
    WAITING_ROOT_KEYS_MAX,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::Answer;
use iris_types::{ConversationId, KeyEventNumber, Monotonic, Refusal};

use super::list_facts::{Exposure, ListFacts};
use super::moment::Moment;
use super::tag::Tag;
use super::{Change, Users};
use crate::context::Context;

const PREFIX: &str = "u/root key/";

/// Distance between the numbers under which the key backup can have the record of one key epoch.
const SPARE_STEP: u64 = 1 << 61;

type Place = (ConversationId, KeyEventNumber);

/// Result of a search for a root key.
#[derive(Debug)]
pub(crate) enum Lookup {
    Found(RootKey),
    Missing,
    /// The key backup is being read. [`Change::RootKeys`] follows.
    Pending,
}

/// The newest records of a conversation up to a key event. They stay encrypted in memory.
#[derive(Debug)]
struct Page {
    conversation: ConversationId,
    up_to: KeyEventNumber,
    began: Moment,
    records: Vec<KeyBackupRecord>,
}

impl Page {
    /// Returns the newest record at or before `up_to`, or `Some(None)` if there is none. `None` if the page does not tell.
    fn find(&self, (conversation, up_to): Place) -> Option<Option<&KeyBackupRecord>> {
        let record = self
            .records
            .iter()
            .filter(|record| record.key_event <= up_to)
            .max_by_key(|record| record.key_event);
        let is_last = self.records.len() < usize::from(KEY_BACKUP_PAGE_RECORDS) || up_to == self.up_to;
        (conversation == self.conversation && up_to <= self.up_to && (record.is_some() || is_last))
            .then_some(record)
    }
}

#[derive(Debug, Default)]
pub(super) struct RootKeys {
    /// Root keys whose records the server has not confirmed.
    waiting: BTreeMap<Place, RootKey>,
    /// Those of them that are in the request on its way.
    sent: Vec<Place>,
    /// The spare number for each of them whose place has an undecryptable record. `None` if none is left.
    spares: BTreeMap<Place, Option<KeyEventNumber>>,
    /// Conversations whose root keys stay waiting, because the server may have lost their key events.
    held: BTreeSet<ConversationId>,
    /// End of the pause after a refusal.
    paused_until: Option<Monotonic>,
    /// The newest page first.
    pages: VecDeque<Page>,
    /// Beginning of each read on its way.
    reads: BTreeMap<Place, Moment>,
}

impl RootKeys {
    pub(super) fn restore(stored: &mut StoredKeys) -> Self {
        let keys =
            stored.take_all(PREFIX).into_iter().filter_map(|(_, bytes)| RootKey::from_stored(&bytes).ok());
        Self { waiting: keys.map(|root| (place(&root), root)).collect_tree(), ..Self::default() }
    }

    pub(super) const fn deadline(&self) -> Option<Monotonic> {
        self.paused_until
    }

    /// Returns the number under which the record of a waiting root key is sent next.
    fn number(&self, place: Place) -> Option<KeyEventNumber> {
        self.spares.get(&place).copied().unwrap_or(Some(place.1))
    }
}

impl Users {
    /// Adds a root key to the key backup, unless that is turned off.
    pub(crate) fn back_up(&mut self, root: &RootKey, cx: &mut Context<'_>) {
        if self.config.key_backup && self.root_keys.waiting.len() < WAITING_ROOT_KEYS_MAX {
            cx.put(name(place(root)), root.to_stored());
            self.root_keys.waiting.insert(place(root), root.clone());
            self.is_touched = true;
        } else if is_planted(Bug::RootKeyKept) {
            cx.put(name(place(root)), root.to_stored());
        }
    }

    /// Looks for the newest root key of a conversation at or before `up_to`, as a read that began after `since` shows it.
    pub(crate) fn root_key(
        &mut self,
        conversation: ConversationId,
        up_to: KeyEventNumber,
        since: Moment,
        cx: &mut Context<'_>,
    ) -> Lookup {
        let wanted = (conversation, up_to);
        let waiting = self.root_keys.waiting.range((conversation, KeyEventNumber(0))..=wanted).next_back();
        if let Some((_, root)) = waiting.filter(|(place, _)| **place == wanted) {
            return Lookup::Found(root.clone());
        }
        let waiting = waiting.map(|(_, root)| root.clone());
        let first = (conversation, up_to.min(KeyEventNumber(SPARE_STEP - 1)));
        let Some(mut record) = self.newest_record(first, since, cx) else { return Lookup::Pending };
        if record
            .as_ref()
            .is_none_or(|record| waiting.as_ref().map(RootKey::key_event) >= Some(record.key_event))
        {
            return waiting.map_or(Lookup::Missing, Lookup::Found);
        }
        while let Some(found) = record.take() {
            if let Some(root) = self.decrypt_record(conversation, &found) {
                return Lookup::Found(root);
            }
            if let Some(spare) = next_spare(found.key_event) {
                let Some(next) = self.newest_record((conversation, spare), since, cx) else {
                    return Lookup::Pending;
                };
                record = next.filter(|next| next.key_event == spare);
            }
        }
        Lookup::Missing
    }

    /// Returns the newest record at or before a place, or `Some(None)` if there is none. `None` while it is being read.
    fn newest_record(
        &mut self,
        place: Place,
        since: Moment,
        cx: &mut Context<'_>,
    ) -> Option<Option<KeyBackupRecord>> {
        let mut pages = self.root_keys.pages.iter().filter(|page| page.began > since);
        if let Some(record) = pages.find_map(|page| page.find(place)) {
            return Some(record.cloned());
        }
        let (conversation, up_to) = place;
        let read = ReadKeyBackup { conversation, up_to, limit: KEY_BACKUP_PAGE_RECORDS };
        if cx.requests.ask(Tag::ReadRootKeys(conversation, up_to), KeyRequest::ReadKeyBackup(read)) {
            self.root_keys.reads.insert(place, self.moment.next());
        }
        None
    }

    fn decrypt_record(&self, conversation: ConversationId, record: &KeyBackupRecord) -> Option<RootKey> {
        let epoch = KeyEventNumber(record.key_event.0 % SPARE_STEP);
        let mut backups = self.keys.backup.get().into_iter().chain(self.keys.other_backup.get());
        backups.find_map(|backup| backup.decrypt(conversation, epoch, &record.bytes).ok())
    }

    pub(super) fn root_keys_read(
        &mut self,
        conversation: ConversationId,
        up_to: KeyEventNumber,
        answer: Result<Answer, Refusal>,
    ) {
        if let Some(began) = self.root_keys.reads.remove(&(conversation, up_to)) {
            // A refusal counts as an empty page, so that nobody waits for ever.
            let records = if let Ok(Answer::Keys(KeyAnswer::KeyBackup(records))) = answer {
                records
            } else {
                Vec::new()
            };
            self.root_keys.pages.push_front(Page { conversation, up_to, began, records });
            self.root_keys.pages.truncate(KEY_BACKUP_CACHED_PAGES_MAX);
        }
        self.changes.push_back(Change::RootKeys(conversation));
    }

    pub(super) fn upload_root_keys(&mut self, cx: &mut Context<'_>) {
        self.root_keys.paused_until.take_if(|until| *until <= cx.now);
        let is_busy = self.root_keys.paused_until.is_some() || cx.requests.has(Tag::PutRootKeys);
        let is_losing = self.keys.state.removals.values().any(|is_lost| *is_lost);
        if self.root_keys.waiting.is_empty() || is_busy || is_losing || !self.check.has_read {
            return;
        }
        let both = self.own().zip(self.current_backup());
        let Some((own, backup)) = both.filter(|(own, _)| ListFacts::of(own.list).exposure < Exposure::Likely)
        else {
            return; // The keys wait for the current secrets.
        };
        let record = |(root, key_event): (&RootKey, KeyEventNumber)| {
            let bytes = backup.encrypt(own.list, root, cx.random).ok()?.into();
            Some((place(root), KeyBackupRecord { conversation: root.conversation(), key_event, bytes }))
        };
        let keys = &self.root_keys;
        let roots = keys.waiting.iter().filter(|((conversation, _), _)| !keys.held.contains(conversation));
        let roots = roots.filter_map(|(place, root)| Some((root, keys.number(*place)?)));
        let (sent, records): (_, Vec<_>) = roots.take(KEY_BACKUP_PAGE_MAX).map_while(record).unzip();
        if !records.is_empty() {
            self.root_keys.sent = sent;
            cx.requests.ask(Tag::PutRootKeys, KeyRequest::PutKeyBackup(records));
        }
    }

    pub(super) fn root_keys_put(&mut self, answer: Result<Answer, Refusal>, cx: &mut Context<'_>) {
        let sent = std::mem::take(&mut self.root_keys.sent);
        let Ok(Answer::Keys(KeyAnswer::KeyBackup(earlier))) = answer else {
            self.root_keys.paused_until = Some(cx.now.plus_millis(KEY_PAUSE_MS));
            return;
        };
        for place in sent.iter().copied() {
            let number = self.root_keys.number(place);
            let earlier =
                earlier.iter().find(|it| it.conversation == place.0 && Some(it.key_event) == number);
            if let Some(record) = earlier.filter(|record| self.decrypt_record(place.0, record).is_none()) {
                self.root_keys.spares.insert(place, next_spare(record.key_event));
            } else {
                self.root_keys.waiting.remove(&place);
                self.root_keys.spares.remove(&place);
                cx.delete(name(place));
            }
        }
        let keys = &mut self.root_keys;
        // Earlier reads may lack these keys, which a lookup no longer finds among the waiting ones.
        let changed: BTreeSet<ConversationId> =
            sent.iter().map(|(conversation, _)| *conversation).collect_tree();
        keys.pages.retain(|page| !changed.contains(&page.conversation));
        keys.reads.retain(|(conversation, _), _| !changed.contains(conversation));
    }

    /// Stops the upload of a conversation's root keys until [`Self::release_root_keys`]. Returns `false` if none is waiting.
    pub(crate) fn hold_root_keys(&mut self, conversation: ConversationId) -> bool {
        let places = (conversation, KeyEventNumber::ZERO)..=(conversation, KeyEventNumber(u64::MAX));
        let has_any = self.root_keys.waiting.range(places).next().is_some();
        self.root_keys.held.extend(has_any.then_some(conversation));
        has_any
    }

    pub(crate) fn release_root_keys(&mut self, conversation: ConversationId) {
        self.is_touched |= self.root_keys.held.remove(&conversation);
    }

    /// Drops the waiting root keys of a conversation whose key events the server has lost. Their numbers can belong to other key
    /// events now, and the first record of a number stays for good. Boxes have those that are still needed.
    pub(crate) fn forget_root_keys_of(&mut self, conversation: ConversationId, cx: &mut Context<'_>) {
        let keys = &mut self.root_keys;
        for (place, _) in keys.waiting.extract_if(.., |(of, _), _| *of == conversation) {
            keys.spares.remove(&place);
            cx.delete(name(place));
        }
        if keys.sent.iter().any(|(of, _)| *of == conversation) {
            cx.requests.cancel(Tag::PutRootKeys);
            (keys.sent, self.is_touched) = (Vec::new(), true);
        }
    }

    /// Drops what a restored server has said about its records, and stops all uploads. The numbers of the waiting root keys
    /// can belong to other key events now, which each conversation finds out from its key log.
    pub(super) fn hold_all_root_keys(&mut self, cx: &mut Context<'_>) {
        cx.requests.cancel(Tag::PutRootKeys);
        let waiting = std::mem::take(&mut self.root_keys).waiting;
        self.root_keys.held = waiting.keys().map(|(conversation, _)| *conversation).collect_tree();
        self.root_keys.waiting = waiting;
    }

    /// Drops all root keys and records.
    pub(super) fn forget_root_keys(&mut self, cx: &mut Context<'_>) {
        cx.requests.cancel(Tag::PutRootKeys);
        std::mem::take(&mut self.root_keys).waiting.into_keys().for_each(|place| cx.delete(name(place)));
    }
}

fn next_spare(number: KeyEventNumber) -> Option<KeyEventNumber> {
    number.0.checked_add(SPARE_STEP).map(KeyEventNumber)
}

const fn place(root: &RootKey) -> Place {
    (root.conversation(), root.key_event())
}

fn name((conversation, key_event): Place) -> String {
    format!("{PREFIX}{conversation}/{}", key_event.0)
}

#[cfg(test)]
mod tests;
