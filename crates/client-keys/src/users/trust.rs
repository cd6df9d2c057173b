//! Compared safety numbers, and new identities of contacts.
//!
//! The user's devices share their comparisons in an encrypted value. For each contact the latest one wins.
//!
//! ```text
//! for each contact, the latest first: user 1+n · time 8 · identity hash 32 · is compared 1
//! ```

use iris_e2ee::{DeviceList, IdentityHash, ListMark, Reader, SafetyNumber};
use iris_types::UserId;
use iris_types::planted::{Bug, is_planted};

use super::comparisons::{Comparison, Comparisons};
use super::{Change, Users};
use crate::api::{Contact, EncryptionEvent, EncryptionFailure, IdentityChanges, Trust};
use crate::context::Context;

impl Users {
    pub(crate) fn trust(&self, user: &UserId) -> Trust {
        self.trust_in(user, self.lists().get(user).map(|list| list.identity().0))
    }

    /// Returns the trust in the identity that is the user's current one, or has just been replaced.
    fn trust_in(&self, user: &UserId, identity: Option<[u8; 32]>) -> Trust {
        let compared = self.comparisons.0.get(user).filter(|comparison| comparison.is_compared);
        match compared.zip(identity) {
            Some((compared, identity)) if compared.identity == identity => Trust::Compared,
            Some(_) => Trust::Changed { blocks_sending: true },
            None if self.lists.records.get(user).is_some_and(|record| record.is_changed) => {
                let confirms = self.config.identity_changes == IdentityChanges::Confirm;
                Trust::Changed { blocks_sending: confirms || self.is_strict() }
            }
            None => Trust::NotCompared,
        }
    }

    /// Returns `true` if messages to the user have to wait until their new identity is accepted.
    pub(crate) fn blocks_sending(&self, user: &UserId) -> bool {
        self.trust(user) == Trust::Changed { blocks_sending: true }
    }

    /// Returns `true` if an identity of the user is not the current one.
    pub(crate) fn is_former(&self, user: &UserId, identity: IdentityHash) -> bool {
        self.lists().get(user).is_some_and(|list| list.identity() != identity)
    }

    /// Returns `true` if the user is known to have had other keys than those of the current identity.
    pub(crate) fn has_changed_keys(&self, user: &UserId) -> bool {
        !self.former_lists(user).is_empty() || self.lists.records.get(user).is_some_and(|it| it.is_changed)
    }

    /// Remembers an identity that has just been replaced, unless it was still waiting for acceptance.
    pub(super) fn identity_replaced(&mut self, user: &UserId, former: IdentityHash, cx: &mut Context<'_>) {
        if self.trust_in(user, Some(former.0)) != (Trust::Changed { blocks_sending: true }) {
            self.keep_accepted(user, former, cx);
        }
    }

    /// Makes `comparison` the user's last decision about a contact.
    fn set_comparison(&mut self, user: &UserId, comparison: Comparison, cx: &mut Context<'_>) {
        if let Some(former) = self.comparisons.identity(user).filter(|it| it.0 != comparison.identity) {
            self.keep_accepted(user, former, cx);
        }
        self.comparisons.0.insert(user.clone(), comparison);
    }

    pub(super) fn identity_changed(&mut self, user: &UserId, cx: &mut Context<'_>) {
        let is_changed = !self.is_decided(user);
        self.lists.records.entry(user.clone()).or_default().is_changed = is_changed;
        let blocks_sending = self.blocks_sending(user);
        cx.event(EncryptionEvent::IdentityChanged { user: user.clone(), blocks_sending });
    }

    /// Reports a new identity if admissions name another one than the user's current. A device that has not known the
    /// user before would not notice the change otherwise.
    pub(crate) fn expect_identity(&mut self, user: &UserId, mark: Option<ListMark>, cx: &mut Context<'_>) {
        let differs = mark.zip(self.lists().get(user)).is_some_and(|(mark, list)| !mark.names(list));
        if differs
            && *user != self.user
            && !self.is_decided(user)
            && self.lists.records.get(user).is_some_and(|record| !record.is_changed)
            && !is_planted(Bug::DeviceListReplaced)
        {
            self.identity_changed(user, cx);
            self.lists.store(user, cx);
            self.changes.push_back(Change::DeviceList(user.clone()));
        }
    }

    pub(super) fn contact(&self, user: &UserId) -> Result<Contact, EncryptionFailure> {
        let (own, list) = self.both_lists(user)?;
        Ok(Contact {
            user: user.clone(),
            safety_number: SafetyNumber::of(own, list).to_string(),
            trust: self.trust(user),
            devices: list.devices().map(|member| member.device.clone()).collect(),
        })
    }

    pub(super) fn set_compared(
        &mut self,
        user: &UserId,
        safety_number: &str,
        is_compared: bool,
        cx: &mut Context<'_>,
    ) -> Result<(), EncryptionFailure> {
        let (own, list) = self.both_lists(user)?;
        let digits = |text: &str| text.bytes().filter(u8::is_ascii_digit).collect::<Vec<_>>();
        if digits(safety_number) != digits(&SafetyNumber::of(own, list).to_string()) {
            return Err(EncryptionFailure::SafetyNumberChanged);
        }
        self.decide(user, is_compared, cx)
    }

    pub(super) fn accept_identity(
        &mut self,
        user: &UserId,
        cx: &mut Context<'_>,
    ) -> Result<(), EncryptionFailure> {
        match self.trust(user) {
            Trust::Changed { .. } => self.decide(user, false, cx),
            Trust::NotCompared | Trust::Compared => Ok(()),
        }
    }

    /// Takes the later comparisons from the content of the shared value.
    pub(super) fn merge_comparisons(&mut self, shared: &[u8], cx: &mut Context<'_>) {
        let shared = Comparisons::read(Reader::new(shared, "list of compared contacts")).unwrap_or_default();
        let is_later = |(user, theirs): &(UserId, Comparison)| self.comparisons.0.get(user) < Some(theirs);
        let later: Vec<_> = shared.0.into_iter().filter(is_later).collect();
        for (user, comparison) in &later {
            self.set_comparison(user, *comparison, cx);
            if self.is_decided(user) {
                self.mark_accepted(user, cx);
            } else if self.lists().contains_key(user) {
                // The other device may know of a new identity.
                self.read_since(user, self.moment, cx);
            }
        }
        if !later.is_empty() {
            self.comparisons.store(cx);
        }
    }

    fn both_lists(&self, user: &UserId) -> Result<(&DeviceList, &DeviceList), EncryptionFailure> {
        let own = self.own().ok_or(EncryptionFailure::NotApproved)?;
        Ok((own.list, self.lists().get(user).ok_or(EncryptionFailure::NoKeys)?))
    }

    /// Returns `true` if the user has compared or accepted the contact's current identity on some device.
    fn is_decided(&self, user: &UserId) -> bool {
        let both = self.comparisons.0.get(user).zip(self.lists().get(user));
        both.is_some_and(|(comparison, list)| comparison.identity == list.identity().0)
    }

    fn decide(
        &mut self,
        user: &UserId,
        is_compared: bool,
        cx: &mut Context<'_>,
    ) -> Result<(), EncryptionFailure> {
        let identity = self.lists().get(user).ok_or(EncryptionFailure::NoKeys)?.identity().0;
        // The decision has to win over the one before, even if that was made with a clock that is ahead.
        let earliest = self.comparisons.0.get(user).map_or(cx.time, |before| before.at.plus_millis(1));
        self.set_comparison(user, Comparison { at: cx.time.max(earliest), identity, is_compared }, cx);
        self.comparisons.store(cx);
        self.mark_accepted(user, cx);
        self.check_again();
        Ok(())
    }

    fn mark_accepted(&mut self, user: &UserId, cx: &mut Context<'_>) {
        if self.lists.records.get_mut(user).is_some_and(|record| std::mem::take(&mut record.is_changed)) {
            self.lists.store(user, cx);
        }
        self.changes.push_back(Change::DeviceList(user.clone()));
    }
}
