//! Decides calls about what others know of a user: the display name, and a suspension.

use iris_types::DeviceId;

use super::{Decided, Deciding};
use crate::account::{AccountAnswer, AccountRefusal, DisplayName, SecretHash};

impl Deciding<'_> {
    pub(super) fn profile(&self) -> AccountAnswer {
        let account = self.state.account.as_deref();
        let of_back_end = crate::recipients::exists(self.state).then(|| self.situation.user.into());
        AccountAnswer::Profile {
            name: account.map(|account| account.name.clone()).or(of_back_end),
            is_suspended: account.is_some_and(|account| account.is_suspended),
            is_bot: self.state.is_bot(),
        }
    }

    pub(super) fn rename(&mut self, name: DisplayName) -> Decided<()> {
        self.state.account.as_deref_mut().ok_or(AccountRefusal::NoAccount)?.name = name;
        self.store_account();
        Ok(())
    }

    pub(super) fn rename_self(&mut self, secret: SecretHash, name: DisplayName) -> Decided<()> {
        self.live_session(secret)?;
        self.rename(name)
    }

    /// Tells a suspension only to a caller who knows a device of the user, because the caller has no session any more.
    pub(super) fn check_suspension(&self, device: &DeviceId) -> Decided<()> {
        let is_suspended = self.state.account.as_ref().is_some_and(|account| account.is_suspended);
        let has_device = self.state.devices.as_ref().is_some_and(|devices| devices.device(device).is_some());
        if is_suspended && has_device { Err(AccountRefusal::Suspended) } else { Ok(()) }
    }
}
