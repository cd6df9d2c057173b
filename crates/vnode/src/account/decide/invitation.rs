//! Decides calls about an invitation link that has not been used yet.

use bytes::Bytes;
use iris_server_limits::INVITATION_LINK_MS;
use iris_types::limits::USER_KEY_BYTES_MAX;
use iris_types::{ErrorCode, Refusal};

use super::{Decided, Deciding};
use crate::account::{Account, AccountRefusal, LinkMaker, SecretHash};

impl Deciding<'_> {
    pub(super) fn set_invitation_key(&mut self, link: SecretHash, invitation: Bytes) -> Decided<()> {
        if !(1..=USER_KEY_BYTES_MAX).contains(&invitation.len()) {
            return Err(Refusal::new(ErrorCode::BadFrame).into());
        }
        let has_device_list = self.state.keys.as_ref().is_some_and(|keys| keys.has_device_list());
        let account = self.invited_account(link)?;
        if !has_device_list {
            account.invitation = Some(invitation);
            self.store_account();
        }
        Ok(())
    }

    pub(super) fn extend_link(&mut self, link: SecretHash, maker: Option<LinkMaker>) -> Decided<()> {
        let expires_at = self.now.plus_millis(INVITATION_LINK_MS);
        let account = self.invited_account(link)?;
        // The bot knows its link, so that link must not pass for another's.
        if account.has_link_of_manager() {
            return Err(AccountRefusal::InvalidLink);
        }
        if let Some(link) = &mut account.link {
            link.expires_at = expires_at;
            link.maker = maker;
        }
        self.store_account();
        Ok(())
    }

    /// Returns the account if it has no credentials, and if `secret` is that of its link, expired or not.
    fn invited_account(&mut self, secret: SecretHash) -> Decided<&mut Account> {
        let account = self.active_account()?;
        if account.can_sign_in() {
            return Err(AccountRefusal::Exists);
        }
        let is_its_link = account.link.as_ref().is_some_and(|link| link.secret == secret);
        if is_its_link { Ok(account) } else { Err(AccountRefusal::InvalidLink) }
    }
}
