//! The reader's side of boxes: finds the root key of a message in a box for this user.
//!
//! The search reads the key log backwards to the key event that began the message's key epoch, and opens the box there. If
//! there is none, it reads forwards for a first box with earlier root keys. Nothing of it is stored. A junk box raises no
//! alarm, because the index of a key event is not signed.

use std::collections::VecDeque;
use std::ops::Range;

use bytes::Bytes;
use iris_e2ee::{BOX_BYTES, BoxContent, EpochHeader, KeyEventIndex, RootKey};
use iris_types::KeyEventNumber;
use iris_types::keys::{KeyAnswer, KeyEvent, KeyLogFrom, KeyRequest, ReadKeyEvent, ReadKeyLog};
use iris_types::limits::{ASKED_ROOT_KEYS_MAX, KNOWN_ROOT_KEYS_MAX};
use iris_types::request::Answer;

use super::follow::{begins_epoch, slot};
use super::halt::{Halt, Step};
use super::state::box_search::{BoxSearch, Epoch, Scan};
use super::state::{Conversation, Work};
use super::tag::{Asked, BoxRead, Tag};
use crate::requests;

/// Number of key events in a page of the search. Most messages name the key event that began their key epoch.
const PAGE_EVENTS: u16 = 4;

impl Conversation {
    /// Looks for the root key of messages that name the key event `named`. Returns `true` if it has added one to the shared
    /// root keys, and to the key backup.
    pub(super) fn open_box(&mut self, w: &mut Work<'_>, named: KeyEventNumber) -> Step<bool> {
        if w.users.own_key_pairs().is_empty() {
            return Ok(false);
        }
        let Some(root) = self.find_root(w, named)? else { return Ok(false) };
        // Anybody can make a key event with a box. A device that has applied another one with this number knows better.
        let is_contradicted =
            self.known_roots.contradicts(&root, named) && !self.known_roots.is_in_key_log(&root);
        if is_contradicted || self.shared_roots.contains_key(&root.key_event()) {
            return Ok(false);
        }
        if self.shared_roots.len() >= ASKED_ROOT_KEYS_MAX {
            self.shared_roots.pop_first();
        }
        w.users.back_up(&root, &mut w.cx);
        self.shared_roots.insert(root.key_event(), root);
        Ok(true)
    }

    /// Forgets the results of the search, because the device has new secrets or the server another key log.
    pub(super) fn forget_box_search(&mut self, w: &mut Work<'_>) {
        self.box_search = BoxSearch::default();
        self.shared_roots.clear();
        let id = self.id;
        w.cx.requests.cancel_if(|tag| {
            matches!(tag, requests::Tag::Conversations(Tag::Conversation(of, Asked::Box(_))) if *of == id)
        });
    }

    /// Takes the answer to a read of the search. A refusal counts as an empty answer, so that nobody waits for ever.
    pub(super) fn box_read(&mut self, read: BoxRead, answer: Option<Answer>) {
        let (events, bytes) = match answer {
            Some(Answer::Keys(KeyAnswer::KeyLog(page))) => (page.events, Bytes::new()),
            Some(Answer::Keys(KeyAnswer::KeyEventBytes(bytes))) => (Vec::new(), bytes),
            _ => Default::default(),
        };
        let last = self.last();
        let search = &mut self.box_search;
        match read {
            BoxRead::Range { number, from, length } => {
                drop(search.ranges.insert((number, from, length), bytes))
            }
            BoxRead::UpTo { named, up_to } => {
                let first =
                    events.first().map(|event| event.number).filter(|first| first.0 > 1 && *first <= up_to);
                let epoch = match events
                    .into_iter()
                    .rfind(|event| event.number <= up_to && begins_epoch(event))
                {
                    Some(event) => Epoch::Unopened(event),
                    None => first.map_or(Epoch::Missing, |first| Epoch::Before(KeyEventNumber(first.0 - 1))),
                };
                search.epochs.insert(named, epoch);
            }
            BoxRead::After(after) => {
                if let Some(scan) = search.scan.as_mut().filter(|scan| scan.after == after) {
                    scan.events = events.into_iter().filter(|event| event.number > after).collect();
                    if scan.events.is_empty() {
                        scan.after = last;
                    }
                }
            }
        }
    }

    /// Returns the root key of messages that name the key event `named`, if a box for this user has it.
    pub(super) fn find_root(&mut self, w: &mut Work<'_>, named: KeyEventNumber) -> Step<Option<RootKey>> {
        let epochs = &mut self.box_search.epochs;
        if epochs.len() >= ASKED_ROOT_KEYS_MAX && !epochs.contains_key(&named) {
            epochs.retain(|_, epoch| matches!(epoch, Epoch::Before(_) | Epoch::Unopened(_)));
        }
        match epochs.entry(named).or_insert(Epoch::Before(named)) {
            Epoch::Missing => Ok(None),
            Epoch::Before(up_to) => {
                let up_to = *up_to;
                Err(self.read_page(w, BoxRead::UpTo { named, up_to }, KeyLogFrom::UpTo(up_to)))
            }
            Epoch::Unopened(event) => {
                let event = event.clone();
                let epoch = match EpochHeader::decode(slot(self.id, &event), &event.head) {
                    Ok(header) => {
                        let root = self.open(w, &event, &header, BOX_BYTES)?.map(|content| content.root);
                        let root = root.filter(|root| header.is_proven_by(root));
                        Epoch::Opened { number: event.number, header, root }
                    }
                    Err(_) => Epoch::Before(KeyEventNumber(event.number.0.saturating_sub(1))),
                };
                self.box_search.epochs.insert(named, epoch);
                self.find_root(w, named)
            }
            Epoch::Opened { root: Some(root), .. } => Ok(Some(root.clone())),
            Epoch::Opened { number, header, root: None } => {
                let number = *number;
                let header = header.clone();
                self.scan_for(w, number)?;
                Ok(self.box_search.earlier.get(&number).filter(|root| header.is_proven_by(root)).cloned())
            }
        }
    }

    /// Opens the first boxes after the key event `number`, until one has its root key or the key log ends.
    fn scan_for(&mut self, w: &mut Work<'_>, number: KeyEventNumber) -> Step {
        let mut scan = match self.box_search.scan.take() {
            Some(scan) if scan.from <= number => scan,
            before => {
                let ahead = before.map(|scan| (scan.from, scan.after));
                Scan { from: number, after: number, events: VecDeque::new(), ahead }
            }
        };
        let result = self.advance_scan(w, &mut scan, number);
        self.box_search.scan = Some(scan);
        result
    }

    fn advance_scan(&mut self, w: &mut Work<'_>, scan: &mut Scan, wanted: KeyEventNumber) -> Step {
        while !self.box_search.earlier.contains_key(&wanted) && scan.after < self.last() {
            if let Some((_, after)) = scan.ahead.take_if(|(from, _)| *from <= scan.after) {
                scan.after = scan.after.max(after);
                scan.events.clear();
                continue;
            }
            let Some(event) = scan.events.front() else {
                return Err(self.read_page(w, BoxRead::After(scan.after), KeyLogFrom::After(scan.after)));
            };
            if begins_epoch(event)
                && let Ok(header) = EpochHeader::decode(slot(self.id, event), &event.head)
                && let Some(content) = self.open(w, event, &header, BOX_BYTES + 1)?
            {
                let earlier = &mut self.box_search.earlier;
                let room = KNOWN_ROOT_KEYS_MAX.saturating_sub(earlier.len());
                earlier.extend(content.earlier.into_iter().take(room).map(|root| (root.key_event(), root)));
            }
            scan.after = scan.after.max(event.number);
            scan.events.pop_front();
        }
        Ok(())
    }

    fn read_page(&self, w: &mut Work<'_>, read: BoxRead, from: KeyLogFrom) -> Halt {
        let page = ReadKeyLog { target: self.target.clone(), from, limit: PAGE_EVENTS };
        self.request(w, Asked::Box(read), KeyRequest::ReadKeyLog(page))
    }

    /// Opens this user's box in a key event, if it has at least `bytes_min` bytes.
    fn open(
        &mut self,
        w: &mut Work<'_>,
        event: &KeyEvent,
        header: &EpochHeader,
        bytes_min: usize,
    ) -> Step<Option<BoxContent>> {
        let content = self.read_box(w, event, header.admissions_range().end, bytes_min)?;
        self.box_search.ranges.retain(|(number, ..), _| *number != event.number);
        Ok(content)
    }

    /// Reads the index of the MLS content, which begins at `start`, and then the box.
    fn read_box(
        &self,
        w: &mut Work<'_>,
        event: &KeyEvent,
        start: usize,
        bytes_min: usize,
    ) -> Step<Option<BoxContent>> {
        let head = self.box_bytes(w, event, start..start + KeyEventIndex::HEAD_BYTES)?;
        let Ok(length) = KeyEventIndex::length(&head) else { return Ok(None) };
        let bytes = self.box_bytes(w, event, start..start + length)?;
        let Ok(index) = KeyEventIndex::decode(&bytes, (event.length as usize).saturating_sub(start)) else {
            return Ok(None);
        };
        let own = w.users.own_key_pairs().iter().find_map(|pair| {
            let place = index.user_box(pair.public().tag()).filter(|place| place.len() >= bytes_min)?;
            Some((pair.clone(), place))
        });
        let Some((pair, place)) = own else { return Ok(None) };
        let bytes = self.box_bytes(w, event, start + place.start..start + place.end)?;
        Ok(pair.open(self.id, event.number, &bytes))
    }

    /// Returns a range of a key event. An index and a box each fit one answer.
    fn box_bytes(&self, w: &mut Work<'_>, event: &KeyEvent, range: Range<usize>) -> Step<Bytes> {
        if range.end <= event.head.len() {
            return Ok(event.head.slice(range));
        }
        let number = event.number;
        let from = range.start as u32;
        let length = range.len() as u16;
        self.box_search.ranges.get(&(number, from, length)).cloned().ok_or_else(|| {
            let read = ReadKeyEvent { target: self.target.clone(), number, from, length };
            self.request(
                w,
                Asked::Box(BoxRead::Range { number, from, length }),
                KeyRequest::ReadKeyEvent(read),
            )
        })
    }
}
