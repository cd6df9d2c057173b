//! Reads the presence of several users once, without watching them.

use iris_server_limits::{PRESENCE_QUERIES_MAX, PRESENCE_QUERY_MS_MAX};
use iris_types::request::Answer;
use iris_types::{ErrorCode, PresenceTarget};
use iris_vnode::ChunkNumber;

use crate::answers::{answer_caller, refuse};
use crate::commands::{Caller, PresenceRequest};
use crate::context::Context;
use crate::ephemeral::PresenceQueryItem;
use crate::memory::refs::UserRef;
use crate::memory::vnodes::Vnodes;
use crate::presence::state::PresenceQuery;
use crate::presence::watch::ask_presence;

/// Starts a one-time query for the presence of the users in `watched`. The caller gets one answer, when the presence of
/// all of them has arrived.
pub(crate) fn read_presence(
    vnodes: &mut Vnodes,
    cx: &mut Context,
    slot: UserRef,
    caller: Caller,
    watched: Vec<PresenceTarget>,
) {
    if watched.is_empty() {
        return answer_caller(cx, &caller, Answer::Presence(Vec::new()), ChunkNumber::default());
    }
    if cx.presence_queries.lookups.len() >= PRESENCE_QUERIES_MAX {
        return refuse(cx, &caller, ErrorCode::Busy, ChunkNumber::default());
    }
    cx.presence_queries.last_lookup += 1;
    let number = cx.presence_queries.last_lookup;
    let answers: Vec<_> = watched.iter().map(|one| (one.user.clone(), None)).collect();
    let missing = answers.len();
    let until = cx.clocks.mono.plus_millis(PRESENCE_QUERY_MS_MAX);
    cx.presence_queries.lookups.insert(number, PresenceQuery { caller, answers, missing, until });
    for (place, watched) in watched.into_iter().enumerate() {
        let lookup = Some(PresenceQueryItem { number, place: u16::try_from(place).unwrap_or(u16::MAX) });
        ask_presence(vnodes, cx, slot, PresenceRequest { watched, lookup });
    }
}
