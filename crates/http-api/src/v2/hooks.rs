//! Incoming webhooks: a post in Slack's format becomes a notice in a group.
//!
//! The path has the webhook's secret, so nothing here may write it to a log.

use std::sync::Arc;

use aws_lc_rs::digest::{SHA256, digest};
use axum::extract::State;
use iris_http::slack::{self, SlackError};
use iris_server_files::{random, wall};
use iris_server_limits::HOOK_IDEMPOTENCY_KEY_BYTES_MAX;
use iris_types::hook::HookHash;
use iris_types::{ConversationId, ErrorCode, MessageId, Refusal, Timestamp, UserId};
use iris_vnode::account::{AccountCall, AccountRefusal};
use iris_vnode::hooks::Post;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::extract::Path;
use crate::problem::Problem;
use crate::request::Request;
use crate::service::Service;

const DAY_MS: u64 = 24 * 60 * 60 * 1_000; // layout
const IDEMPOTENCY_KEY: &str = "Idempotency-Key";

/// A post in the format of Slack's incoming webhooks. It needs text in one of these fields. Other fields are ignored.
#[derive(ToSchema)]
#[allow(dead_code, reason = "it only describes what `slack::text` reads")]
struct SlackPost {
    /// The text, unless `blocks` have one.
    #[schema(example = "Build 812 failed")]
    text: Option<String>,
    /// Blocks of the types `header`, `section` and `context`.
    #[schema(value_type = Option<Vec<Object>>)]
    blocks: Option<()>,
    /// Attachments, whose texts follow the text.
    #[schema(value_type = Option<Vec<Object>>)]
    attachments: Option<()>,
}

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default().routes(routes!(post_notice))
}

/// Post a notice to a group
///
/// An admin of the group adds a webhook, and gets its URL. The server can read the text, and members see that it is not
/// end-to-end encrypted. A text of more than 4,000 bytes is cut.
#[utoipa::path(
    post,
    path = "/api/v2/hooks/{group}/{secret}",
    tag = "webhooks",
    params(
        ("group" = String, Path, description = "Id of the group."),
        ("secret" = String, Path, description = "Secret of the webhook."),
        (
            "Idempotency-Key" = Option<String>,
            Header,
            description = "1 to 255 bytes. For 24 hours, further posts with this key are answered, but make no notice.",
        ),
    ),
    request_body(content = SlackPost, content_type = "application/json"),
    responses(
        (status = 200, description = "`ok`: the notice is stored.", body = String, content_type = "text/plain"),
        (status = 403, description = "The server does not allow webhooks, or the request has the header `Origin`."),
        (status = 404, description = "There is no such webhook."),
    ),
)]
async fn post_notice(
    State(service): State<Arc<Service>>,
    Path((group, secret)): Path<(String, String)>,
    request: Request,
) -> Result<&'static str, Problem> {
    let group = ConversationId::parse(&group).map_err(|_| Problem::NoHook)?;
    let hash = HookHash::of(&secret);
    let content = idempotency_key(&request).and_then(|key| Ok((key, slack::text(request.bytes())?)));
    // A wrong URL is reported before a wrong body, so a post without a text still checks the secret.
    let (key, text) = content.clone().unwrap_or_default();
    let now = wall();
    let (id, earlier_id) = match key {
        Some(key) => ids_of_key(hash, key, now),
        None => (MessageId::from_parts(now, *random().map_err(Problem::internal)?), None),
    };
    // Any user's worker passes the call on. The name of the group spreads that work.
    let addressee = UserId::new(&group.to_string()).map_err(Problem::internal)?;
    let call = AccountCall::PostNotice { post: Post { group, hash, id, earlier_id, text } };
    service.calls.ask(&addressee, &call).await.map_err(problem_of)?;
    content?;
    // The webhook has a rate of its own, and one machine may post to many.
    service.limits.forgive_request(request.from);
    Ok("ok")
}

fn idempotency_key(request: &Request) -> Result<Option<&[u8]>, Problem> {
    let mut keys = request.header_bytes(IDEMPOTENCY_KEY);
    match (keys.next(), keys.next()) {
        (None, _) => Ok(None),
        (Some(key), None) if (1..=HOOK_IDEMPOTENCY_KEY_BYTES_MAX).contains(&key.len()) => Ok(Some(key)),
        _ => Err(Problem::field(IDEMPOTENCY_KEY, "Give one `Idempotency-Key` of 1 to 255 bytes, or none.")),
    }
}

/// Returns the ids that a post with this key has today and had yesterday, in UTC. The group looks for both, so the key
/// holds for at least 24 hours, and no table has to keep it.
fn ids_of_key(hook: HookHash, key: &[u8], now: Timestamp) -> (MessageId, Option<MessageId>) {
    let hash = digest(&SHA256, &[&hook.0[..], key].concat());
    let rest = hash.as_ref().first_chunk().copied().unwrap_or_default();
    let today = now.0 - now.0 % DAY_MS;
    let id_on = |day| MessageId::from_parts(Timestamp(day), rest);
    (id_on(today), today.checked_sub(DAY_MS).map(id_on))
}

fn problem_of(refusal: AccountRefusal) -> Problem {
    match refusal {
        AccountRefusal::Other(Refusal { code: ErrorCode::UnknownConversation, .. }) => Problem::NoHook,
        AccountRefusal::Other(Refusal { code: ErrorCode::NotAllowed, .. }) => Problem::HooksOff,
        other => Problem::from(other).or_upgrading(),
    }
}

impl From<SlackError> for Problem {
    fn from(error: SlackError) -> Self {
        match error.field() {
            Some(field) => Self::field(field, error.to_string()),
            None => Self::NoPost(error),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_is_known_until_the_end_of_the_next_day_and_only_to_its_webhook() {
        let hook = HookHash::of("secret");
        let midnight = 20_000 * DAY_MS;
        let ids = |hook, key: &str, at| ids_of_key(hook, key.as_bytes(), Timestamp(at));
        let (first, _) = ids(hook, "812", midnight - 1);
        assert_eq!(ids(hook, "812", midnight - DAY_MS).0, first);
        assert_eq!(ids(hook, "812", midnight).1, Some(first));
        assert_eq!(ids(hook, "812", midnight + DAY_MS - 1).1, Some(first));
        assert_ne!(ids(hook, "812", midnight + DAY_MS).1, Some(first));
        assert_ne!(ids(hook, "813", midnight - 1).0, first);
        assert_ne!(ids(HookHash::of("other"), "812", midnight - 1).0, first);
    }
}
