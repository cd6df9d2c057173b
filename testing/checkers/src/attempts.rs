//! Requests by which devices change their user's own state, such as read markers. Their order is not always certain, so
//! this module computes the values that may have resulted.

use std::collections::BTreeMap;

use crate::notifications::RequestKind;
use crate::record::{Conversation, Fact, User};
use crate::recording::Recording;

/// Time in milliseconds after which a request without an answer is certainly over: the server has executed it by then,
/// or never will.
pub(crate) const UNANSWERED_MS_MAX: u64 = 15_000;

/// A request by which a device has changed its user's own state, with the server's answer.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Attempt {
    pub(crate) user: User,
    pub(crate) kind: RequestKind,
    /// Index of the record that contains the request.
    pub(crate) record: usize,
    /// Index of the record with the answer, and the answer's error code. The code is 0 for success. `None` if there was
    /// no answer.
    pub(crate) answer: Option<(usize, u16)>,
}

/// A period of the recording, as a range of records. `end` is `None` if it lasts until the end of the recording.
#[derive(Clone, Copy, Debug)]
struct Period {
    begin: usize,
    end: Option<usize>,
}

/// The read markers that users have set, and the periods in which they certainly had read receipts switched off.
#[derive(Debug, Default)]
pub(crate) struct ReadMarkers {
    marks: BTreeMap<(User, Conversation), Vec<Attempt>>,
    off: BTreeMap<User, Vec<Period>>,
}

impl Attempt {
    pub(crate) fn is_done(&self) -> bool {
        self.answer.is_some_and(|(_, code)| code == 0)
    }
}

/// Returns all requests that change a user's own state, in the order in which they were sent.
pub(crate) fn attempts(recording: &Recording) -> Vec<Attempt> {
    let mut all: Vec<Attempt> = Vec::new();
    let mut open: BTreeMap<u32, usize> = BTreeMap::new();
    for (record, user, line) in recording.of_devices() {
        match line.fact {
            Fact::RequestSent { number, kind } => {
                open.insert(number, all.len());
                all.push(Attempt { user, kind, record, answer: None });
            }
            Fact::Answered { number, code } => {
                let attempts = open.remove(&number).and_then(|place| all.get_mut(place));
                attempts.into_iter().for_each(|attempts| attempts.answer = Some((record, code)));
            }
            _ => {}
        }
    }
    all
}

/// Returns the values that a setting may have after some requests. `attempts` contains these requests in order, each
/// with the value that it sets. `before` is the value before them.
///
/// There are several possible values if the order in which the server executed the requests is uncertain. Without
/// requests the result is empty.
pub(crate) fn values_left<T: Copy + PartialEq>(
    recording: &Recording,
    before: T,
    attempts: impl Iterator<Item = (Attempt, T)>,
) -> Vec<T> {
    let time = |record: usize| recording.records.get(record).map_or(0, |record| record.t);
    let mut possible = Vec::new();
    // Values of requests that the server may still execute, each with the time until which this is possible.
    let mut open: Vec<(u64, T)> = Vec::new();
    for (one, value) in attempts {
        let asked = time(one.record);
        open.retain(|(until, _)| *until > asked);
        if possible.is_empty() {
            possible.push(before);
        }
        if one.is_done() {
            possible.clear();
            possible.extend(open.iter().map(|(_, value)| *value));
        }
        possible.push(value);
        let until = match one.answer {
            Some((answered, 0)) => time(answered),
            _ => asked + UNANSWERED_MS_MAX,
        };
        open.push((until, value));
    }
    possible
}

impl ReadMarkers {
    pub(crate) fn of(recording: &Recording, attempts: &[Attempt]) -> Self {
        let mut all = Self::default();
        let mut switches: BTreeMap<User, Vec<Attempt>> = BTreeMap::new();
        for one in attempts {
            match one.kind {
                RequestKind::MarkRead { conversation, .. } => {
                    all.marks.entry((one.user, conversation)).or_default().push(*one);
                }
                RequestKind::Settings { read_receipts: Some(_), .. } => {
                    switches.entry(one.user).or_default().push(*one);
                }
                _ => {}
            }
        }
        all.off = switches.iter().map(|(user, switches)| (*user, periods_off(recording, switches))).collect();
        all
    }

    /// Returns the read markers of a user that other users may have learnt by the record `before`: all that were set
    /// until then, except those that were set while read receipts were certainly switched off.
    pub(crate) fn shown(
        &self,
        user: User,
        conversation: Conversation,
        before: usize,
    ) -> impl Iterator<Item = u64> + '_ {
        let off = self.off.get(&user).map(Vec::as_slice).unwrap_or_default();
        let is_hidden = move |mark: &Attempt| {
            // A request without an answer may have been executed later, when read receipts were switched on again.
            let Some((answered, _)) = mark.answer else { return false };
            off.iter().any(|off| off.begin < mark.record && off.end.is_none_or(|end| answered < end))
        };
        self.all(user, conversation).filter(move |mark| mark.record < before && !is_hidden(mark)).map(up_to)
    }

    /// Returns the greatest read marker that the user has requested before the record `before`.
    pub(crate) fn greatest(&self, user: User, conversation: Conversation, before: usize) -> u64 {
        self.all(user, conversation).filter(|mark| mark.record < before).map(up_to).max().unwrap_or_default()
    }

    /// Returns the greatest read marker of a user that the server has confirmed.
    pub(crate) fn done(&self, user: User, conversation: Conversation) -> u64 {
        self.all(user, conversation).filter(|mark| mark.is_done()).map(up_to).max().unwrap_or_default()
    }

    /// Returns `true` if the user has never changed the setting for read receipts, which is on by default.
    pub(crate) fn always_sends_receipts(&self, user: User) -> bool {
        !self.off.contains_key(&user)
    }

    pub(crate) fn all(&self, user: User, conversation: Conversation) -> impl Iterator<Item = &Attempt> + '_ {
        self.marks.get(&(user, conversation)).into_iter().flatten()
    }
}

pub(crate) fn up_to(mark: &Attempt) -> u64 {
    if let RequestKind::MarkRead { up_to, .. } = mark.kind { up_to } else { 0 }
}

/// Returns the periods in which read receipts were certainly switched off. Each lasts from the confirmation until the
/// next request to switch them on. A period is left out if an earlier request to switch them on may still have been
/// executed in it.
fn periods_off(recording: &Recording, switches: &[Attempt]) -> Vec<Period> {
    let time = |record: usize| recording.records.get(record).map_or(0, |record| record.t);
    let is_on = |one: &&Attempt| matches!(one.kind, RequestKind::Settings { read_receipts: Some(true), .. });
    let mut off = Vec::new();
    let switched_off = switches.iter().filter(|one| !is_on(one) && one.is_done());
    for (one, begin) in switched_off.filter_map(|one| Some((one, one.answer?.0))) {
        let on_its_way = switches.iter().filter(is_on).any(|on| {
            let is_begun = on.record < begin;
            let is_over = match on.answer {
                Some((answered, _)) => answered < one.record,
                None => time(on.record) + UNANSWERED_MS_MAX < time(one.record),
            };
            is_begun && !is_over
        });
        if !on_its_way {
            let end = switches.iter().filter(is_on).map(|on| on.record).find(|asked| *asked > begin);
            off.push(Period { begin, end });
        }
    }
    off
}
