//! Decides changes of wraps, and the conversion of a password of format 1.

use iris_server_limits::WRAP_BYTES_MAX;
use iris_types::{ErrorCode, Refusal};

use super::{Decided, Deciding};
use crate::account::{
    AccountAnswer, AccountRefusal, Credential, PasswordHash, Recovery, RecoveryChange, RecoveryKeyState,
    SecretHash, Wrap,
};

impl Deciding<'_> {
    pub(super) fn recovery(&self) -> AccountAnswer {
        let account = self.state.account.as_deref();
        AccountAnswer::Recovery(account.map(|account| account.recovery.clone()).unwrap_or_default())
    }

    pub(super) fn change_recovery(
        &mut self,
        secret: SecretHash,
        change: RecoveryChange,
    ) -> Decided<AccountAnswer> {
        self.live_session(secret)?;
        let account = self.active_account()?;
        let before = account.recovery.clone();
        let mut after = Recovery {
            key: change.key.unwrap_or(before.key),
            refuses_password: change.refuses_password.unwrap_or(before.refuses_password),
            ..before.clone()
        };
        for wrap in change.wraps {
            check_wrap(&wrap, &account.credentials, after.refuses_password)?;
            after.put(wrap);
        }
        if after == before {
            return Ok(self.recovery()); // The call is repeated.
        }
        // Any session may report that the user has seen the key, because that gives and takes no right.
        if after != (Recovery { key: RecoveryKeyState::Written, ..before.clone() }) {
            self.check_fresh(secret)?;
        }
        if change.version != before.version {
            return Err(AccountRefusal::Conflict);
        }
        if after.wraps != before.wraps {
            after.version = before.version.wrapping_add(1);
        }
        self.active_account()?.recovery = after;
        self.store_account();
        Ok(self.recovery())
    }

    /// Replaces the hash of a password by that of its sign-in secret. The password is the same, so nothing ends.
    pub(super) fn convert_password(&mut self, from: PasswordHash, to: PasswordHash) -> Decided<()> {
        let credentials = &mut self.active_account()?.credentials;
        // Otherwise the call is repeated, or the password has changed.
        if let Some(credential) = credentials.iter_mut().find(|one| **one == Credential::Password(from)) {
            *credential = Credential::DerivedPassword(to);
            self.store_account();
        }
        Ok(())
    }
}

/// Checks that a wrap may be stored for one of the `credentials`. Any wrap may be removed.
pub(super) fn check_wrap(wrap: &Wrap, credentials: &[Credential], refuses_password: bool) -> Decided<()> {
    let takes_wrap = |credential: &Credential| match credential {
        // The server gets to see this password, and could then open the wrap.
        Credential::Password(_) => false,
        Credential::DerivedPassword(_) => !refuses_password,
        Credential::Passkey(_) => true,
    };
    let has_credential = credentials.iter().any(|one| one.id() == wrap.credential && takes_wrap(one));
    if wrap.bytes.is_empty() || (has_credential && wrap.bytes.len() <= WRAP_BYTES_MAX) {
        Ok(())
    } else {
        Err(Refusal::new(ErrorCode::NotAllowed).into())
    }
}
