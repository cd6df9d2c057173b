//! The route by which a program gives a member the earlier messages back. It belongs to the scope `groups`.

use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use iris_client::{ConversationId, UserId};
use iris_client_core::EncryptionQuery;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::conversations::target_of;
use super::extract::Path;
use super::service::Service;
use super::values::{ConversationName, UserName};
use crate::problem::Problem;

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default().routes(routes!(put_agreement))
}

/// Give the earlier messages to a member who has started over
///
/// Make sure first that the new keys are the member's: whoever has a recovery link can start over.
#[utoipa::path(
    put,
    path = "/api/v2/conversations/{id}/agreements/{user}",
    params(("id" = inline(ConversationName), Path), ("user" = inline(UserName), Path)),
    responses((status = 204, description = "The member has the earlier messages that the bot can give.")),
)]
async fn put_agreement(State(service): State<Arc<Service>>, path: Path) -> Result<StatusCode, Problem> {
    let user = path.parse("user", UserId::new)?;
    let with = target_of(&service, path.parse("id", ConversationId::parse)?).await?;
    service.device.ask(EncryptionQuery::Agree { with, user }).await?;
    Ok(StatusCode::NO_CONTENT)
}
