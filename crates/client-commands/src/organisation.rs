//! The commands that ask the server's HTTP API: `open_groups`, `picture` and `picture_set`. They run beside the loop.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use iris_client::{ApiError, Client, ConversationId, Target};
use iris_client_json::{BadCommand, ErrorEvent};
use iris_types::ErrorCode;
use iris_types::limits::QUERIES_MAX;
use serde_json::{Value, json};
use tokio::task::JoinSet;

/// The name and the fields of the event that answers a call.
type Answer = Result<(&'static str, Value), ErrorEvent>;

pub(crate) enum Call {
    OpenGroups,
    Picture(Target),
    SetPicture(Option<ConversationId>, Option<Vec<u8>>),
}

/// The calls that are on their way. Each ends with its answer and the `ref` of its command.
#[derive(Default)]
pub(crate) struct Calls(JoinSet<(Answer, Option<Value>)>);

impl Call {
    pub(crate) fn set_picture(group: Option<ConversationId>, jpeg: Option<&str>) -> Result<Self, BadCommand> {
        let bytes = jpeg.map(|text| STANDARD.decode(text.split_whitespace().collect::<String>())).transpose();
        bytes
            .map(|bytes| Self::SetPicture(group, bytes))
            .map_err(|_| BadCommand::Fields("jpeg is a picture in base64, or null".to_owned()))
    }

    async fn run(self, client: &Client) -> Result<(&'static str, Value), ApiError> {
        Ok(match self {
            Self::OpenGroups => {
                let list = client.open_groups().await?;
                let items = list.groups.iter().map(|it| {
                    json!({
                        "group": it.group.to_string(), "name": it.title, "description": it.description, "members": it.members,
                        "room": it.room, "default": it.is_default, "relation": it.relation.name(),
                    })
                });
                ("open_groups", json!({"items": Vec::from_iter(items), "incomplete": list.is_incomplete}))
            }
            Self::Picture(of) => {
                ("picture", json!({"jpeg": client.picture(of).await?.map(|bytes| STANDARD.encode(bytes))}))
            }
            Self::SetPicture(group, jpeg) => {
                client.set_picture(group, jpeg.as_deref()).await?;
                ("done", json!({}))
            }
        })
    }
}

impl Calls {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn is_full(&self) -> bool {
        self.0.len() >= QUERIES_MAX
    }

    pub(crate) fn start(&mut self, client: &Client, call: Call, reference: Option<Value>) {
        let client = client.clone();
        self.0
            .spawn(async move { (call.run(&client).await.map_err(|error| error_event(&error)), reference) });
    }

    /// Waits for the next answer. Returns `None` at once if there is no call. The wait can be cancelled.
    pub(crate) async fn next(&mut self) -> Option<(Answer, Option<Value>)> {
        self.0.join_next().await?.ok()
    }
}

fn error_event(error: &ApiError) -> ErrorEvent {
    let name = error.code().unwrap_or("unavailable").to_owned();
    ErrorEvent { code: 0, name, reason: Some(error.to_string()), ..ErrorCode::InvalidBody.into() }
}
