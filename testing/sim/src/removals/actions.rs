//! Turns some messages into deletions, quiet messages, changes of the timer, and messages that expire.

use iris_types::{Attributes, Body, MessageId, RemovedMessage, Seq, Stub, Target, Timer};

use crate::recorder::hash_of;
use crate::world::World;

/// Timers in seconds: off, over before the purge, and usually not over at the end of the run.
const TIMERS: [u32; 4] = [0, 0, 3_600, 30 * 24 * 3_600];

impl World {
    /// Returns `body` with random attributes, for a message of a device to `to`.
    pub(crate) fn with_some_attributes(&mut self, index: usize, to: &Target, body: Body) -> Body {
        self.recorder.removals.originals.insert(Stub::of(&body).hash, hash_of(&body));
        // A quiet message refers to an earlier one.
        let has_target = self.devices[index].known.contains_key(to);
        let mut attributes = Attributes::new();
        match self.random.u8(..24) {
            0 => attributes.timer = Timer::from_seconds(TIMERS[self.random.usize(..TIMERS.len())]),
            1..=5 if has_target => {
                attributes.quiet = true;
                for _ in 0..self.random.u8(1..=2) {
                    let name = self.some_removed(index, to);
                    attributes.removes.extend(name.filter(|name| !attributes.removes.contains(name)));
                }
            }
            6..=8 if has_target => attributes.quiet = true,
            _ => {}
        }
        if attributes.timer.is_none() && self.random.u8(..10) == 0 {
            attributes.expires_at = Some(self.wall(0).plus_millis(self.random.u64(..6_000)));
        }
        body.with_attributes(attributes)
    }

    /// Names a durable message of the conversation. Usually it is the user's own. Sometimes it is any, which the user may have
    /// no right to remove, and sometimes the id is wrong.
    fn some_removed(&mut self, index: usize, to: &Target) -> Option<RemovedMessage> {
        let user = self.devices[index].user.clone();
        let conversation = self.recorder.conversation(to.conversation(&user));
        let is_any = self.random.u8(..4) == 0;
        let messages = self.recorder.removals.durable.range((conversation, 0)..=(conversation, u64::MAX));
        let names: Vec<RemovedMessage> = messages
            .filter(|(_, durable)| is_any || durable.author == user)
            .map(|((_, seq), durable)| RemovedMessage::new(Seq(*seq), durable.id))
            .collect();
        // The newest one is still on its way to the inboxes, and is the preview in the lists.
        let name = if self.random.bool() { *names.last()? } else { self.random.choice(names)? };
        if self.random.u8(..12) == 0 {
            return Some(RemovedMessage::new(name.seq, MessageId::from_parts(name.id.timestamp(), [0; 10])));
        }
        Some(name)
    }
}
