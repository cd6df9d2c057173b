//! Reads earlier key events again: for the admissions of an old key epoch, and for the place at which encryption began.

use iris_e2ee::{Admissions, EpochHeader, RootKey};
use iris_types::keys::{KeyEvent, KeyEventKind, KeyLogFrom, KeyRequest, ReadKeyEvent, ReadKeyLog};
use iris_types::limits::{EARLIER_KEY_EVENTS_PAGE, KEY_EVENT_PART_BYTES};
use iris_types::{KeyEventNumber, Seq};

use super::follow::slot;
use super::halt::Step;
use super::state::{Conversation, Work};
use super::tag::Asked;

impl Conversation {
    /// Returns a key event, or `None` if the server withholds it.
    fn earlier_event(&self, w: &mut Work<'_>, number: KeyEventNumber) -> Step<Option<KeyEvent>> {
        if let Some((_, event)) = self.reading.earlier.events.iter().find(|(known, _)| *known == number) {
            return Ok(event.clone());
        }
        // A replaced core may lack the key event, but only the true owner gives an empty page.
        let from = KeyLogFrom::After(KeyEventNumber(number.0.saturating_sub(1)));
        let read = ReadKeyLog { target: self.target.clone(), from, limit: EARLIER_KEY_EVENTS_PAGE };
        Err(self.request(w, Asked::EarlierPage(number), KeyRequest::ReadKeyLog(read)))
    }

    /// Returns the admissions that a root key proves, or `None` if the server withholds them.
    pub(super) fn proven_admissions(&self, w: &mut Work<'_>, root: &RootKey) -> Step<Option<Admissions>> {
        let number = root.key_event();
        if number == self.record.epoch && self.known_roots.is_in_key_log(root) {
            return Ok(self.admissions.clone());
        }
        let Some(event) = self.earlier_event(w, number)? else { return Ok(None) };
        let header = EpochHeader::decode(slot(self.id, &event), &event.head).ok();
        let Some(header) = header.filter(|header| header.is_proven_by(root)) else { return Ok(None) };
        let range = header.admissions_range();
        if let Some(bytes) = event.head.get(range.clone()) {
            return Ok(header.admissions(bytes).ok());
        }
        let from = event.head.len() as u32;
        let length = KEY_EVENT_PART_BYTES.min(range.end - event.head.len()) as u16;
        let read = ReadKeyEvent { target: self.target.clone(), number, from, length };
        Err(self.request(w, Asked::EarlierBytes(number, from), KeyRequest::ReadKeyEvent(read)))
    }

    /// Returns the `seq` after which the conversation is encrypted, for a device whose first key epoch begins with `event`.
    pub(super) fn first_creation(&mut self, w: &mut Work<'_>, event: &KeyEvent) -> Step<Seq> {
        while let Some(number) = self.reading.earlier.searched.next().filter(|next| *next < event.number) {
            match self.earlier_event(w, number)? {
                Some(earlier) if earlier.kind == KeyEventKind::CREATED => {
                    return Ok(earlier.seq.min(event.seq));
                }
                Some(_) => self.reading.earlier.searched = number,
                None => break,
            }
        }
        Ok(event.seq)
    }
}
