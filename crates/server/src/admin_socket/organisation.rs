//! The server's side of the commands of `iris admin` about the whole organisation.

use anyhow::{Context, Result};
use iris_admin::audit::Action;
use iris_admin::limits::Limits;
use iris_admin::messages::organisation::OrganisationRequest;
use iris_admin::operator::Operator as _;
use iris_admin::organisation::{InvalidChange, Settings};
use iris_admin::ownerless::{self, GroupRefusal};
use iris_admin::settings_copy;
use iris_core_runtime::Core;
use iris_http_api::SettingsReader;
use iris_types::{ConversationId, ErrorCode, UserId};
use iris_worker::account::AccountRefusal;

use super::unchanged::{Unchanged, refused};
use crate::core_operator::CoreOperator;

/// Carries out a request. `configured` are the limits of this server's configuration file.
pub(super) async fn act(
    core: &Core,
    configured: Limits,
    settings: &SettingsReader,
    request: OrganisationRequest,
) -> Result<String> {
    Ok(match request {
        OrganisationRequest::ReadSettings => {
            serde_json::to_string(&Settings::read(&CoreOperator(core)).await?.report(configured))?
        }
        OrganisationRequest::ChangeSettings(change) => {
            let advice = |InvalidChange { rule, .. }| {
                Unchanged(format!("{rule}\n  `iris admin settings` shows all keys and ranges"))
            };
            match CoreOperator(core).ask_directory(change.call().map_err(advice)?).await {
                Err(AccountRefusal::Other(refusal)) if refusal.code == ErrorCode::UnknownOpcode => {
                    anyhow::bail!(Unchanged(
                        "a retention works only after `iris upgrade --finish`".to_owned()
                    ))
                }
                answer => drop(answer?),
            }
            settings_copy::follow_change(&CoreOperator(core)).await;
            settings.refresh().await;
            "the settings are changed".to_owned()
        }
        OrganisationRequest::Ownerless { after } => {
            let from =
                after.map(|text| ownerless::cursor(&text).context("not the end of a page")).transpose()?;
            serde_json::to_string(&ownerless::search(&CoreOperator(core), from.unwrap_or_default()).await?)?
        }
        OrganisationRequest::Members { group, after } => {
            let after = after.as_deref().map(UserId::new).transpose()?;
            serde_json::to_string(&ownerless::members(&CoreOperator(core), group_of(&group)?, after).await?)?
        }
        OrganisationRequest::Stranded { address, after } => {
            let after = after.as_deref().map(UserId::new).transpose()?;
            serde_json::to_string(&super::stranded::search(core, &address, after).await?)?
        }
        OrganisationRequest::SetOwner { group, user } => {
            ownerless::hand_over(&CoreOperator(core), group_of(&group)?, UserId::new(&user)?).await.map_err(
                |refusal| match refusal {
                    GroupRefusal::Other(other) => refused(other, refusal.to_string()),
                    _ => Unchanged(refusal.to_string()).into(),
                },
            )?;
            format!("{user} is the owner of {group}")
        }
    })
}

/// Returns the description of a request for the audit log, or `None` if it only reads.
pub(super) fn action(request: &OrganisationRequest) -> Option<Action> {
    match request {
        OrganisationRequest::ChangeSettings(change) => Some(change.action()),
        OrganisationRequest::SetOwner { group, user } => Some(Action::set_group_owner(group).about(user)),
        OrganisationRequest::ReadSettings
        | OrganisationRequest::Ownerless { .. }
        | OrganisationRequest::Stranded { .. }
        | OrganisationRequest::Members { .. } => None,
    }
}

fn group_of(text: &str) -> Result<ConversationId, Unchanged> {
    let advice =
        || Unchanged("a group has 32 hexadecimal digits, as `iris admin ownerless` prints them".to_owned());
    ConversationId::parse(text).map_err(|_| advice())
}
