//! Decides calls that make or use the link of an invitation or a recovery.

use iris_server_limits::INVITATION_LINK_MS;

use super::{Decided, Deciding};
use crate::account::{
    Account, AccountAnswer, AccountRefusal, Credential, DisplayName, Link, LinkMaker, NewSession, SecretHash,
};
use crate::revocation::Revoked;

impl Deciding<'_> {
    pub(super) fn invite(
        &mut self,
        name: Option<DisplayName>,
        link: SecretHash,
        maker: Option<LinkMaker>,
    ) -> Decided<()> {
        let user = self.situation.user;
        self.check_person()?;
        match self.state.account.as_deref() {
            Some(account) if account.is_suspended => return Err(AccountRefusal::Suspended),
            Some(account) if account.can_sign_in() => return Err(AccountRefusal::Exists),
            None if self.state.devices.is_none() && iris_types::is_reserved(user) => {
                return Err(AccountRefusal::Exists);
            }
            // Otherwise `Ben` and `ben` could be two people. Users who have logged in with a token keep their names.
            None if self.state.devices.is_none() && user.as_bytes().iter().any(u8::is_ascii_uppercase) => {
                return Err(AccountRefusal::CapitalLetters);
            }
            _ => {}
        }
        let account = self.state.account.get_or_insert_with(|| Box::new(Account::new(user)));
        if let Some(name) = name {
            account.name = name;
        }
        self.set_link(link, maker, INVITATION_LINK_MS)
    }

    pub(super) fn set_link(
        &mut self,
        secret: SecretHash,
        maker: Option<LinkMaker>,
        lifetime_ms: u64,
    ) -> Decided<()> {
        self.check_person()?;
        let now = self.now;
        let account = self.active_account()?;
        let created_at = account.next_change(now);
        let link = Link { secret, created_at, expires_at: now.plus_millis(lifetime_ms), maker };
        // A repeated call keeps the key of its link.
        if account.link.as_ref().is_none_or(|before| before.secret != secret) {
            account.invitation = None;
        }
        if account.link.replace(link).is_some() {
            self.report(created_at, Revoked::Link);
        }
        self.store_account();
        Ok(())
    }

    pub(super) fn read_link(&self, link: SecretHash) -> Decided<AccountAnswer> {
        self.account_of_link(link).map(|account| AccountAnswer::Link {
            name: account.name.clone(),
            is_recovery: account.can_sign_in() || account.is_unlock_only,
            role: account.role,
            maker: account.link.as_ref().and_then(|link| link.maker.clone()),
        })
    }

    pub(super) fn use_link(
        &mut self,
        link: SecretHash,
        credential: Credential,
        new: NewSession,
    ) -> Decided<AccountAnswer> {
        if let Some(session) = self.session(new.secret) {
            return self.grant(&session); // The call is repeated.
        }
        self.account_of_link(link)?;
        // Any device may make room. Otherwise an intruder could prevent the recovery by keeping all devices connected.
        self.situation.is_connected = &|_| false;
        self.is_vouched_for = true;
        let session = self.admit(new, self.now)?;
        self.end_sessions(|other| other.secret != session.secret);
        self.replace_by_link(vec![credential])?;
        self.store_account();
        self.grant(&session)
    }

    /// Uses up the link, and replaces all credentials and the provider. The caller has to store the account.
    pub(super) fn replace_by_link(&mut self, credentials: Vec<Credential>) -> Decided<()> {
        let now = self.now;
        self.disconnect_provider();
        let account = self.active_account()?;
        let at = account.next_change(now);
        account.is_opened_by_bot = account.has_link_of_manager();
        (account.link, account.credentials_at) = (None, at);
        account.is_unlock_only = false;
        // No wrap stays, even if the passkey is one that the account has.
        account.recovery.wraps.clear();
        account.set_credentials(credentials);
        self.report(at, Revoked::Credentials);
        Ok(())
    }

    /// Returns the account if `secret` opens it. The refusal does not tell if the account exists.
    pub(super) fn account_of_link(&self, secret: SecretHash) -> Decided<&Account> {
        let opens = |link: &Link| link.secret == secret && self.now < link.expires_at;
        let account = self.state.account.as_deref();
        account
            .filter(|account| !account.is_suspended && account.link.as_ref().is_some_and(opens))
            .ok_or(AccountRefusal::InvalidLink)
    }
}
