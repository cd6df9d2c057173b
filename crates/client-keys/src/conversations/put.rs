//! Sends a key event of this device. It takes effect only when it is read from the key log.

use std::collections::BTreeSet;

use iris_e2ee::CollectTree;
use iris_types::keys::{KeyEventKind, KeyRequest, PutKeyEvent, PutKeyEventPart};
use iris_types::limits::{KEY_EVENT_NOTIFIED_MAX, KEY_EVENT_PART_BYTES, KEY_EVENTS_WITHOUT_PAUSE};
use iris_types::{Refusal, UserId};

use super::halt::{Halt, Step};
use super::state::writing::{OwnKeyEvent, Progress};
use super::state::{Conversation, Work};
use super::tag::Asked;

impl Conversation {
    /// Stores a key event, which [`Self::send_own_event`] then sends.
    pub(super) fn put(&mut self, w: &mut Work<'_>, own: OwnKeyEvent) -> Halt {
        let own = OwnKeyEvent { generation: w.users.generation(), ..own };
        (self.own_event, self.planning.ready, self.unsaved.record) = (Some(own), None, true);
        self.store_own_event(w);
        Halt::Server
    }

    fn store_own_event(&self, w: &mut Work<'_>) {
        if let Some(fields) = self.own_event.as_ref().and_then(OwnKeyEvent::to_stored) {
            w.cx.put(self.name("own"), fields);
        }
    }

    /// Keeps a key event from before a restore only in case the key log has it. If the server has lost it, its recipients may
    /// have used up the prekeys that it names, and could not open it a second time.
    pub(super) fn outdate_own_event(&mut self, w: &mut Work<'_>) {
        self.planning.prekeys.clear();
        self.own_event.iter_mut().for_each(|own| own.is_outdated = true);
        self.store_own_event(w);
    }

    pub(super) fn drop_own_event(&mut self, w: &mut Work<'_>) {
        let Some(own) = self.own_event.take() else { return }; // There is none.
        if matches!(own.kind, KeyEventKind::CREATED | KeyEventKind::REKEYED) {
            w.cx.delete(self.name("own"));
        }
        let id = self.id;
        w.cx.requests.cancel_if(|tag| tag.is_put_into(id));
    }

    /// Drops a key event from before a restore that the key log lacks. Halts until the connection has shown if there was a restore.
    fn check_own_event(&mut self, w: &mut Work<'_>) -> Step {
        let Some(own) = self.own_event.as_ref().filter(|own| !matches!(own.progress, Progress::Sent)) else {
            return Ok(()); // There is none, or its answer is on the way.
        };
        if w.users.may_be_unlisted() {
            return Err(Halt::Server);
        }
        let generations = own.generation.zip(w.users.generation());
        if own.is_outdated || generations.is_some_and(|(made_in, current)| made_in != current) {
            self.planning.prekeys.clear();
            self.drop_own_event(w);
        }
        Ok(())
    }

    /// Sends the parts, and then the key event. Halts as long as there is one.
    pub(super) fn send_own_event(&mut self, w: &mut Work<'_>) -> Step {
        self.check_own_event(w)?;
        let (target, after) = (self.target.clone(), self.last());
        // Users whose devices have asked for a Welcome get a notice of a re-key.
        let askers = self
            .record
            .requests
            .values()
            .filter(|it| it.wishes.wants_welcome && !it.wishes.helpers.is_empty());
        let askers: BTreeSet<&UserId> = askers.map(|request| &request.device.user).collect_tree();
        let Some(own) = &mut self.own_event else { return Ok(()) }; // There is nothing to send.
        let (hash, bytes) = (own.hash, own.bytes.clone());
        let parts = (bytes.len().saturating_sub(1) / KEY_EVENT_PART_BYTES) as u16;
        let part = |part: u16| bytes.slice(usize::from(part) * KEY_EVENT_PART_BYTES..);
        let mut requests = Vec::new();
        loop {
            own.progress = match &own.progress {
                Progress::Answered(Err(refusal)) if !refusal.code.is_retryable() => {
                    return Err(Halt::Refused(*refusal));
                }
                Progress::Unsent | Progress::Answered(_) => {
                    self.puts += 1;
                    let failures = self.puts.checked_sub(KEY_EVENTS_WITHOUT_PAUSE + 1);
                    Progress::Paused(failures.map_or(w.cx.now, |failures| w.pause(failures)))
                }
                Progress::Paused(until) if w.cx.now < *until => return Err(Halt::Until(*until)),
                Progress::Paused(_) => {
                    requests.extend((0..parts).map(|number| {
                        let bytes = part(number).slice(..KEY_EVENT_PART_BYTES);
                        let part =
                            PutKeyEventPart { target: target.clone(), after, hash, part: number, bytes };
                        (Asked::Put(Some(number)), KeyRequest::PutKeyEventPart(part))
                    }));
                    Progress::Parts((0..parts).collect_tree())
                }
                Progress::Parts(missing) if missing.is_empty() => {
                    let askers = askers.iter().copied().filter(|_| own.pending.is_some());
                    let notify =
                        own.notify.iter().chain(askers).take(KEY_EVENT_NOTIFIED_MAX).cloned().collect();
                    let (target, kind) = (target.clone(), own.kind);
                    let put = PutKeyEvent { target, after, kind, hash, parts, rest: part(parts), notify };
                    requests.push((Asked::Put(None), KeyRequest::PutKeyEvent(put)));
                    Progress::Sent
                }
                Progress::Parts(_) | Progress::Sent => break,
            };
        }
        requests.into_iter().for_each(|(asked, request)| drop(self.request(w, asked, request)));
        Err(Halt::Server)
    }

    /// Processes the answer to a part, or with `None` to the key event.
    pub(super) fn put_answered(&mut self, w: &mut Work<'_>, part: Option<u16>, answer: Result<(), Refusal>) {
        let Some(own) = &mut self.own_event else { return }; // The key log already has the next key event.
        if let (Some(part), Ok(()), Progress::Parts(missing)) = (part, answer, &mut own.progress) {
            missing.remove(&part);
            return;
        }
        own.progress = Progress::Answered(answer);
        let id = self.id;
        w.cx.requests.cancel_if(|tag| tag.is_put_into(id));
        self.read_key_log();
    }
}
