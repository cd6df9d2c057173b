//! The server's side of `iris admin secrets`.

use anyhow::{Context, Error, Result, anyhow};
use iris_admin::cells::is_before_upgrade;
use iris_admin::entrance::Failure;
use iris_admin::messages::secrets::SecretsRequest;
use iris_admin::secrets::{self, Cursor, Gap, Occasion, Secret};
use iris_types::UserId;

use super::AdminSocket;
use super::shell::Shell;

impl AdminSocket {
    pub(super) async fn act_on_secrets(&self, shell: &Shell<'_>, request: SecretsRequest) -> Result<String> {
        Ok(match request {
            SecretsRequest::List { after } => {
                let from = Cursor::parse(after.as_deref()).context("not the end of a page")?;
                serde_json::to_string(&secrets::page(shell, from).await)?
            }
            SecretsRequest::ListOf { user } => {
                serde_json::to_string(&secrets::of_person(shell, &UserId::new(&user)?).await)?
            }
            SecretsRequest::End(name) => {
                secrets::end(shell, &name).await.map_err(explain)?;
                self.recorded("its secret is refused from now on".to_owned()).await
            }
            SecretsRequest::EndAllOf { user } => {
                let ended = secrets::end_all(shell, &UserId::new(&user)?, Occasion::Request)
                    .await
                    .map_err(explain)?;
                self.recorded(format!("secrets ended: {}{}", ended.len(), lines_of(&ended))).await
            }
            SecretsRequest::TakeOver(name) => {
                secrets::take_over(shell, &name).await.map_err(explain)?;
                "it is taken over, and stays\nnote: its maker may still know the secret".to_owned()
            }
        })
    }
}

/// Returns a further line of a reply for each secret that has ended.
pub(super) fn lines_of(ended: &[Secret]) -> String {
    ended.iter().map(|secret| format!("\nended: {secret}")).collect()
}

fn explain(failure: Failure) -> Error {
    match failure {
        Failure::Refused(refusal) if is_before_upgrade(refusal) => Gap::Upgrading.into(),
        Failure::SecretsLeft(Gap::Unread) => anyhow!("{failure}\n  repeat the command"),
        Failure::TokensLeft => anyhow!("{failure}\n  `iris admin bot revoke-key` ends those"),
        failure => failure.into(),
    }
}
