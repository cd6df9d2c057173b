//! Typing notices of this device and of other users. They expire, and are never stored.

use std::collections::{BTreeMap, BTreeSet};

use iris_types::limits::{TYPING_MS, TYPING_SENT_MAX, TYPING_SHOWN_MAX};
use iris_types::{ConversationId, Monotonic, Target, Typing, UserId};

use crate::ClientEvent;
use crate::turn_outputs::TurnOutputs;

/// Milliseconds after which a device repeats its typing notice if the user is still writing. This is before the
/// previous notice expires on the devices of the other members.
const REPEAT_MS: u64 = TYPING_MS / 2;

type Writer = (ConversationId, UserId);

/// Typing notices that this device has sent, and those of other users.
#[derive(Debug, Default)]
pub(crate) struct TypingUsers {
    /// Time of the last typing notice of this device, by conversation.
    last_sent: BTreeMap<Target, Monotonic>,
    /// Users who are writing, with the time at which their notice expires.
    shown: BTreeMap<Writer, Monotonic>,
    timers: BTreeSet<(Monotonic, Writer)>,
}

impl TypingUsers {
    /// Records that the user of this device is writing (`on`), or has stopped. Returns `true` if a notice has to be
    /// sent.
    pub(crate) fn update_own(&mut self, target: &Target, on: bool, now: Monotonic) -> bool {
        if !on {
            return self.last_sent.remove(target).is_some();
        }
        self.last_sent.retain(|_, at| now.millis_since(*at) < TYPING_MS);
        let said = self.last_sent.get(target).is_some_and(|at| now.millis_since(*at) < REPEAT_MS);
        if said || (self.last_sent.len() >= TYPING_SENT_MAX && !self.last_sent.contains_key(target)) {
            return false; // The previous notice is still shown, or too many conversations have one.
        }
        self.last_sent.insert(target.clone(), now);
        true
    }

    /// Forgets this device's typing notice for `target`, because the user has sent a message there. No stop notice is
    /// needed: the recipients end the notice when the message arrives.
    pub(crate) fn sent(&mut self, target: &Target) {
        self.last_sent.remove(target);
    }

    /// Processes a typing notice of another user.
    pub(crate) fn received(&mut self, typing: Typing, now: Monotonic, outputs: &mut TurnOutputs) {
        let Typing { conversation, user, on } = typing;
        let writer = (conversation, user);
        if !on {
            return self.stop(&writer, outputs);
        }
        let until = now.plus_millis(TYPING_MS);
        match self.shown.get(&writer).copied() {
            Some(former) => {
                self.timers.remove(&(former, writer.clone()));
            }
            None if self.shown.len() >= TYPING_SHOWN_MAX => return,
            None => outputs.event(event(&writer, true)),
        }
        self.timers.insert((until, writer.clone()));
        self.shown.insert(writer, until);
    }

    /// Ends the typing notice of a user who has sent a message.
    pub(crate) fn message_received(
        &mut self,
        conversation: ConversationId,
        user: &UserId,
        outputs: &mut TurnOutputs,
    ) {
        if !self.shown.is_empty() {
            self.stop(&(conversation, user.clone()), outputs);
        }
    }

    pub(crate) fn deadline(&self) -> Option<Monotonic> {
        self.timers.first().map(|(at, _)| *at)
    }

    /// Ends the typing notices that have expired.
    pub(crate) fn expire(&mut self, now: Monotonic, outputs: &mut TurnOutputs) {
        while let Some((at, writer)) = self.timers.first().cloned()
            && at <= now
        {
            self.stop(&writer, outputs);
        }
    }

    /// Reports all other users as no longer typing, because their stop notices cannot arrive without a connection. Also
    /// forgets the notices that this device has sent.
    pub(crate) fn connection_lost(&mut self, outputs: &mut TurnOutputs) {
        self.last_sent.clear();
        self.timers.clear();
        std::mem::take(&mut self.shown).keys().for_each(|writer| outputs.event(event(writer, false)));
    }

    fn stop(&mut self, writer: &Writer, outputs: &mut TurnOutputs) {
        if let Some(at) = self.shown.remove(writer) {
            self.timers.remove(&(at, writer.clone()));
            outputs.event(event(writer, false));
        }
    }
}

fn event((conversation, user): &Writer, on: bool) -> ClientEvent {
    ClientEvent::Typing(Typing { conversation: *conversation, user: user.clone(), on })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typing_notices_of_own_user_are_bounded() -> Result<(), iris_types::InvalidName> {
        let mut typing = TypingUsers::default();
        let mut said = 0;
        for number in 0..2 * TYPING_SENT_MAX {
            let target = Target::User(UserId::new(&format!("user{number}"))?);
            said += usize::from(typing.update_own(&target, true, Monotonic(9)));
        }
        assert_eq!(said, TYPING_SENT_MAX);
        let late = Target::User(UserId::new("late")?);
        assert!(!typing.update_own(&late, true, Monotonic(9)));
        assert!(typing.update_own(&late, true, Monotonic(9 + TYPING_MS)), "the others have stopped");
        Ok(())
    }
}
