//! Keeps this device's prekeys at the server. Their secrets are stored before they leave.
//!
//! The device asks for the count after each login, after it has used a prekey, and every hour. It then replaces a signed
//! prekey that is not its newest, and refills a low pool in slices, one after each answer.

use bytes::Bytes;
use iris_e2ee::PrekeySecrets;
use iris_types::keys::{KeyAnswer, KeyRequest, PrekeyCount, PutPrekeys};
use iris_types::limits::{KEY_PAUSE_MS, ONE_TIME_PREKEYS_MAX, PREKEY_CHECK_MS, PREKEY_UPLOADS_MAX};
use iris_types::request::Answer;
use iris_types::{Monotonic, Refusal};

use super::Users;
use super::tag::Tag;
use crate::api::EncryptionEvent;
use crate::context::Context;

#[derive(Debug, Default)]
pub(super) struct Prekeys {
    /// Time of the next question for the count.
    ask_at: Monotonic,
    /// The server's last answer, unless a request is on its way.
    count: Option<PrekeyCount>,
    is_asking: bool,
    is_refilling: bool,
    /// Number of uploads since the last question.
    uploads: u32,
    /// `true` once the server has confirmed the signed prekey on this connection.
    pub(super) has_signed: bool,
}

impl Prekeys {
    pub(super) fn deadline(&self) -> Option<Monotonic> {
        (!self.is_asking).then_some(self.ask_at)
    }

    fn send(&mut self, put: PutPrekeys, cx: &mut Context<'_>) {
        (self.count, self.is_asking) = (None, true);
        cx.requests.ask(Tag::Prekeys, KeyRequest::PutPrekeys(put));
    }
}

impl Users {
    /// Stores the secrets that remain after this device has joined an MLS group.
    pub(crate) fn set_prekey_secrets(&mut self, secrets: PrekeySecrets, cx: &mut Context<'_>) {
        if let Some((_, prekeys)) = &mut self.keys.device {
            *prekeys = secrets;
            self.keys.store_prekeys(cx);
            self.prekeys.ask_at = cx.now;
            self.is_touched = true;
        }
    }

    pub(super) fn prekeys_answered(&mut self, answer: Result<Answer, Refusal>, cx: &mut Context<'_>) {
        self.prekeys.is_asking = false;
        let Ok(Answer::Keys(KeyAnswer::PrekeyCount(count))) = answer else {
            self.prekeys.ask_at = cx.now.plus_millis(KEY_PAUSE_MS);
            // The device does not become ready without its signed prekey, and queries wait for that.
            if let Some(refusal) = answer.err().filter(|_| !self.keys.state.is_listed) {
                self.refuse_queries(refusal, cx);
            }
            return;
        };
        self.prekeys.count = Some(count);
        if self
            .keys
            .device
            .as_ref()
            .is_none_or(|(_, prekeys)| count.signed != Some(prekeys.signed_prekey_hash()))
        {
            return; // The next step uploads the signed prekey.
        }
        let state = &mut self.keys.state;
        let is_full = usize::from(count.left) >= self.prekey_pool;
        if state.signed_prekey != count.signed || (is_full && !state.has_filled_prekeys) {
            state.signed_prekey = count.signed;
            state.has_filled_prekeys |= is_full;
            self.keys.store_state(cx);
        }
        self.prekeys.is_refilling &= !is_full;
        if !std::mem::replace(&mut self.prekeys.has_signed, true) && !self.keys.state.is_listed {
            self.check_again();
        }
    }

    pub(super) fn advance_prekeys(&mut self, cx: &mut Context<'_>) {
        if self.prekeys.deadline().is_some_and(|at| at <= cx.now) {
            self.prekeys.ask_at = cx.now.plus_millis(PREKEY_CHECK_MS);
            self.prekeys.uploads = 0;
            self.ask_for_count(cx);
        } else if let Some(count) = self.prekeys.count
            && self.prekeys.uploads < PREKEY_UPLOADS_MAX
            && self.may_upload_prekeys()
        {
            self.upload_prekeys(count, cx);
        }
    }

    fn ask_for_count(&mut self, cx: &mut Context<'_>) {
        let Some((key, prekeys)) = &mut self.keys.device else { return }; // A removed device has no prekeys.
        if prekeys.maintain(key, cx.time, cx.agreed, cx.random) == Ok(true) {
            self.keys.store_prekeys(cx);
            // The user's other devices get the signed prekey from a shared value.
            self.check_again();
        }
        let put = PutPrekeys { signed: Bytes::new(), first: 0, drops_earlier: false, one_time: Vec::new() };
        self.prekeys.send(put, cx);
    }

    /// Returns `false` if the prekeys at the server may be those of another key with this device's name.
    fn may_upload_prekeys(&self) -> bool {
        let is_free = self.own_list().is_none_or(|list| list.device(&self.device).is_none());
        self.check.has_read && !self.membership.must_renew && (is_free || self.has_entry())
    }

    fn upload_prekeys(&mut self, count: PrekeyCount, cx: &mut Context<'_>) {
        let state = &self.keys.state;
        let Some((key, prekeys)) = &mut self.keys.device else { return }; // A removed device has no prekeys.
        let has_signed = count.signed == Some(prekeys.signed_prekey_hash());
        // The device lacks the secrets of the one-time prekeys that have come with a signed prekey that it does not know.
        let drops_earlier = !has_signed && count.signed != state.signed_prekey;
        let left = if drops_earlier { 0 } else { count.left };
        let missing = self.prekey_pool.saturating_sub(left.into());
        if state.is_listed && !self.prekeys.is_refilling && missing > 0 && PrekeySecrets::is_low(left.into())
        {
            self.prekeys.is_refilling = true;
            if state.has_filled_prekeys {
                cx.event(EncryptionEvent::PrekeysLow { left });
            }
        }
        let made =
            self.prekeys.is_refilling.then(|| prekeys.refill(key, ONE_TIME_PREKEYS_MAX - missing, cx.random));
        let one_time: Vec<Bytes> = made.into_iter().flatten().flatten().map(Bytes::from).collect();
        let signed = if has_signed { Bytes::new() } else { Bytes::copy_from_slice(prekeys.signed_prekey()) };
        if !one_time.is_empty() {
            self.keys.store_prekeys(cx);
        } else if has_signed {
            return;
        }
        self.prekeys.uploads += 1;
        self.prekeys.send(PutPrekeys { signed, first: count.next, drops_earlier, one_time }, cx);
    }
}
