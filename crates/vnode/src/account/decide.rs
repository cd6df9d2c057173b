//! Decides calls about an account.
//!
//! Every sign-in, by any method, passes [`Deciding::admit`], and every token of a session is granted by [`Deciding::grant`]. A
//! refused call changes nothing.

mod bots;
mod colleague;
mod credentials;
mod invitation;
mod links;
mod managed;
mod notifications;
mod profile;
mod recovery;
mod roles;
mod sign_on;
mod suspension;
mod token_session;

use iris_server_limits::{
    DEVICE_CODE_MS, LOGIN_SKEW_MS_MAX, RECOVERY_LINK_MS, SESSION_USE_INTERVAL_MS, SESSIONS_ENDED_KEPT_MAX,
    SESSIONS_ENDED_MAX, TOKEN_AHEAD_MS_MAX,
};
use iris_types::request::TokenInfo;
use iris_types::{DeviceId, ErrorCode, Refusal, Timestamp};

use super::answer::AccountAnswer;
use super::call::{AccountCall, NewSession};
use super::refusal::AccountRefusal;
use super::situation::Situation;
use super::state::{Account, DisplayName, SecretHash, Session};
use super::summary::Standing;
use super::withdraw::{Changes, account_event, check_use, end_sessions};
use crate::revocation::{Revocation, Revoked};
use crate::{UserState, attach};

/// Result of a call. The answer may leave only after the events are committed.
#[derive(Debug)]
pub struct Decision {
    pub answer: AccountAnswer,
    pub changes: Changes,
    /// Device that was removed, because it has signed out or to make room for another.
    pub removed: Option<DeviceId>,
}

/// Decides a call, and changes `state` accordingly.
pub fn decide(state: &mut UserState, call: AccountCall, situation: Situation<'_>) -> Decision {
    let now = situation.times.now;
    if let Some(devices) = &mut state.devices {
        devices.forget_revoked(situation.times.settled);
        devices.correct_dates(situation.times);
    }
    let mut deciding =
        Deciding { state, situation, now, changes: Changes::default(), removed: None, is_vouched_for: false };
    let answer = answer(&mut deciding, call).unwrap_or_else(AccountAnswer::Refused);
    Decision { answer, changes: deciding.changes, removed: deciding.removed }
}

fn answer(deciding: &mut Deciding<'_>, call: AccountCall) -> Decided<AccountAnswer> {
    let state = &*deciding.state;
    let was_known = state.is_known();
    let is_erased = state.account.as_ref().is_some_and(|account| account.is_erased);
    let done = |()| AccountAnswer::Done { was_known };
    match call {
        AccountCall::Erase { is_urgent } => deciding.erase(is_urgent).map(done),
        _ if is_erased && (call.is_for_operators() || call == AccountCall::ReadProfile) => {
            Err(AccountRefusal::Erased)
        }
        AccountCall::Invite { name, link } => deciding.invite(name, link, None).map(done),
        // A link would hand the user of a back-end to an administrator.
        AccountCall::Recover { .. } if state.account.as_deref().is_some_and(Account::is_implicit) => {
            Err(AccountRefusal::NoAccount)
        }
        AccountCall::Recover { link, maker } => deciding.set_link(link, maker, RECOVERY_LINK_MS).map(done),
        AccountCall::SetInvitationKey { link, invitation } => {
            deciding.set_invitation_key(link, invitation).map(done)
        }
        AccountCall::ExtendLink { link, maker } => deciding.extend_link(link, maker).map(done),
        AccountCall::Suspend => {
            deciding.suspend();
            Ok(done(()))
        }
        AccountCall::Resume => deciding.resume().map(done),
        AccountCall::ReadLink { link } => deciding.read_link(link),
        AccountCall::CheckLinkMaker { access_at, role } => {
            deciding.check_link_maker(access_at, role).map(done)
        }
        AccountCall::UseLink { link, credential, session } => deciding.use_link(link, credential, session),
        AccountCall::ReadCredentials => Ok(deciding.credentials()),
        AccountCall::SignIn { credentials_at, challenge, session } => {
            deciding.sign_in(credentials_at, challenge, session)
        }
        AccountCall::Renew { secret, device } => deciding.renew(secret, device.as_ref()),
        AccountCall::SignOut { secret } => {
            deciding.sign_out(secret);
            Ok(done(()))
        }
        AccountCall::CheckSession { secret } => {
            deciding.live_session(secret).map(|_| AccountAnswer::SignedIn)
        }
        AccountCall::OfferCode { secret, code } => deciding.offer_code(secret, code).map(done),
        AccountCall::UseCode { code, session, is_own_name } => deciding.use_code(code, session, is_own_name),
        AccountCall::Notifications(call) => deciding.notifications(call),
        AccountCall::SignOn(call) => deciding.sign_on_call(call),
        AccountCall::ReadProfile => Ok(deciding.profile()),
        AccountCall::Rename { name } => deciding.rename(name).map(done),
        AccountCall::RenameSelf { secret, name } => deciding.rename_self(secret, name).map(done),
        AccountCall::CheckSuspension { device } => deciding.check_suspension(&device).map(done),
        AccountCall::ReadRights { secret } => deciding.rights(secret),
        AccountCall::ReadSessions { secret } => deciding.sessions(secret),
        AccountCall::ConfirmOwner { secret } => deciding.confirm_owner(secret).map(done),
        AccountCall::Reauthenticate { secret, credentials_at, challenge } => {
            deciding.reauthenticate(secret, credentials_at, challenge)
        }
        AccountCall::ChangeCredentials { secret, change } => {
            deciding.change_credentials(secret, change).map(done)
        }
        AccountCall::ConvertPassword { from, to } => deciding.convert_password(from, to).map(done),
        AccountCall::ReadRecovery => Ok(deciding.recovery()),
        AccountCall::ChangeRecovery { secret, change } => deciding.change_recovery(secret, change),
        AccountCall::Create { name, role, link, maker } => {
            deciding.create(name, role, link, maker, was_known).map(done)
        }
        AccountCall::InviteWithRole { name, role, link } => {
            deciding.invite_with_role(name, role, link, None).map(done)
        }
        AccountCall::SetRole { role } => deciding.set_role(role).map(done),
        AccountCall::ReadSummary => deciding.summary(),
        AccountCall::UseToken { token, session_for } => deciding.use_token(&token, session_for),
        AccountCall::ReadStanding => Ok(AccountAnswer::Standing(Standing::of(state, deciding.now))),
        AccountCall::Colleague(call) => deciding.colleague_call(call),
        AccountCall::Bot(call) => deciding.bot_call(call),
        AccountCall::AsManager { bot, call } => deciding.manager_call(bot, call),
        // The worker carries out all other calls, because they are not about the account alone.
        _ => Err(Refusal::new(ErrorCode::WrongState).into()),
    }
}

type Decided<T> = Result<T, AccountRefusal>;

/// A decision in progress.
struct Deciding<'a> {
    state: &'a mut UserState,
    situation: Situation<'a>,
    now: Timestamp,
    changes: Changes,
    removed: Option<DeviceId>,
    /// `true` if the call brings a link or the word of the account's provider, so that no leaver check is needed.
    is_vouched_for: bool,
}

impl Deciding<'_> {
    /// Gives a name its account, unless the name has ever had an account, a device or a message. A user with tokens from a
    /// back-end has no account, and could otherwise be taken over. The caller has to store the account.
    fn create_account(&mut self, name: DisplayName) -> Decided<&mut Account> {
        let user = self.situation.user;
        if self.state.is_known() || iris_types::is_reserved(user) {
            return Err(AccountRefusal::Exists);
        }
        if user.as_bytes().iter().any(u8::is_ascii_uppercase) {
            return Err(AccountRefusal::CapitalLetters);
        }
        Ok(self.state.account.insert(Box::new(Account { name, ..Account::new(user) })))
    }

    fn credentials(&self) -> AccountAnswer {
        let account = self.state.account.as_deref();
        AccountAnswer::Credentials {
            list: account.map(|account| account.credentials.clone()).unwrap_or_default(),
            set_at: account.map_or(Timestamp(0), |account| account.credentials_at),
        }
    }

    fn sign_in(
        &mut self,
        credentials_at: Timestamp,
        challenge: Option<Timestamp>,
        new: NewSession,
    ) -> Decided<AccountAnswer> {
        if let Some(session) = self.session(new.secret) {
            return self.grant(&session); // The call is repeated.
        }
        self.check_proof(credentials_at, challenge)?;
        if self.active_account()?.is_unlock_only {
            return Err(AccountRefusal::StaleCredentials);
        }
        self.check_ended_sessions()?;
        let session = self.admit(new, self.now)?;
        let account = self.active_account()?;
        account.last_challenge = challenge.unwrap_or(account.last_challenge);
        self.store_account();
        self.grant(&session)
    }

    /// Checks that the edge has compared with the present credentials, and that a passkey's challenge is unused.
    fn check_proof(&mut self, credentials_at: Timestamp, challenge: Option<Timestamp>) -> Decided<()> {
        let (times, now) = (self.situation.times, self.now);
        let account = self.active_account()?;
        times.correct(&mut account.last_challenge, LOGIN_SKEW_MS_MAX);
        let is_stale = |at| at <= account.last_challenge || at > now.plus_millis(LOGIN_SKEW_MS_MAX);
        let is_replaced = account.credentials.is_empty() || account.credentials_at != credentials_at;
        if is_replaced || challenge.is_some_and(is_stale) {
            Err(AccountRefusal::StaleCredentials)
        } else {
            Ok(())
        }
    }

    fn offer_code(&mut self, secret: SecretHash, code: SecretHash) -> Decided<()> {
        self.check_fresh(secret)?;
        let expires_at = self.now.plus_millis(DEVICE_CODE_MS);
        self.change_session(secret, |session| session.code = Some((code, expires_at)))
    }

    fn use_code(&mut self, code: SecretHash, new: NewSession, is_own_name: bool) -> Decided<AccountAnswer> {
        if let Some(session) = self.session(new.secret) {
            return self.grant(&session); // The call is repeated.
        }
        let mut sessions = self.state.account.iter().flat_map(|account| &account.sessions);
        let offers =
            |session: &&Session| session.code.is_some_and(|(own, until)| own == code && self.now < until);
        let offering = sessions.find(offers).ok_or(AccountRefusal::InvalidLink)?.secret;
        if !is_own_name && self.state.devices.as_ref().is_some_and(|all| all.device(&new.device).is_some()) {
            return Err(AccountRefusal::DeviceExists);
        }
        self.check_ended_sessions()?;
        // A code proves only that somebody has another session, so this one is not fresh.
        let session = self.admit(new, Timestamp(0))?;
        self.change_session(offering, |session| session.code = None)?;
        self.grant(&session)
    }

    fn renew(&mut self, secret: SecretHash, device: Option<&DeviceId>) -> Decided<AccountAnswer> {
        // A use that is dated too early would end the session.
        let now = self.now.max(self.situation.times.expected);
        let Some(session) = self.session(secret) else {
            device.map_or(Ok(()), |device| self.state.check_device(device)).map_err(Refusal::new)?;
            return Err(AccountRefusal::NoSession);
        };
        let granted = self.grant(&session)?;
        if now.0.abs_diff(session.used_at.0) >= SESSION_USE_INTERVAL_MS && !self.situation.is_full {
            self.change_session(secret, |session| session.used_at = now)?;
        }
        Ok(granted)
    }

    fn sign_out(&mut self, secret: SecretHash) {
        let Some(Session { device, .. }) = self.session(secret) else { return }; // The session has ended before.
        self.end_sessions(|session| session.secret == secret);
        self.state.devices.get_or_insert_default().list.retain(|registered| registered.name != device);
        self.removed = Some(device);
        self.store_devices();
    }

    /// Adds a session, and registers its device, so that the user sees it and can revoke it. It replaces an earlier
    /// session of the device. The caller has checked a link, code or credential, and has to store the account.
    fn admit(&mut self, new: NewSession, authenticated_at: Timestamp) -> Decided<Session> {
        self.check_person()?;
        let (NewSession { device, secret, token }, now) = (new, self.now);
        let session = Session {
            device,
            secret,
            token,
            created_at: now,
            used_at: now,
            code: None,
            subscription: None,
            authenticated_at,
        };
        self.grant(&session)?;
        let adds_device = attach::is_further_device(self.state, &session.device);
        let devices = self.state.devices.get_or_insert_default();
        let removed =
            attach::register_device(devices, &session.device, self.situation.is_connected, self.now)
                .map_err(Refusal::new)?;
        self.changes.registration = adds_device.then(|| Revocation {
            user: self.situation.user.clone(),
            at: now,
            revoked: Revoked::Registration(session.device.clone()),
        });
        self.end_sessions(|other| other.device == session.device || Some(&other.device) == removed.as_ref());
        self.removed = removed;
        self.active_account()?.sessions.push(session.clone());
        self.store_devices();
        Ok(session)
    }

    /// Returns the answer that lets an edge issue a token to the session, unless that token would be refused.
    fn grant(&mut self, session: &Session) -> Decided<AccountAnswer> {
        let now = self.now;
        let (name, role) = self.active_account().map(|account| (account.name.clone(), account.role))?;
        self.state.check_device(&session.device).map_err(Refusal::new)?;
        // Tokens are dated in whole seconds.
        let at = Timestamp(now.0 - now.0 % 1_000);
        let is_revoked = |issued_at| {
            self.state.is_revoked(&TokenInfo {
                id: session.token,
                issued_at,
                expires_at: now,
                is_bound: true,
            })
        };
        if is_revoked(Timestamp(u64::MAX)) {
            return Err(AccountRefusal::NoSession);
        }
        check_use(session, self.situation.times)?;
        if is_revoked(at) {
            // All tokens were revoked a moment ago, together with those that are dated slightly ahead.
            return Err(Refusal::after(ErrorCode::Busy, 2 * TOKEN_AHEAD_MS_MAX as u32).into());
        }
        self.check_provider()?;
        Ok(AccountAnswer::Granted { device: session.device.clone(), name, at, role })
    }

    fn active_account(&mut self) -> Decided<&mut Account> {
        let account = self.state.account.as_deref_mut().ok_or(AccountRefusal::NoAccount)?;
        if account.is_suspended { Err(AccountRefusal::Suspended) } else { Ok(account) }
    }

    fn session(&self, secret: SecretHash) -> Option<Session> {
        self.state.account.as_ref()?.sessions.iter().find(|session| session.secret == secret).cloned()
    }

    /// Returns the session with this secret if it could get a token now.
    fn live_session(&mut self, secret: SecretHash) -> Decided<Session> {
        let session = self.session(secret).ok_or(AccountRefusal::NoSession)?;
        self.grant(&session).map(|_| session)
    }

    /// Changes the session with this secret if there is one, and stores the account.
    fn change_session(&mut self, secret: SecretHash, change: impl FnMut(&mut Session)) -> Decided<()> {
        self.active_account()?
            .sessions
            .iter_mut()
            .filter(|session| session.secret == secret)
            .for_each(change);
        self.store_account();
        Ok(())
    }

    /// Refuses a sign-in if so many sessions have ended lately that the list of their tokens is long.
    fn check_ended_sessions(&self) -> Decided<()> {
        let revoked = self.state.devices.as_ref().map_or(&[][..], |devices| &devices.revoked);
        let unexpired = revoked.iter().filter(|(_, expires_at)| *expires_at > self.now).count();
        let is_full = unexpired >= SESSIONS_ENDED_MAX || revoked.len() >= SESSIONS_ENDED_KEPT_MAX;
        if is_full { Err(Refusal::new(ErrorCode::RateLimited).into()) } else { Ok(()) }
    }

    fn end_sessions(&mut self, ends: impl FnMut(&Session) -> bool) {
        let ended = end_sessions(self.state, self.situation.user, (self.now, self.situation.chunk), ends);
        self.changes.events.extend(ended.events);
        self.changes.revocations.extend(ended.revocations);
    }

    fn report(&mut self, at: Timestamp, revoked: Revoked) {
        self.changes.revocations.push(Revocation { user: self.situation.user.clone(), at, revoked });
    }

    fn store_account(&mut self) {
        self.changes.events.extend(account_event(self.state, self.situation.user, self.situation.chunk));
    }

    fn store_devices(&mut self) {
        let Situation { user, chunk, .. } = self.situation;
        self.changes.events.extend(attach::devices_events(self.state, user, self.now, chunk));
    }
}
