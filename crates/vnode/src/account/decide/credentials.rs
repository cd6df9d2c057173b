//! Decides re-authentication, and a user's changes of the own password and passkeys.

use bytes::Bytes;
use iris_server_limits::PASSKEYS_MAX;
use iris_types::{ErrorCode, Refusal, Timestamp};

use super::recovery::check_wrap;
use super::{Decided, Deciding};
use crate::account::{AccountAnswer, AccountRefusal, Credential, CredentialChange, SecretHash, Wrap};
use crate::revocation::Revoked;

impl Deciding<'_> {
    pub(super) fn reauthenticate(
        &mut self,
        secret: SecretHash,
        credentials_at: Timestamp,
        challenge: Option<Timestamp>,
    ) -> Decided<AccountAnswer> {
        let (session, now) = (self.live_session(secret)?, self.now);
        if challenge == Some(self.active_account()?.last_challenge) && session.fresh_for_ms(now) > 0 {
            return self.rights(secret); // The call is repeated.
        }
        self.check_proof(credentials_at, challenge)?;
        let account = self.active_account()?;
        account.last_challenge = challenge.unwrap_or(account.last_challenge);
        self.change_session(secret, |session| session.authenticated_at = now)?;
        self.rights(secret)
    }

    /// Changes the credentials. The account's link stays, so that an intruder cannot prevent a recovery.
    pub(super) fn change_credentials(&mut self, secret: SecretHash, change: CredentialChange) -> Decided<()> {
        self.check_fresh(secret)?;
        let is_of_token = self.live_session(secret)?.is_of_token();
        let account = self.active_account()?;
        // A token must neither become a way in, nor replace one.
        if is_of_token
            && (account.can_sign_in() || !matches!(change, CredentialChange::SetUnlockPassword { .. }))
        {
            return Err(Refusal::new(ErrorCode::NotAllowed).into());
        }
        let mut list = account.credentials.clone();
        let has_id = |one: &Credential, id: &[u8]| matches!(one, Credential::Passkey(own) if own.id == id);
        let is_passkey = |one: &Credential| matches!(one, Credential::Passkey(_));
        match change {
            CredentialChange::SetPassword(hash) if !list.contains(&Credential::Password(hash)) => {
                self.set_password(Some(secret), Credential::Password(hash), Bytes::new(), false)
            }
            CredentialChange::SetDerivedPassword { hash, wrap }
                if !list.contains(&Credential::DerivedPassword(hash)) =>
            {
                self.set_password(Some(secret), Credential::DerivedPassword(hash), wrap, false)
            }
            CredentialChange::SetUnlockPassword { hash, wrap }
                if !list.contains(&Credential::DerivedPassword(hash)) =>
            {
                // Sessions may go back to a former password, from the time when that still signed in.
                let may_have_signed_in = !is_of_token && !list.iter().all(is_passkey);
                let only = may_have_signed_in.then_some(secret);
                self.set_password(only, Credential::DerivedPassword(hash), wrap, is_of_token)
            }
            CredentialChange::AddPasskey(passkey) if !list.iter().any(|one| has_id(one, &passkey.id)) => {
                if list.iter().filter(|one| is_passkey(one)).count() >= PASSKEYS_MAX {
                    return Err(AccountRefusal::TooManyPasskeys);
                }
                self.active_account()?.credentials.push(Credential::Passkey(passkey));
                self.store_account();
                Ok(())
            }
            CredentialChange::RemovePasskey(id) if list.iter().any(|one| has_id(one, &id)) => {
                list.retain(|one| !has_id(one, &id));
                if list.is_empty() && self.active_account()?.sign_on.is_none() {
                    Err(AccountRefusal::LastCredential)
                } else {
                    self.replace_credentials(list)?;
                    self.store_account();
                    Ok(())
                }
            }
            CredentialChange::LabelPasskey { id, label } => {
                let passkey = self.active_account()?.credentials.iter_mut().find(|one| has_id(one, &id));
                // Another device may just have removed it.
                let Some(Credential::Passkey(passkey)) = passkey else { return Ok(()) };
                passkey.label = Some(label);
                self.store_account();
                Ok(())
            }
            _ => Ok(()), // The call is repeated.
        }
    }

    /// Checks that the session's user has proved to be present lately. Every call with which a session makes another
    /// way into the account needs this, because that way outlives the session.
    pub(super) fn check_fresh(&mut self, secret: SecretHash) -> Decided<()> {
        if self.live_session(secret)?.fresh_for_ms(self.now) > 0 {
            Ok(())
        } else {
            Err(AccountRefusal::NotFresh)
        }
    }

    /// Replaces the password and its wrap in one commit. With `only_session`, all other sessions end.
    fn set_password(
        &mut self,
        only_session: Option<SecretHash>,
        password: Credential,
        wrap: Bytes,
        is_unlock_only: bool,
    ) -> Decided<()> {
        let account = self.active_account()?;
        let mut list = account.credentials.clone();
        list.retain(|one| matches!(one, Credential::Passkey(_)));
        list.push(password);
        let wrap = Wrap { credential: Bytes::new(), bytes: wrap };
        check_wrap(&wrap, &list, account.recovery.refuses_password)?;
        self.end_sessions(|other| only_session.is_some_and(|secret| other.secret != secret));
        self.replace_credentials(list)?;
        let account = self.active_account()?;
        account.is_unlock_only = is_unlock_only;
        account.recovery.put(wrap);
        self.store_account();
        Ok(())
    }

    /// Sets credentials that lack one of the present ones. The caller has to store the account.
    fn replace_credentials(&mut self, list: Vec<Credential>) -> Decided<()> {
        let now = self.now;
        let account = self.active_account()?;
        let at = account.next_change(now);
        account.credentials_at = at;
        account.set_credentials(list);
        self.report(at, Revoked::Credentials);
        Ok(())
    }
}
