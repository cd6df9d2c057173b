//! The period after which a device reads all device lists again, and re-keys although nothing has changed.

use iris_e2ee::Admissions;
use iris_types::limits::{BOXED_RE_KEY_MS, RE_KEY_PERIODS};

use super::state::{Conversation, Work};

impl Conversation {
    pub(super) fn begin_period(&mut self, w: &Work<'_>) {
        let record = self.change();
        record.re_keyed_at = w.cx.time;
        record.sent_since_re_key = 0;
        self.planning.is_regular = false;
    }

    /// Returns `true` if the end of this device's period needs a key event although nothing has changed. With a key backup
    /// that depends on the age of the key epoch, because a thief of this device would also have the secrets that open its boxes.
    /// Where every member has a box, a re-key locks out no thief at all, and only limits what one root key opens.
    pub(super) fn needs_regular_re_key(&self, w: &Work<'_>, next: &Admissions) -> bool {
        let Some((epoch, (age_ms, _))) = self.epochs.get(&self.record.epoch).zip(self.period(w)) else {
            return true; // The device is outside the key epoch.
        };
        let mut members =
            next.users.iter().filter(|(_, terms)| terms.since.is_some() && terms.list.is_some());
        let has_all_boxes = members.all(|(user, terms)| self.box_key(w, user, *terms).is_some());
        let age_ms = if has_all_boxes { age_ms.max(BOXED_RE_KEY_MS) } else { age_ms };
        !w.users.config().key_backup || w.cx.time.millis_since(epoch.began_at) >= age_ms
    }

    /// Returns `true` if this device's period has ended, so that it reads all device lists again.
    pub(super) fn is_re_key_due(&self, w: &Work<'_>) -> bool {
        self.period(w).is_some_and(|(age_ms, messages)| {
            w.cx.time.millis_since(self.record.re_keyed_at) >= age_ms
                || self.record.sent_since_re_key >= messages
        })
    }

    /// Returns the length of this device's period, in milliseconds and in own messages. `None` without an MLS group.
    fn period(&self, w: &Work<'_>) -> Option<(u64, u32)> {
        let devices = self.group.as_ref()?.members().count();
        let (_, age_ms, messages) = RE_KEY_PERIODS.iter().find(|(most, ..)| devices <= *most)?;
        // Up to a quarter shorter, so that devices that have joined together do not re-key together.
        let jitter_ms = age_ms / 1_024 * u64::from(w.users.own()?.key.member().key.0[0] ^ self.id.0[0]);
        Some((age_ms - jitter_ms, *messages))
    }
}
