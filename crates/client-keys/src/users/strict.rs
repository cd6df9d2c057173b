//! The strict behaviour: the setting for all contacts, and the former identities that the user has accepted.
//!
//! ```text
//! u/strict         an empty value, while the setting is on
//! u/accepted/USER  user 1+n · was compared 1 · identity hashes, 32 each
//! ```

use iris_client_base::StoreOperation;
use iris_e2ee::{IdentityHash, Writer};
use iris_types::UserId;
use iris_types::limits::FORMER_IDENTITIES_MAX;

use super::strict_setting::{PREFIX, SETTING, STORED};
use super::{Change, Users};
use crate::Outputs;
use crate::context::Context;

impl Users {
    /// Returns `true` if the user has asked for the strict behaviour on this device.
    pub(crate) const fn is_strict(&self) -> bool {
        self.strict.is_on
    }

    pub(crate) fn set_strict(&mut self, is_on: bool, outputs: &mut Outputs) {
        if std::mem::replace(&mut self.strict.is_on, is_on) != is_on {
            let bytes = is_on.then(|| Writer::stored(STORED, |_| {}));
            outputs.store(StoreOperation::PutKeys { name: SETTING.to_owned(), bytes });
            self.changes.push_back(Change::DeviceList(self.user.clone()));
        }
    }

    /// Returns `true` if the texts of a former identity are marked, because the server may have invented it.
    pub(crate) fn doubts_former(&self, user: &UserId, identity: IdentityHash) -> bool {
        let accepted = self.strict.accepted.get(user);
        let is_careful = self.is_strict()
            || self.comparisons.is_compared(user)
            || accepted.is_some_and(|it| it.was_compared);
        is_careful
            && self.comparisons.identity(user) != Some(identity)
            && accepted.is_none_or(|it| !it.identities.contains(&identity))
    }

    /// Remembers that an identity was accepted, because another takes its place.
    pub(super) fn keep_accepted(&mut self, user: &UserId, identity: IdentityHash, cx: &mut Context<'_>) {
        let accepted = self.strict.accepted.entry(user.clone()).or_default();
        accepted.was_compared |= self.comparisons.is_compared(user);
        if !accepted.identities.contains(&identity) {
            if accepted.identities.len() > FORMER_IDENTITIES_MAX {
                accepted.identities.remove(0);
            }
            accepted.identities.push(identity);
        }
        let bytes = Writer::stored(STORED, |writer| {
            writer.name(user.as_bytes()).u8(accepted.was_compared.into());
            for identity in &accepted.identities {
                writer.bytes(&identity.0);
            }
        });
        cx.put(format!("{PREFIX}{user}"), bytes);
    }
}
