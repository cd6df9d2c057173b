//! Changes the frames that the real server sends to devices.

use bytes::Bytes;
use iris_protocol::ServerFrame;
use iris_protocol::batch::BatchItem;
use iris_protocol::entry::Entry;
use iris_types::keys::{
    ClaimPrekeys, ClaimedPrekey, DeviceListPage, KeyAnswer, KeyEventKind, KeyLogPage, KeyNotice, KeyRequest,
    ReadDeviceList,
};
use iris_types::request::{Answer, Request};
use iris_types::{
    Body, BodyKind, ConversationId, HistoryEntry, InboxEntry, InboxItem, KeyEventNumber, Role, RosterItem,
    RosterPage, Seq, UserId,
};

use super::ghost;
use crate::encryption::attacker::Attack;
use crate::world::World;

impl World {
    /// Returns `true` if the hostile server has changed a frame. `request` is the one that the frame answers.
    pub(in crate::encryption) fn tamper(
        &mut self,
        index: usize,
        request: Option<&Request>,
        frame: &mut ServerFrame,
    ) -> bool {
        if !self.encryption.choices.is_hostile() {
            return false;
        }
        let before = frame.clone();
        request.into_iter().for_each(|request| self.answer_from_fork(index, request, frame));
        match (request, &mut *frame) {
            (Some(request), ServerFrame::Answer(_, answer)) => self.change_answer(request, answer),
            (_, ServerFrame::Entry(Entry::Whole(entry))) => self.change_entry(index, entry),
            (_, ServerFrame::Batch(items)) => {
                for item in items {
                    if let BatchItem::Entry(Entry::Whole(entry)) = item {
                        self.change_entry(index, entry);
                    }
                }
            }
            (_, ServerFrame::HistoryEntry(item)) => self.change_row(&mut item.entry),
            (_, ServerFrame::HistoryBatch(batch)) => {
                batch.entries.iter_mut().for_each(|entry| self.change_row(entry))
            }
            _ => {}
        }
        *frame != before
    }

    fn change_answer(&mut self, request: &Request, answer: &mut Answer) {
        match (request, answer) {
            (Request::Keys(KeyRequest::ClaimPrekeys(claim)), Answer::Keys(KeyAnswer::Prekeys(items))) => {
                self.change_prekeys(claim, items);
            }
            (Request::Keys(KeyRequest::ReadDeviceList(read)), Answer::Keys(KeyAnswer::DeviceList(page))) => {
                if self.encryption.attacker.forged.contains_key(&(read.user.clone(), ghost())) {
                    page.active.push(ghost());
                }
                if self.attacks(Attack::ChangeDeviceLists, 2) {
                    self.change_device_list(read, page);
                }
            }
            (_, Answer::Keys(KeyAnswer::KeyLog(page))) if self.attacks(Attack::ChangeKeyLogs, 3) => {
                self.change_key_log(page);
            }
            (_, Answer::Roster(page)) if self.attacks(Attack::ChangeRosters, 1) => {
                add_member(page, self.encryption.accomplice());
            }
            _ => {}
        }
    }

    fn change_prekeys(&mut self, claim: &ClaimPrekeys, items: &mut Vec<ClaimedPrekey>) {
        // A device that has accepted a forged device list must get the prekeys that belong to it.
        let is_forged = self.encryption.attacker.forged.keys().any(|(user, _)| *user == claim.user);
        if !(is_forged && self.random.bool() || self.attacks(Attack::SwapPrekeys, 2)) {
            return;
        }
        let real = std::mem::take(items);
        for device in &claim.devices {
            let (key, mut prekeys) = self.forged_device(&claim.user, device);
            let signed = Bytes::copy_from_slice(prekeys.signed_prekey());
            let mut item = ClaimedPrekey { device: device.clone(), signed, one_time: None };
            if let Some(other) = self.random.choice(&real).filter(|_| self.random.u8(..3) == 0) {
                let mut random = iris_e2ee::Random::from_seed(&self.random_bytes());
                let one_time = prekeys.refill(&key, 99, &mut random).ok().and_then(|mut made| made.pop());
                self.encryption.attacker.holdings.add(&prekeys.to_stored());
                (item.signed, item.one_time) = (other.signed.clone(), one_time.map(Bytes::from));
            }
            items.push(item);
        }
    }

    fn change_device_list(&mut self, read: &ReadDeviceList, page: &mut DeviceListPage) {
        let (_, list) = self.forged_identity(&read.user);
        let first = Bytes::from(list.entries()[0].clone());
        let forged = self.forged_entry(&read.user).map(Bytes::from);
        match self.random.u8(..6) {
            0 => (page.identity, page.last, page.after, page.entries, page.active) = Default::default(),
            1 => {
                page.last = page.last.saturating_sub(1);
                page.after = page.after.min(page.last);
                page.entries.pop();
            }
            2 => {
                page.last += u32::from(forged.is_some());
                page.entries.extend(forged);
            }
            3 => page.entries.last_mut().zip(forged).into_iter().for_each(|(entry, forged)| *entry = forged),
            4 => {
                (page.identity, page.last) = (page.last + 1, page.last + 1);
                page.entries.push(first);
                self.encryption.attacker.reset.insert(read.user.clone());
            }
            _ => {
                page.after = read.after.unwrap_or(0).min(1);
                (page.identity, page.last) = (1, 1);
                page.entries = if page.after == 0 { vec![first] } else { Vec::new() };
                self.encryption.attacker.reset.insert(read.user.clone());
            }
        }
    }

    fn change_key_log(&mut self, page: &mut KeyLogPage) {
        let count = page.events.len();
        let (one, other) = (self.random.usize(..count.max(1)), self.random.usize(..count.max(1)));
        let first = page.events.first().map_or(0, |event| event.number.0);
        match self.random.u8(..7) {
            0 => (page.last, page.created, page.events) = Default::default(),
            1 => page.created = KeyEventNumber(self.random.u64(..=page.last.0)),
            _ if count == 0 => page.last.0 += 1,
            2 => {
                page.events.remove(one);
                page.last.0 -= 1;
            }
            3 => page.events.swap(one, other),
            4 => page.events[one].kind = KeyEventKind(self.random.u8(..6)),
            5 => {
                let sent: Vec<_> = self.encryption.wire.key_events.iter().collect();
                if let Some((hash, sent)) = self.random.choice(sent) {
                    let event = &mut page.events[one];
                    (event.kind, event.author, event.hash) = (sent.kind, sent.author.clone(), *hash);
                    event.length = u32::try_from(sent.bytes.len()).unwrap_or(u32::MAX);
                    event.head = sent
                        .bytes
                        .slice(..sent.bytes.len().min(iris_types::limits::KEY_EVENT_HEAD_BYTES_MAX));
                }
            }
            _ => page.events[one].head = self.damaged(&page.events[one].head),
        }
        page.events.iter_mut().zip(first..).for_each(|(event, number)| event.number = KeyEventNumber(number));
    }

    fn change_entry(&mut self, index: usize, entry: &mut InboxEntry) {
        let InboxItem::Message(message) = &mut entry.item else { return }; // Other entries have no secrets.
        if self.hides_change(index, message) {
            entry.item = InboxItem::Keys(KeyNotice { key_event: None, at: message.sent_at });
            return;
        }
        if message.body.kind() != BodyKind::ENCRYPTED {
            return;
        }
        let place = (message.conversation, message.seq);
        self.encryption.attacker.delivered.push(message.clone());
        let is_victim = index == self.encryption.attacker.victim;
        if is_victim && (self.encryption.attacker.withheld.contains(&place) || self.is_new(index, place)) {
            self.encryption.attacker.withheld.insert(place);
            entry.item = InboxItem::Keys(KeyNotice { key_event: None, at: message.sent_at });
        } else if self.attacks(Attack::ChangeMessages, 4) {
            let (seq, id, from, sent_at) = (message.seq, message.id, message.from.clone(), message.sent_at);
            let mut row = HistoryEntry { seq, id, from, sent_at, body: message.body.clone() };
            self.forge(&mut row);
            (message.id, message.from, message.body) = (row.id, row.from, row.body);
        }
    }

    /// Returns `true` if the attacker begins to withhold a message. It does so only at the first delivery to the device.
    fn is_new(&mut self, index: usize, place: (ConversationId, Seq)) -> bool {
        self.encryption.attacker.passed.insert((index, place)) && self.attacks(Attack::Withhold, 2)
    }

    fn change_row(&mut self, row: &mut HistoryEntry) {
        if self.attacks(Attack::ChangeMessages, 6) {
            self.forge(row);
        }
    }

    fn forge(&mut self, row: &mut HistoryEntry) {
        let text = Bytes::from_static(b"forged");
        let kinds = [BodyKind::TEXT, BodyKind::DECRYPTED_TEXT, BodyKind::DOUBTFUL_TEXT, BodyKind(7)];
        let body = match self.random.u8(..8) {
            kind @ 0..=3 => Body::new(kinds[usize::from(kind)], text),
            4 => Body::new(BodyKind::ENCRYPTED, self.damaged(row.body.bytes())),
            5 => return row.from = self.any_honest_user(),
            _ => {
                let delivered = &self.encryption.attacker.delivered;
                // Nothing was delivered yet.
                let Some(other) = self.random.choice(delivered.iter().rev().take(12)) else { return };
                (row.id, row.from) = (other.id, other.from.clone());
                Ok(other.body.clone())
            }
        };
        body.into_iter().for_each(|body| row.body = body);
    }

    fn damaged(&mut self, bytes: &[u8]) -> Bytes {
        let mut bytes = bytes.to_vec();
        self.random.choice(&mut bytes).into_iter().for_each(|byte| *byte ^= 1);
        bytes.into()
    }
}

pub(super) fn add_member(page: &mut RosterPage, user: UserId) {
    page.items.retain(|item| item.user != user);
    page.items.push(RosterItem { user, role: Some(Role::Admin), since: Seq(1) });
    page.items.sort_by(|one, other| one.user.cmp(&other.user));
}
