//! The server's side of `iris admin salvage`.

use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::{Result, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_admin::audit::Action;
use iris_admin::messages::salvage::{Fate, OldMessage, Recipient, SalvageReply, SalvageRequest};
use iris_admin::operator::Operator as _;
use iris_core_runtime::Core;
use iris_server_limits::SALVAGE_ANSWER_MS_MAX;
use iris_store::Engine;
use iris_types::request::SendMessage;
use iris_types::{
    Body, BodyKind, ConversationId, Durability, ErrorCode, MessageId, Target, Timestamp, UserId,
};
use iris_worker::account::AccountRefusal;
use iris_worker::{AdminAnswer, Cell, Generation};
use tokio::time::{Instant, timeout_at};

use super::reply_channel;
use super::unchanged::Unchanged;
use crate::core_operator::CoreOperator;
use crate::monitoring::status::Status;
use crate::node::region_recovery;
use crate::storage::losses;

/// Decides the messages of `request` one after the other, as far as time allows. Returns a [`SalvageReply`] as JSON.
pub(super) async fn act(
    core: &Core,
    engine: Engine,
    status: &Status,
    request: SalvageRequest,
) -> Result<String> {
    let SalvageRequest { cluster, generation, messages, lost } = request;
    let store = engine.clone();
    let read = move || {
        anyhow::Ok((Cell::read(&engine)?, region_recovery::lacking_since(&engine, Generation(generation))?))
    };
    #[allow(clippy::disallowed_methods, reason = "calls of the engine block")]
    let (cell, since) = match tokio::task::spawn_blocking(read).await?? {
        (Some(cell), Some(since)) if cell.cluster.0 == cluster => (cell, since),
        _ => bail!(Unchanged(
            "this server has not gone on with a recovery copy of those data\n  give --from the configuration of a lost core, and \
             --config that of a core which has replaced it"
                .to_owned()
        )),
    };
    if lost > 0 {
        #[allow(clippy::disallowed_methods, reason = "calls of the engine block")]
        let recording = tokio::task::spawn_blocking(move || losses::record_salvage(&store, generation, lost));
        status.lost_by_salvage.fetch_add(recording.await??, Ordering::Relaxed);
    }
    let (until, mut fates) = (Instant::now() + Duration::from_millis(SALVAGE_ANSWER_MS_MAX), Vec::new());
    for message in messages {
        match timeout_at(until, decide(core, message)).await.unwrap_or(Ok(None))? {
            Some(fate) => fates.push(fate),
            None => break,
        }
    }
    Ok(serde_json::to_string(&SalvageReply { generation: cell.generation.0, since: since.0, fates })?)
}

/// Sends a message again, or only looks for it. Returns `None` if it has to be tried later.
async fn decide(core: &Core, message: OldMessage) -> Result<Option<Fate>> {
    let (from, id) = (UserId::new(&message.from)?, MessageId::from_bytes(message.id)?);
    let mut obstacle = message.obstacle();
    if obstacle.is_none() {
        match CoreOperator(core).profile(&from).await {
            Ok(profile) => {
                obstacle = profile.is_suspended.then_some("sender is suspended or erased");
            }
            Err(AccountRefusal::Other(refusal)) if is_passing(refusal.code) => return Ok(None),
            // A sender whose rows are damaged must not hold up the messages of all others.
            _ => obstacle = Some("sender's account cannot be read"),
        }
    }
    let send = SendMessage {
        id,
        to: match message.to {
            Recipient::User(user) => Target::User(UserId::new(&user)?),
            Recipient::Group(group) => Target::Group(ConversationId(group)),
        },
        // A message that is its own predecessor gets an answer if it is a retry, and is refused otherwise.
        previous: obstacle.is_some().then_some(id),
        body: Body::new(BodyKind(message.kind), BASE64_STANDARD.decode(message.body)?.into())?,
        durability: Durability::Quorum,
    };
    let (reply, answer) = reply_channel();
    core.send_for(from, send, reply);
    Ok(Some(match answer.await? {
        AdminAnswer::Sent { at } if at == Timestamp(message.sent_at) => Fate::InCopy,
        AdminAnswer::Sent { .. } => Fate::Recovered,
        // Its device has encrypted it anew, and has sent it again.
        AdminAnswer::Refused(refusal) if refusal.code == ErrorCode::IdConflict => Fate::Recovered,
        AdminAnswer::Refused(refusal) if refusal.code == ErrorCode::IdTooOld => Fate::Unknown,
        AdminAnswer::Refused(refusal) if is_passing(refusal.code) => return Ok(None),
        AdminAnswer::Refused(refusal) => {
            Fate::Lost(obstacle.map_or_else(|| refusal.code.to_string(), str::to_owned))
        }
        _ => bail!("the answer of the core makes no sense: another version?"),
    }))
}

/// Returns `true` for a refusal that says nothing about the message.
const fn is_passing(code: ErrorCode) -> bool {
    matches!(
        code,
        ErrorCode::Unavailable
            | ErrorCode::Busy
            | ErrorCode::Draining
            | ErrorCode::RateLimited
            | ErrorCode::StorageFull
    )
}

/// Returns the description of a request for the audit log, or `None` if it only reads.
pub(super) fn action(request: &SalvageRequest) -> Option<Action> {
    let count = request.messages.iter().filter(|message| message.obstacle().is_none()).count();
    let detail = format!("up to {count} messages of generation {}", request.generation);
    (count > 0).then(|| Action::new("salvage").detail(detail))
}
