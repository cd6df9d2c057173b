//! Presence of users, reported to those who watch them and are allowed to see it. A watch is a lease that the watcher's
//! vnode renews, so neither side has to clean up after a crash of the other.

use std::collections::BTreeMap;

use iris_server_limits::{
    CATCH_UP_MS, HIDDEN_WATCHERS_MAX, PRESENCE_QUERY_MS_MAX, REGISTRATION_MS_MAX, WATCH_LEASE_MS,
    WATCHERS_MAX,
};
use iris_types::planted::{Bug, is_planted};
use iris_types::request::{Answer, ConnectionId};
use iris_types::shedding::Class;
use iris_types::{
    Audience, ConversationId, ErrorCode, Flags, MembershipStatus, Monotonic, Presence, PresenceState,
    PresenceTarget, Settings, Timestamp, UserId,
};
use iris_vnode::ChunkNumber;

use crate::admission::overload::sheds;
use crate::answers::{answer_caller, refuse};
use crate::commands::{Caller, PresenceRequest, UserCommand};
use crate::context::Context;
use crate::ephemeral::{Ephemeral, PresenceQueryItem, WatchPresence};
use crate::loading::user_conversations::{missing_user_conversation, wait_with};
use crate::memory::refs::UserRef;
use crate::memory::users::CachedUser;
use crate::memory::vnodes::Vnodes;
use crate::output::Output;
use crate::presence::queries::{answer_lookup, refuse_late_queries};
use crate::presence::state::{ConnectionSubscriptions, WatchKey, WatcherLease};
use crate::routing::send_to_user;

/// Text of the defect that is reported if the user of a presence request is not in memory.
const NO_USER: &str = "a presence request of a user who is not in memory";

/// Number of renewals of a watch per lease period. With 2, a watch is renewed when half of its lease has passed.
const RENEWALS: u64 = 2;

impl CachedUser {
    pub(crate) fn presence(&self, now: Timestamp) -> PresenceState {
        if !self.sessions.is_empty() {
            return PresenceState::Online;
        }
        let stored =
            self.state.as_ref().and_then(|state| state.devices.as_ref()).map(|devices| devices.last_seen);
        match self.seen.max(stored.unwrap_or_default()) {
            // The clock may have been set back in the meantime.
            seen if seen.0 > 0 => PresenceState::LastSeen(seen.min(now)),
            _ => PresenceState::Hidden,
        }
    }

    /// Returns `true` if at least one watcher may see the user's presence.
    pub(crate) fn is_watched(&self) -> bool {
        self.watchers.values().any(|lease| lease.shows)
    }

    /// Adds a watcher of this user's presence, or renews the watcher's lease. If the user has too many watchers, a new
    /// one is not added, and learns the presence only at each renewal. The limit is lower for a watcher who may not see
    /// the presence, because any user can create such watches by naming arbitrary groups.
    fn lease(&mut self, key: WatchKey, lease: WatcherLease, mono: Monotonic) {
        if !self.watchers.contains_key(&key) {
            let count = self.watchers.len();
            if count >= WATCHERS_MAX || count.is_power_of_two() {
                self.watchers.retain(|_, lease| lease.until > mono);
            }
            let bound = if lease.shows { WATCHERS_MAX } else { HIDDEN_WATCHERS_MAX };
            if self.watchers.len() >= bound {
                return;
            }
        }
        self.watchers.insert(key, lease);
    }

    fn watched(&self) -> impl Iterator<Item = PresenceTarget> {
        let known = self.watching.iter().flat_map(|watching| watching.items.keys());
        known.map(|(user, group)| PresenceTarget { user: user.clone(), group: *group })
    }

    /// Returns the number of users whom the user's connections watch, counted for each connection.
    pub(crate) fn watched_count(&self) -> usize {
        self.watching.iter().map(|watching| watching.items.len()).sum()
    }

    /// Removes the watches of a closed connection.
    pub(crate) fn end_watching(&mut self, session: ConnectionId) {
        self.watching.retain(|watching| watching.session != session);
    }
}

/// Handles a request to watch the presence of the users in `watched`. They replace all users whom the caller's
/// connection has watched before.
pub(crate) fn watch(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: Caller,
    watched: Vec<PresenceTarget>,
) {
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NO_USER) };
    user.watching.retain(|watching| watching.session != caller.session);
    if !user.sessions.iter().any(|session| session.id == caller.session) {
        return refuse(cx, &caller, ErrorCode::WrongState, ChunkNumber::default());
    }
    let session = caller.session;
    if !watched.is_empty() {
        let items = watched.iter().map(|one| ((one.user.clone(), one.group), None)).collect();
        user.watching.push(ConnectionSubscriptions { session, items, unanswered: BTreeMap::new() });
        plan_renewal(vnodes, cx, slot);
    }
    answer_caller(cx, &caller, Answer::Done, ChunkNumber::default());
    for watched in watched {
        ask_presence(vnodes, cx, slot, PresenceRequest { watched, lookup: None });
    }
}

/// Asks for another user's presence on behalf of the user in `slot`. Presence is shared only mutually: if the other
/// user may not see the asking user's presence, the result is `Hidden`, and the other user's vnode is not asked.
pub(crate) fn ask_presence(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, request: PresenceRequest) {
    let Some(user) = vnodes.users.get(slot).map(|user| user.user.clone()) else { return cx.defect(NO_USER) };
    let PresenceRequest { watched: PresenceTarget { user: other, group }, lookup } = &request;
    let (other, group, lookup) = (other.clone(), *group, *lookup);
    match may_see_presence(vnodes, cx, slot, &other, group) {
        Err(conversation) => wait_with(vnodes, cx, slot, conversation, UserCommand::AskPresence(request)),
        Ok(false) => presence_received(vnodes, cx, &user, (&other, group), PresenceState::Hidden, lookup),
        Ok(true) => {
            if lookup.is_none() && cx.config.cells.count() > 1 {
                expect_answer(vnodes, cx, slot, &(other.clone(), group));
            }
            let watch = WatchPresence { watcher: user, user: other.clone(), group, lookup };
            send_to_user(cx, &other, Ephemeral::Watch(watch));
        }
    }
}

/// Notes that the watch `key` of the user in `slot` waits for an answer, which may have to come from another cell. If an earlier request has got
/// none, the presence is unknown, and the watching connections are told `Hidden`, which says nothing about it.
fn expect_answer(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, key: &WatchKey) {
    for watching in vnodes.users.get_mut(slot).into_iter().flat_map(|user| &mut user.watching) {
        // Another connection of the user watches.
        let Some(last) = watching.items.get_mut(key) else { continue };
        let since = *watching.unanswered.entry(key.clone()).or_insert(cx.clocks.mono);
        let state = PresenceState::Hidden;
        if since.plus_millis(PRESENCE_QUERY_MS_MAX) <= cx.clocks.mono && last.replace(state) != Some(state) {
            let presence = Presence { user: key.0.clone(), state };
            cx.outputs.push(Output::Presence { session: watching.session, presence });
        }
    }
}

/// Answers a request for the presence of the user in `slot`, with `Hidden` if the asking user may not see it. For a
/// watch, also registers the watcher or renews the watcher's lease.
pub(crate) fn show_presence(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, watch: WatchPresence) {
    let shows = match may_see_presence(vnodes, cx, slot, &watch.watcher, watch.group) {
        Ok(shows) => shows,
        Err(conversation) => {
            return wait_with(vnodes, cx, slot, conversation, UserCommand::ShowPresence(watch));
        }
    };
    let now = cx.clocks.now;
    let mono = cx.clocks.mono;
    let until = mono.plus_millis(WATCH_LEASE_MS);
    let Some(user) = vnodes.users.get_mut(slot) else { return cx.defect(NO_USER) };
    let state = if shows { user.presence(now) } else { PresenceState::Hidden };
    let WatchPresence { watcher, user: of, group, lookup } = watch;
    if lookup.is_none() {
        user.lease((watcher.clone(), group), WatcherLease { until, shows }, mono);
    }
    send_to_user(cx, &watcher.clone(), Ephemeral::Presence { to: watcher, of, group, state, lookup });
}

/// Returns `true` if `other` may see the presence of the user in `slot`. `group` is the common group that makes them
/// contacts, or `None` for their direct conversation. If a user conversation has to be loaded first, starts the read
/// and returns its id as the error.
fn may_see_presence(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    other: &UserId,
    group: Option<ConversationId>,
) -> Result<bool, ConversationId> {
    let loaded = vnodes.users.get(slot).and_then(|user| Some((&user.user, user.state.as_ref()?.settings)));
    // The settings forbid it, or are not loaded.
    let Some((user, Settings { last_seen: audience, .. })) =
        loaded.filter(|(_, settings)| settings.last_seen != Audience::Nobody)
    else {
        return Ok(false);
    };
    let direct = ConversationId::direct(user, other);
    let all = [Some(direct), group];
    let all: Vec<ConversationId> = all.into_iter().flatten().collect();
    if let Some(missing) = missing_user_conversation(vnodes, cx, slot, &all) {
        return Err(missing);
    }
    let known = |conversation| vnodes.users.get(slot)?.conversations.get(&conversation);
    if known(direct).is_some_and(|known| known.state.flags.has(Flags::BLOCKED)) {
        return Ok(false);
    }
    let is_contact = match group {
        Some(group) => known(group)
            .and_then(|known| known.listed)
            .is_some_and(|listed| listed.standing == MembershipStatus::Member),
        None => known(direct)
            .is_some_and(|known| known.listed.is_some_and(|listed| known.state.is_mutual(listed.last))),
    };
    Ok(is_contact || audience == Audience::Everybody)
}

/// Handles the presence of the user `of` at the vnode of the user `to`, who has asked for it. If `lookup` is set, adds
/// it to that one-time query. Otherwise sends it, if it has changed, to the connections of `to` that watch `of` through
/// the same `group`; the permission may differ for another group.
pub(crate) fn presence_received(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    to: &UserId,
    (of, group): (&UserId, Option<ConversationId>),
    state: PresenceState,
    lookup: Option<PresenceQueryItem>,
) {
    if let Some(lookup) = lookup {
        return answer_lookup(cx, lookup, state);
    }
    let Some(slot) = vnodes.user_index.get(to).copied() else { return }; // The watcher has gone offline.
    // The other user's vnode may not know the latest settings of the watcher.
    let is_mutual =
        state == PresenceState::Hidden || may_see_presence(vnodes, cx, slot, of, group) != Ok(false);
    let state = if is_mutual { state } else { PresenceState::Hidden };
    let (mut outputs, known) = (Vec::new(), (of.clone(), group));
    for watching in vnodes.users.get_mut(slot).into_iter().flat_map(|user| &mut user.watching) {
        watching.unanswered.remove(&known);
        if let Some(last) = watching.items.get_mut(&known)
            && last.replace(state) != Some(state)
        {
            let presence = Presence { user: of.clone(), state };
            outputs.push(Output::Presence { session: watching.session, presence });
        }
    }
    cx.outputs.extend(outputs);
}

/// Sends the current presence of the user in `slot` to all watchers who may see it. Under overload they learn it only
/// when they renew their watches.
pub(crate) fn notify_watchers(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    let now = cx.clocks.now;
    let mono = cx.clocks.mono;
    let Some(user) = vnodes.users.get_mut(slot) else { return }; // Users who are watched are in memory.
    user.watchers.retain(|_, lease| lease.until > mono);
    if !user.is_watched() || sheds(cx, Class::Presence) {
        return;
    }
    let (of, state) = (user.user.clone(), user.presence(now));
    let may_know = |(key, lease): (&WatchKey, &WatcherLease)| lease.shows.then(|| key.clone());
    let watchers: Vec<_> = user.watchers.iter().filter_map(may_know).collect();
    for (to, group) in watchers {
        send_to_user(cx, &to.clone(), Ephemeral::Presence { to, of: of.clone(), group, state, lookup: None });
    }
}

/// Decides again who may see this user's presence, and whose presence this user may see. With `about`, considers only
/// that other user.
pub(crate) fn reevaluate_presence(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    about: Option<&UserId>,
) {
    let mono = cx.clocks.mono;
    // Users who are watched, or have connections that watch, are in memory.
    let Some(user) = vnodes.users.get_mut(slot) else { return };
    let concerned = |other: &UserId| about.is_none_or(|about| about == other);
    let name = user.user.clone();
    user.watchers.retain(|_, lease| lease.until > mono);
    let mut watchers = Vec::new();
    for ((watcher, group), lease) in &mut user.watchers {
        if concerned(watcher) {
            // Hidden until the check is finished, because that may have to read rows.
            lease.shows = false;
            let (watcher, user) = (watcher.clone(), name.clone());
            watchers.push(WatchPresence { watcher, user, group: *group, lookup: None });
        }
    }
    let watched: Vec<PresenceTarget> = user.watched().filter(|one| concerned(&one.user)).collect();
    for watch in watchers {
        show_presence(vnodes, cx, slot, watch);
    }
    for watched in watched {
        ask_presence(vnodes, cx, slot, PresenceRequest { watched, lookup: None });
    }
}

/// Renews watches that are due, and refuses queries that got no answer in time.
pub(crate) fn maintain_presence(vnodes: &mut Vnodes, cx: &mut Context) {
    while let Some((at, slot)) = cx.presence_queries.renewals.first().copied()
        && at <= cx.clocks.mono
    {
        cx.presence_queries.renewals.pop_first();
        if let Some(user) = vnodes.users.get_mut(slot) {
            user.is_renewal_scheduled = false;
            let watched = user.watched().collect();
            renew_watches(vnodes, cx, slot, watched);
        }
    }
    refuse_late_queries(cx);
}

fn renew_watches(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, all: Vec<PresenceTarget>) {
    if all.is_empty() || is_planted(Bug::LeaseNotRenewed) {
        return;
    }
    plan_renewal(vnodes, cx, slot);
    if sheds(cx, Class::Presence) {
        return;
    }
    for watched in all {
        ask_presence(vnodes, cx, slot, PresenceRequest { watched, lookup: None });
    }
}

/// Renews all watches within [`CATCH_UP_MS`], so that watchers learn the changes that overload has kept from them.
pub(crate) fn hurry_renewals(cx: &mut Context) {
    let now = cx.clocks.mono;
    let renewals = &mut cx.presence_queries.renewals;
    *renewals = std::mem::take(renewals)
        .into_iter()
        .map(|(at, slot)| (at.min(now.plus_millis(slot.spread(CATCH_UP_MS))), slot))
        .collect();
}

/// Restores the watches of a connection that an edge has registered, for example after the worker has restarted. The
/// presence of the watched users is requested only after a delay. By then their connections are registered too, so that
/// they do not appear offline.
pub(crate) fn resume_watches(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    session: ConnectionId,
    watched: Vec<PresenceTarget>,
) {
    if let Some(user) = vnodes.users.get_mut(slot).filter(|_| !watched.is_empty()) {
        let items = watched.into_iter().map(|one| ((one.user, one.group), None)).collect();
        user.watching.push(ConnectionSubscriptions { session, items, unanswered: BTreeMap::new() });
        plan_renewal_in(vnodes, cx, slot, REGISTRATION_MS_MAX);
    }
}

/// Schedules the next renewal of the watches of a user's connections, early enough that their leases do not expire.
fn plan_renewal(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef) {
    plan_renewal_in(vnodes, cx, slot, WATCH_LEASE_MS / RENEWALS);
}

/// Schedules a renewal of the watches of a user's connections in `delay_ms` milliseconds, unless one is scheduled
/// already. This keeps it at one timer per user, however often the watches change.
fn plan_renewal_in(vnodes: &mut Vnodes, cx: &mut Context, slot: UserRef, delay_ms: u64) {
    let at = cx.clocks.mono.plus_millis(delay_ms);
    if let Some(user) = vnodes.users.get_mut(slot)
        && !std::mem::replace(&mut user.is_renewal_scheduled, true)
    {
        cx.presence_queries.renewals.insert((at, slot));
    }
}
