//! Gives out the invitation key of a user who has no device list: that of the user's link, or else one whose secret the
//! server holds.
//!
//! A held secret is the shared value [`HELD_SECRET_VALUE`]. So it is moved, backed up and erased like the others, and the
//! user's first device reads and deletes it with the usual requests.

use std::fmt;

use bytes::Bytes;
use iris_types::UserId;
use iris_types::keys::{HELD_SECRET_VALUE, SharedValue};

use super::rows::{self, KeyRows};
use super::{Situation, Undecided, change, shared_values};
use crate::UserState;
use crate::events::Event;

/// Function that returns the public invitation for a held secret. The server's program supplies the cryptography.
pub type InvitationOf = fn(&[u8; 32]) -> Vec<u8>;

/// The users for whom a server holds first keys, and the conversations that these serve.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Holding {
    /// `true` if any user gets a key. Otherwise only those do whom a bot manages.
    pub is_for_everybody: bool,
    /// `true` if a managed user's key also serves the groups that the managing bot has created.
    pub serves_groups: bool,
}

impl Holding {
    /// The rule of release 0.3: any user, and only direct conversations.
    pub const DIRECT: Self = Self { is_for_everybody: true, serves_groups: false };

    /// Returns the bot in whose groups the user's key serves.
    #[must_use]
    pub fn groups_of(self, state: &UserState) -> Option<&UserId> {
        manager(state).filter(|_| self.serves_groups)
    }
}

fn manager(state: &UserState) -> Option<&UserId> {
    Some(&state.account.as_ref()?.manager.as_ref()?.bot)
}

/// Means with which a server holds first keys.
#[derive(Clone, Copy)]
pub struct FirstKeys<'a> {
    pub invitation_of: InvitationOf,
    pub holding: Holding,
    /// Random bytes for a new secret. `None` if the request may not make one.
    pub new_secret: Option<&'a [u8; 32]>,
}

/// An invitation, and the events that have to be committed before it is given out.
#[derive(Default)]
pub(super) struct Offer {
    pub(super) invitation: Option<Bytes>,
    pub(super) serves_groups_of: Option<UserId>,
    pub(super) events: Vec<Event>,
}

/// Returns the invitation of a user who has no device list. Makes a held secret if the situation has one for that.
pub(super) fn offer(
    state: &mut UserState,
    rows: &KeyRows,
    situation: Situation<'_>,
) -> Result<Offer, Undecided> {
    let account = state.account.as_deref();
    if account.is_some_and(|account| account.is_suspended) {
        return Ok(Offer::default());
    }
    if let Some(invitation) = account.and_then(|account| account.offered_invitation(situation.now)) {
        return Ok(Offer { invitation: Some(invitation.clone()), ..Offer::default() });
    }
    // A login shows that the user's own keys are on their way, or that the user does not encrypt.
    let has_logged_in = state.devices.as_ref().is_some_and(|devices| devices.last_seen.0 > 0);
    let is_covered =
        |first_keys: &FirstKeys<'_>| first_keys.holding.is_for_everybody || manager(state).is_some();
    let Some(first_keys) = situation.first_keys.filter(|it| !has_logged_in && is_covered(it)) else {
        return Ok(Offer::default());
    };
    let serves_groups_of = first_keys.holding.groups_of(state).cloned();
    let name = Bytes::from_static(HELD_SECRET_VALUE.as_bytes());
    let invitation_of = |secret: &[u8; 32]| Some(Bytes::from((first_keys.invitation_of)(secret)));
    let stored = rows.stored(&rows::shared_value_key(situation.user, &name))?;
    if let Some(secret) = stored.and_then(|bytes| <[u8; 32]>::try_from(&bytes[..]).ok()) {
        return Ok(Offer { invitation: invitation_of(&secret), serves_groups_of, events: Vec::new() });
    }
    let Some(secret) = first_keys.new_secret else { return Ok(Offer::default()) };
    let value = SharedValue { name, bytes: Bytes::copy_from_slice(secret) };
    let events = shared_values::events(&value, rows, situation.user)?;
    if let Some(refusal) = situation.write_refusal {
        return Err(Undecided::Refused(refusal));
    }
    change(state, situation.chunk);
    Ok(Offer { invitation: invitation_of(secret), serves_groups_of, events })
}

impl fmt::Debug for FirstKeys<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("FirstKeys(..)")
    }
}
