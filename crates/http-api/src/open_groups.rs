//! The open groups, for colleagues.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use iris_admin::open_groups::{self, Colleague, Page};
use iris_types::{ConversationId, ErrorCode, UserId};
use iris_vnode::account::{AccountRefusal, ColleagueCall};
use serde::{Deserialize, Serialize};

use crate::problem::Problem;
use crate::request::{self, Body, Request};
use crate::service::Service;
use crate::{provider_changes, token_holder};

#[derive(Deserialize)]
pub(crate) struct ListBody {
    user: String,
    after: Option<String>,
}

#[derive(Deserialize)]
pub(crate) struct ArrivalBody {
    user: String,
}

#[derive(Serialize)]
pub(crate) struct Arrival {
    colleague: bool,
}

pub(crate) async fn list(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<ListBody>,
) -> Result<Json<Page>, Problem> {
    let user = request::user(&body.user)?;
    token_holder::check(&service, &request, &user).await?;
    let after = after(body.after.as_deref())?;
    if !colleague(&service, &user).await?.is_colleague {
        return Err(Problem::NoColleague);
    }
    Ok(Json(open_groups::list(&*service, &user, after).await?))
}

/// Asks to join the default groups for a new colleague, once. A client calls this when its user has keys, so that the member
/// who lets her in can leave the history for them.
pub(crate) async fn arrive(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<ArrivalBody>,
) -> Result<Json<Arrival>, Problem> {
    let user = request::user(&body.user)?;
    token_holder::check(&service, &request, &user).await?;
    let Colleague { is_colleague, awaits_default_groups, .. } = colleague(&service, &user).await?;
    if awaits_default_groups && open_groups::join_default_groups(&*service, &user).await {
        open_groups::colleague(&*service, &user, ColleagueCall::EndArrival).await?;
    }
    Ok(Json(Arrival { colleague: is_colleague }))
}

/// Reads the `after` of a request for a page.
pub(crate) fn after(text: Option<&str>) -> Result<Option<ConversationId>, Problem> {
    text.map(ConversationId::parse)
        .transpose()
        .map_err(|_| Problem::field("after", "`after` is the `next` of a page."))
}

/// Reads if a user is a colleague. An account from before format 3 gets its decision here, by the rule of its provider.
pub(crate) async fn colleague(service: &Service, user: &UserId) -> Result<Colleague, Problem> {
    let known = open_groups::colleague(service, user, ColleagueCall::Read).await?;
    if known.is_decided {
        return Ok(known);
    }
    let provider = provider_changes::provider_of(service, user).await?;
    if provider.is_none() && !known.is_colleague {
        return Ok(known);
    }
    let by_provider = provider.is_some_and(|provider| provider.rules.makes_colleagues());
    match open_groups::colleague(service, user, ColleagueCall::Settle { by_provider }).await {
        // A read must work on a full disk. The next one decides.
        Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::StorageFull => Ok(known),
        settled => Ok(settled?),
    }
}
