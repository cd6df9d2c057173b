//! The server's side of the commands of `iris admin` about the whole organisation.

use anyhow::{Context, Result, anyhow};
use iris_admin::cells::is_before_upgrade;
use iris_admin::entrance::{Entrance as _, Failure};
use iris_admin::messages::organisation::OrganisationRequest;
use iris_admin::organisation::{Change, Settings};
use iris_admin::{open_groups, ownerless};
use iris_types::{ConversationId, UserId};

use super::AdminSocket;
use super::shell::Shell;

impl AdminSocket {
    pub(super) async fn act_on_organisation(
        &self,
        shell: &Shell<'_>,
        request: OrganisationRequest,
    ) -> Result<String> {
        Ok(match request {
            OrganisationRequest::ReadSettings => {
                serde_json::to_string(&Settings::read(shell).await?.report(self.configured))?
            }
            OrganisationRequest::ChangeSettings(change) => self.change_settings(shell, &change).await?,
            OrganisationRequest::Ownerless { after } => {
                let from = after
                    .map(|text| ownerless::cursor(&text).context("not the end of a page"))
                    .transpose()?;
                serde_json::to_string(&ownerless::search(shell, from.unwrap_or_default()).await?)?
            }
            OrganisationRequest::Members { group, after } => {
                let after = after.as_deref().map(UserId::new).transpose()?;
                serde_json::to_string(&ownerless::members(shell, group_of(&group)?, after).await?)?
            }
            OrganisationRequest::OpenGroups { after } => {
                let after = after.as_deref().map(group_of).transpose()?;
                serde_json::to_string(&open_groups::list(shell, &iris_types::everybody(), after).await?)?
            }
            OrganisationRequest::SetDefaultGroup { group, is_default } => {
                open_groups::set_default(shell, &self.settings, group_of(&group)?, is_default).await?;
                let joins = if is_default { "join" } else { "no longer join" };
                format!("new colleagues {joins} {group}")
            }
            OrganisationRequest::AddColleagues { group, after } => {
                let after = after.as_deref().map(UserId::new).transpose()?;
                serde_json::to_string(
                    &open_groups::add_colleagues(shell, group_of(&group)?, after.as_ref()).await?,
                )?
            }
            OrganisationRequest::Stranded { address, after } => {
                let after = after.as_deref().map(UserId::new).transpose()?;
                serde_json::to_string(&super::stranded::search(&self.core, &address, after).await?)?
            }
            OrganisationRequest::SetOwner { group, user } => {
                ownerless::set_owner(shell, group_of(&group)?, &UserId::new(&user)?).await?;
                format!("{user} is the owner of {group}")
            }
        })
    }

    async fn change_settings(&self, shell: &Shell<'_>, change: &Change) -> Result<String> {
        let result = match change.make(shell, &self.settings).await {
            // The attempt is of interest, for example one to shorten the retention too far.
            Err(invalid @ Failure::InvalidSettings(_)) => {
                shell.audited(change.action(), async { Err(invalid) }).await
            }
            result => result,
        };
        result.map_err(|failure| match failure {
            Failure::InvalidSettings(_) => {
                anyhow!("{failure}\n  `iris admin settings` shows all keys and ranges")
            }
            Failure::Refused(refusal) if is_before_upgrade(refusal) => {
                anyhow!("a retention works only after `iris upgrade --finish`")
            }
            _ => failure.into(),
        })?;
        let text = "the settings are changed".to_owned();
        Ok(if change.retention_days.is_some() { self.recorded(text).await } else { text })
    }
}

fn group_of(text: &str) -> Result<ConversationId> {
    ConversationId::parse(text).map_err(|_| {
        anyhow!("a group has 32 hexadecimal digits, as `iris admin open-groups` and `ownerless` print them")
    })
}
