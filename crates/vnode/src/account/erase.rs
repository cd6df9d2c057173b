//! Erases a user. The account's row stays, empty and suspended for ever, so that the name is never given out again.

use iris_types::{Settings, Timestamp, UserId};

use super::state::Account;
use super::withdraw::account_event;
use crate::events::{Event, SkippedEvent};
use crate::{ChunkNumber, RevokedDevices, UserState, attach, deliver, settings};

/// Removes the user's display name, role, credentials, sessions, devices, settings and inbox entries. Returns the events,
/// which have to be committed in one chunk. `at` is the date of the erasure. The caller has to remove the rows of the
/// user's keys afterwards, with [`crate::user_keys::erase_rows`].
pub(crate) fn erase(
    state: &mut UserState,
    user: &UserId,
    (at, now): (Timestamp, Timestamp),
    chunk: ChunkNumber,
) -> Vec<Event> {
    let account = Account { is_suspended: true, is_erased: true, changed_at: at, ..Account::new(user) };
    (state.account, state.devices, state.settings) = (Some(Box::new(account)), None, Settings::default());
    state.quiet_hours = None;
    let mut events = Vec::from(attach::devices_events(state, user, now, chunk));
    events.extend(account_event(state, user, chunk));
    events.push(Event::Settings { user: user.clone(), settings: settings::encode(state.settings, None) });
    if state.revoked.take().is_some() {
        events
            .push(Event::RevokedDevices { user: user.clone(), revoked: RevokedDevices::default().encode() });
    }
    events.extend(state.keys.as_mut().map(|keys| keys.erase(user, chunk)));
    let skipped = deliver::next_offset(state, chunk).map(|up_to| SkippedEvent { user: user.clone(), up_to });
    events.extend(skipped.map(Event::Skipped));
    events
}
