//! The routes that send texts, and tell the state of a sent message. They belong to the scope `send`.

use std::sync::Arc;

use axum::Json;
use axum::extract::{FromRequest as _, Request, State};
use axum::http::StatusCode;
use iris_client::{ConversationId, Durability, MessageId, NewMessage, Reference, Target, UserId};
use iris_client_core::Draft;
use iris_server_limits::HOOK_BODY_BYTES_MAX;
use serde::{Deserialize, Serialize};
use serde_json::json;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::extract::{Body, Key, Path, fields};
use super::service::Service;
use super::values::{ConversationName, MessageName, UserName};
use crate::problem::Problem;
use crate::sends::{Outgoing, SendState};
use crate::store::requests::{Answer, Idempotency};

/// A message to send. It has either `to` or `group`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct MessageToSend {
    to: Option<UserName>,
    group: Option<ConversationName>,
    /// 1 to 32,768 bytes.
    #[schema(min_length = 1, max_length = 32_768)]
    text: String,
    reply_to: Option<QuotedMessage>,
    /// `quorum` by default. `guaranteed` waits for every copy of the server's data.
    #[schema(pattern = "^(quorum|guaranteed)$")]
    durability: Option<String>,
}

/// The message to which another one replies.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct QuotedMessage {
    from: UserName,
    id: MessageName,
}

/// The state of a message that a caller has sent.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub(super) struct MessageState {
    id: String,
    /// The id that the message has in its conversation, if it has waited so long that it has got a new one. Replies name this id.
    #[serde(skip_serializing_if = "Option::is_none")]
    sent_id: Option<String>,
    /// `sent`, `waiting` or `failed`.
    #[serde(default)]
    #[schema(required)]
    state: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    conversation: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    seq: Option<u64>,
    /// Milliseconds since 1970, by the server's clock.
    #[serde(skip_serializing_if = "Option::is_none")]
    sent_at: Option<u64>,
    /// `guaranteed` if every copy has the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    durability: Option<String>,
    /// Members who read the message only on the devices that they use now.
    #[serde(skip_serializing_if = "Option::is_none")]
    without_keys: Option<Vec<String>>,
    /// Members who have not signed in yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    first_keys: Option<Vec<FirstKey>>,
    /// The cause for which the message waits or has failed, for programs.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    /// The same for people.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
}

/// A member for whom a message is encrypted with a first key.
#[derive(Serialize, Deserialize, ToSchema)]
struct FirstKey {
    user: String,
    /// `true` if the server holds the key, and so can read the message.
    held_by_server: bool,
}

/// A post in the format of Slack's incoming webhooks. Other fields are ignored.
#[derive(ToSchema)]
#[allow(dead_code, reason = "only the description uses it")]
struct SlackPost {
    text: Option<String>,
    #[schema(value_type = Option<Vec<Value>>)]
    blocks: (),
    #[schema(value_type = Option<Vec<Value>>)]
    attachments: (),
}

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default()
        .routes(routes!(send_message))
        .routes(routes!(read_message_state))
        .routes(routes!(send_slack_post))
}

/// Send an encrypted message
#[utoipa::path(
    post,
    path = "/api/v2/messages",
    request_body = MessageToSend,
    responses(
        (status = 201, description = "The server has the message.", body = MessageState),
        (status = 202, description = "The message waits in the gateway's outbox, and is sent by itself.", body = MessageState),
    ),
)]
async fn send_message(
    State(service): State<Arc<Service>>,
    key: Key,
    body: Body,
) -> Result<(StatusCode, Json<MessageState>), Problem> {
    let object = body.object()?;
    let message = fields::<MessageToSend>(&object)?.parse()?;
    send(&service, Outgoing::Message(message), key.of_request("message", &object), StatusCode::CREATED).await
}

/// Sends something, and returns the answer for its caller. That has the status `if_sent` once the server has the message.
pub(super) async fn send(
    service: &Service,
    outgoing: Outgoing,
    idempotency: Option<Idempotency>,
    if_sent: StatusCode,
) -> Result<(StatusCode, Json<MessageState>), Problem> {
    let (id, state) = service.sends.send(outgoing, idempotency).await?;
    let status = match &state {
        SendState::Settled(Answer::Done(_)) => if_sent,
        SendState::Settled(Answer::Failed(error)) => return Err(Problem::of_error(error)),
        SendState::Waiting(_) => StatusCode::ACCEPTED,
    };
    Ok((status, Json(MessageState::new(id, state)?)))
}

/// Read the state of a sent message
///
/// The gateway knows it until 24 hours after it was sent or has failed.
#[utoipa::path(
    get,
    path = "/api/v2/messages/{id}",
    params(("id" = inline(MessageName), Path)),
    responses((status = 200, description = "The state.", body = MessageState)),
)]
async fn read_message_state(
    State(service): State<Arc<Service>>,
    path: Path,
) -> Result<Json<MessageState>, Problem> {
    let id = path.parse("id", MessageId::parse)?;
    let unknown = || Problem::not_found("The gateway has sent no such message in the last 24 hours.");
    Ok(Json(MessageState::new(id, service.sends.find(id)?.ok_or_else(unknown)?)?))
}

/// Send a post in Slack's format as an encrypted message
///
/// The token may also be in the query. The body may also be a form with the JSON in the field `payload`.
#[utoipa::path(
    post,
    path = "/api/v2/slack/{group}",
    params(("group" = inline(ConversationName), Path)),
    request_body = SlackPost,
    responses((
        status = 200,
        description = "`ok`: the message is sent, or waits in the gateway's outbox.",
        body = String,
        content_type = "text/plain",
    )),
)]
async fn send_slack_post(
    State(service): State<Arc<Service>>,
    path: Path,
    key: Key,
    request: Request,
) -> Result<&'static str, Problem> {
    let group = path.parse("group", ConversationId::parse)?;
    let text = slack_text(&service, request).await?;
    let idempotency = key.of_request("slack", &json!([group.to_string(), text]));
    let message = NewMessage::new(Target::Group(group), text_body(&text, None)?);
    match service.sends.send(Outgoing::Message(message), idempotency).await? {
        (_, SendState::Settled(Answer::Failed(error))) => Err(Problem::of_error(&error)),
        _ => Ok("ok"),
    }
}

/// Reads the text of a post in Slack's format. It is parsed on another thread, because 4 MiB would hold up all other requests.
async fn slack_text(service: &Service, request: Request) -> Result<String, Problem> {
    let permit =
        std::sync::Arc::clone(&service.slack_posts).acquire_owned().await.map_err(|_| Problem::stopping())?;
    let Body(body) = Body::<HOOK_BODY_BYTES_MAX>::from_request(request, &()).await?;
    #[allow(clippy::disallowed_methods, reason = "the permits bound these threads")]
    let parsed = tokio::task::spawn_blocking(move || {
        // The thread goes on if the request is dropped.
        let _permit = permit;
        iris_http::slack::text(&body)
    })
    .await;
    let text = parsed.map_err(|_| Problem::stopping())?;
    text.map_err(|error| Problem::bad_request(error.to_string()).naming(error.field()))
}

pub(super) fn recipient(user: Option<UserId>, group: Option<ConversationId>) -> Result<Target, Problem> {
    match (user, group) {
        (Some(user), None) => Ok(Target::User(user)),
        (None, Some(group)) => Ok(Target::Group(group)),
        _ => Err(Problem::field("to", "a message has either `to` or `group`")),
    }
}

fn text_body(text: &str, reply_to: Option<Reference>) -> Result<iris_client::Body, Problem> {
    Draft::message(text, reply_to, None).map_err(|error| Problem::field("text", error))
}

impl MessageToSend {
    fn parse(self) -> Result<NewMessage, Problem> {
        let user = self.to.map(|user| user.parse("to")).transpose()?;
        let to = recipient(user, self.group.map(|group| group.parse("group")).transpose()?)?;
        let durability = match self.durability.as_deref() {
            None | Some("quorum") => Durability::Quorum,
            Some("guaranteed") => Durability::Guaranteed,
            Some(_) => return Err(Problem::field("durability", "it has to be `quorum` or `guaranteed`")),
        };
        let reply_to = self.reply_to.map(QuotedMessage::parse).transpose()?;
        Ok(NewMessage { durability, ..NewMessage::new(to, text_body(&self.text, reply_to)?) })
    }
}

impl QuotedMessage {
    fn parse(self) -> Result<Reference, Problem> {
        let id = MessageId::parse(&self.id.0).map_err(|error| Problem::field("reply_to.id", error))?;
        Ok(Reference::Sent { from: self.from.parse("reply_to.from")?, id })
    }
}

impl MessageState {
    fn new(id: MessageId, state: SendState) -> anyhow::Result<Self> {
        let unsent = |state: &str, name: &str, reason: &str| Self {
            id: id.to_string(),
            state: state.to_owned(),
            name: Some(name.to_owned()),
            reason: Some(reason.to_owned()),
            ..Self::default()
        };
        Ok(match state {
            SendState::Settled(Answer::Done(sent)) => {
                Self { state: "sent".to_owned(), ..serde_json::from_value(sent)? }
            }
            SendState::Settled(Answer::Failed(error)) => {
                let problem = Problem::of_error(&error);
                unsent("failed", problem.code(), problem.detail())
            }
            SendState::Waiting(Some(event)) => {
                let text = |field: &str| event[field].as_str().unwrap_or_default();
                unsent("waiting", text("name"), text("reason"))
            }
            SendState::Waiting(None) => unsent("waiting", "no_answer", "the server has not answered yet"),
        })
    }
}
