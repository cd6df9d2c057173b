//! Decides the revocation of tokens by an operator.

use iris_server_limits::TOKEN_AHEAD_MS_MAX;
use iris_types::{Timestamp, UserId};

use crate::events::Event;
use crate::{ChunkNumber, Times, UserState, attach};

/// Revokes all tokens of the user that were issued up to now. Tokens may be dated up to [`TOKEN_AHEAD_MS_MAX`] in the
/// future, because the clock of their issuer may be ahead. Those are revoked, too.
pub fn revoke_user(state: &mut UserState, user: &UserId, times: Times, chunk: ChunkNumber) -> Event {
    let devices = state.devices.get_or_insert_default();
    devices.correct_dates(times);
    devices.revoked_before = devices.revoked_before.max(times.latest().plus_millis(TOKEN_AHEAD_MS_MAX));
    attach::devices_event(state, user, times.now, chunk)
}

/// Revokes the token with the id `token`, and returns the event that stores this. `expires_at` is the token's expiry.
/// The revocation is forgotten `REVOKED_TOKENS_KEPT_MS` after it.
pub fn revoke_token(
    state: &mut UserState,
    user: &UserId,
    (token, expires_at): ([u8; 16], Timestamp),
    now: Timestamp,
    chunk: ChunkNumber,
) -> Event {
    let devices = state.devices.get_or_insert_default();
    match devices.revoked.iter_mut().find(|(id, _)| *id == token) {
        // The tokens of a session share their id, and expire at different times.
        Some((_, known)) => *known = expires_at.max(*known),
        None => devices.revoked.push((token, expires_at)),
    }
    attach::devices_event(state, user, now, chunk)
}
