//! Decides the calls of a device that has a token and no session's secret.

use iris_server_limits::FRESH_SESSION_MS;
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp};

use super::{Decided, Deciding};
use crate::account::{Account, AccountAnswer, AccountRefusal, PresentedToken, SecretHash, Session};

impl Deciding<'_> {
    /// Checks a token, and gives `session_for` its token session.
    ///
    /// A token counts as a fresh proof only for a user who has no other. Otherwise it would get around the re-authentication.
    pub(super) fn use_token(
        &mut self,
        token: &PresentedToken,
        session_for: Option<DeviceId>,
    ) -> Decided<AccountAnswer> {
        self.check_token(token.id, token.issued_at, token.device.as_ref())?;
        self.check_person()?;
        let empty = Account::new(self.situation.user);
        let account = self.state.account.as_deref().unwrap_or(&empty);
        if account.is_suspended {
            return Err(AccountRefusal::Suspended);
        }
        let is_fresh = !account.can_sign_in();
        let role = account.role;
        let access_at = account.access_at();
        let fresh_for_ms = match session_for {
            Some(device) => self.keep_token_session(token, device, is_fresh)?,
            None if is_fresh => FRESH_SESSION_MS as u32,
            None => 0,
        };
        Ok(AccountAnswer::Rights { role, fresh_for_ms, access_at })
    }

    /// Stores the token session of a device. Returns the time for which it is fresh.
    fn keep_token_session(
        &mut self,
        token: &PresentedToken,
        device: DeviceId,
        is_fresh: bool,
    ) -> Decided<u32> {
        let now = self.now;
        self.state.check_device(&device).map_err(Refusal::new)?;
        // The list of devices bounds the sessions, and a device that leaves it takes its session along.
        let is_registered = self.state.devices.as_ref().is_some_and(|all| all.device(&device).is_some());
        if !is_registered || token.device.as_ref().is_some_and(|bound| *bound != device) {
            return Err(Refusal::new(ErrorCode::UnknownDevice).into());
        }
        let mut sessions = self.state.account.iter().flat_map(|account| &account.sessions);
        let former = sessions.find(|session| session.device == device).cloned();
        if former.as_ref().is_some_and(|former| !former.is_of_token()) {
            return Err(AccountRefusal::NoSession);
        }
        let mut session = former.unwrap_or_else(|| Session {
            secret: SecretHash::of_token_session(&device),
            device,
            token: token.id,
            created_at: now,
            used_at: now,
            code: None,
            authenticated_at: Timestamp(0),
            subscription: None,
        });
        session.token = token.id;
        session.used_at = now;
        if is_fresh {
            session.authenticated_at = now;
        }
        // The session is checked before it is stored, because a refused call changes nothing.
        if self.state.account.is_some() {
            self.grant(&session)?;
        }
        let user = self.situation.user;
        let implicit = || Box::new(Account { is_made_by_token: true, ..Account::new(user) });
        let account = self.state.account.get_or_insert_with(implicit);
        account.sessions.retain(|other| other.device != session.device);
        let fresh_for_ms = session.fresh_for_ms(now);
        account.sessions.push(session);
        self.store_account();
        Ok(fresh_for_ms)
    }
}
