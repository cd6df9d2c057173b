//! Decides calls that give, withdraw or read a role.

use iris_types::{ErrorCode, Refusal, Timestamp};

use super::{Decided, Deciding};
use crate::account::{
    AccountAnswer, AccountRefusal, DisplayName, LinkMaker, Role, Scope, SecretHash, Summary,
};
use crate::revocation::Revoked;

impl Deciding<'_> {
    pub(super) fn create(
        &mut self,
        name: DisplayName,
        role: Role,
        link: SecretHash,
        maker: Option<LinkMaker>,
        was_known: bool,
    ) -> Decided<()> {
        if self.account_of_link(link).is_ok() {
            return Ok(()); // The call is repeated.
        }
        if was_known {
            return Err(AccountRefusal::Exists);
        }
        self.invite_with_role(Some(name), role, link, maker)
    }

    pub(super) fn invite_with_role(
        &mut self,
        name: Option<DisplayName>,
        role: Role,
        link: SecretHash,
        maker: Option<LinkMaker>,
    ) -> Decided<()> {
        self.invite(name, link, maker)?;
        if self.active_account()?.role == role { Ok(()) } else { self.store_role(role) }
    }

    /// Sets the role of a person. A promotion ends every way in that a bot has had.
    pub(super) fn set_role(&mut self, role: Role) -> Decided<()> {
        self.check_person()?;
        let now = self.now;
        let account = self.state.account.as_deref_mut().ok_or(AccountRefusal::NoAccount)?;
        // An administrator may have made the link, and could become an owner with it.
        if role == Role::Owner && account.role < role && account.link.take().is_some() {
            let at = account.next_change(now);
            self.report(at, Revoked::Link);
        }
        self.store_role(role)
    }

    /// Checks that the session is an owner's, and changes the account's date. Every removal of this owner that has read
    /// the date before is then refused: see [`crate::account::AccountCall::OnBehalf`].
    pub(super) fn confirm_owner(&mut self, secret: SecretHash) -> Decided<()> {
        self.live_session(secret)?;
        let now = self.now;
        let account = self.active_account()?;
        if account.role != Role::Owner {
            return Err(Refusal::new(ErrorCode::NotAllowed).into());
        }
        account.next_change(now);
        self.store_account();
        Ok(())
    }

    pub(super) fn rights(&mut self, secret: SecretHash) -> Decided<AccountAnswer> {
        let fresh_for_ms = self.live_session(secret)?.fresh_for_ms(self.now);
        let account = self.active_account()?;
        Ok(AccountAnswer::Rights { role: account.role, fresh_for_ms, access_at: account.access_at() })
    }

    pub(super) fn sessions(&mut self, secret: SecretHash) -> Decided<AccountAnswer> {
        self.live_session(secret)?;
        let devices = self.active_account()?.sessions.iter().map(|session| session.device.clone());
        Ok(AccountAnswer::Sessions { devices: devices.collect() })
    }

    pub(super) fn check_link_maker(&mut self, access_at: Timestamp, opened: Role) -> Decided<()> {
        let now = self.now;
        let maker = self.active_account().map_err(|_| AccountRefusal::InvalidLink)?;
        if let Some(bot) = &maker.bot {
            let key = bot.valid_keys(now).find(|key| key.created_at == access_at);
            let may_open =
                opened == Role::Standard && key.is_some_and(|key| key.scopes.contains(Scope::UsersSignIn));
            return if may_open { Ok(()) } else { Err(AccountRefusal::InvalidLink) };
        }
        // A restore removes credentials that were replaced after the backup, and leaves their date.
        let has_same_access = maker.access_at() == access_at && maker.can_sign_in();
        let has_role = maker.role >= opened.max(Role::Administrator);
        if !has_same_access || !has_role {
            return Err(AccountRefusal::InvalidLink);
        }
        // Otherwise a leaver could come back with an own invitation.
        match self.check_provider() {
            Err(AccountRefusal::ProviderRequired) => Err(AccountRefusal::InvalidLink),
            checked => checked,
        }
    }

    pub(super) fn summary(&self) -> Decided<AccountAnswer> {
        let summary = Summary::of(self.state, &self.situation).ok_or(AccountRefusal::NoAccount)?;
        Ok(AccountAnswer::Summary(summary))
    }

    fn store_role(&mut self, role: Role) -> Decided<()> {
        if role > Role::Standard {
            self.lock_bots_out();
        }
        let account = self.state.account.as_deref_mut().ok_or(AccountRefusal::NoAccount)?;
        let at = account.next_change(self.now);
        (account.role, account.role_at) = (role, at);
        // This is reported also if the role was no greater before, so that repeating a command makes up for a lost report.
        if role < Role::Owner {
            self.report(at, Revoked::RolesAbove(role));
        }
        self.store_account();
        Ok(())
    }
}
