//! Ends sessions, and collects the events and revocations of a change.

use iris_server_limits::{SESSION_IDLE_MS_MAX, SESSION_TOKEN_S, TOKEN_AHEAD_MS_MAX};
use iris_types::{ErrorCode, Refusal, Timestamp, UserId};

use super::refusal::AccountRefusal;
use super::state::Session;
use crate::events::Event;
use crate::revocation::{Revocation, Revoked};
use crate::{ChunkNumber, Times, UserState, revoke_tokens};

/// Changes of a user that have to be committed in one chunk.
#[derive(Debug, Default)]
pub struct Changes {
    pub events: Vec<Event>,
    /// Rights that the events withdraw. They are reported after the commit, so that a restore cannot give them back.
    pub revocations: Vec<Revocation>,
    /// Record of a further device. It is reported too, so that the device can be revoked after a restore.
    pub registration: Option<Revocation>,
}

/// Refuses a session that has not been used for too long. If only a doubtful clock says so, the refusal is temporary, because
/// a client forgets a session that has ended.
pub(super) fn check_use(session: &Session, times: Times) -> Result<(), AccountRefusal> {
    let is_idle = |now: Timestamp| now.millis_since(session.used_at) > SESSION_IDLE_MS_MAX;
    if is_idle(times.expected) {
        Err(AccountRefusal::NoSession)
    } else if is_idle(times.now) {
        Err(Refusal::new(ErrorCode::Unavailable).into())
    } else {
        Ok(())
    }
}

/// Ends the sessions that `ends` selects, and revokes their tokens. After the commit, the caller has to close the
/// connections that use these tokens.
pub fn end_sessions(
    state: &mut UserState,
    user: &UserId,
    (now, chunk): (Timestamp, ChunkNumber),
    mut ends: impl FnMut(&Session) -> bool,
) -> Changes {
    let mut changes = Changes::default();
    let Some(account) = &mut state.account else { return changes };
    let ended: Vec<Session> = account.sessions.extract_if(.., |session| ends(session)).collect();
    let (mut devices, has_changed) = (None, !ended.is_empty());
    for session in ended {
        if session.is_of_token() {
            continue; // Its token is not the session's own, and other devices may share that id.
        }
        if state.check_device(&session.device).is_err() {
            continue; // Its tokens are refused with `device_revoked`, at which the web client deletes its messages.
        }
        // The last use is later than now if the clock was set back.
        let last_token_at = now.max(session.used_at).plus_millis(TOKEN_AHEAD_MS_MAX);
        let (id, expires_at) = (session.token, last_token_at.plus_millis(SESSION_TOKEN_S * 1_000));
        // Each event contains the whole row, so the last one is enough.
        devices = Some(revoke_tokens::revoke_token(state, user, (id, expires_at), now, chunk));
        let revoked = Revoked::Token { id, expires_at };
        changes.revocations.push(Revocation { user: user.clone(), at: now, revoked });
    }
    if has_changed {
        changes.events.extend(devices.into_iter().chain(account_event(state, user, chunk)));
    }
    changes
}

/// Returns the event that stores the user's account, `None` if the user has none.
pub(crate) fn account_event(state: &mut UserState, user: &UserId, chunk: ChunkNumber) -> Option<Event> {
    let account = state.account.as_ref()?.encode();
    state.last_change = chunk;
    state.devices_last_change = chunk;
    Some(Event::Account { user: user.clone(), account })
}
