//! Counts and removes users' files, and answers commands that need their rows.

use anyhow::{Result, anyhow, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_admin::audit::Action;
use iris_admin::cells::is_before_upgrade;
use iris_admin::entrance::Failure;
use iris_admin::messages::files::FilesRequest;
use iris_admin::operator::Operator as _;
use iris_worker::account::{AccountAnswer, AccountCall, FileCall};

use super::AdminSocket;
use super::shell::Shell;

/// Returns the description of a call that removes a lost file. The removal of a selection writes its own entry.
pub(super) fn action(request: &FilesRequest) -> Option<Action> {
    match request {
        FilesRequest::Count(_) | FilesRequest::Remove(_) => None,
        FilesRequest::Call(call) => match AccountCall::decode(call) {
            Ok(AccountCall::File { file, call: FileCall::Remove }) => Some(
                Action::new("remove-files")
                    .about(&file.uploader)
                    .detail(format_args!("lost: {}", file.stored.file)),
            ),
            _ => None,
        },
    }
}

impl AdminSocket {
    pub(super) async fn act_on_files(&self, shell: &Shell<'_>, request: FilesRequest) -> Result<String> {
        let page = match request {
            FilesRequest::Call(call) => return pass_on(shell, AccountCall::decode(&call)?).await,
            FilesRequest::Count(selection) => selection.check()?.count(shell).await.map_err(Failure::Refused),
            FilesRequest::Remove(selection) => {
                let page = selection.check()?.remove(shell).await;
                if let Some(warning) = self.recorder.wait().await {
                    tracing::warn!("a restore may bring removed files back: {warning}");
                }
                page
            }
        };
        let page = page.map_err(|failure| match failure {
            Failure::Refused(refusal) if is_before_upgrade(refusal) => {
                anyhow!("this needs the upgrade to be finished: `iris upgrade` says what remains to do")
            }
            _ => anyhow!("{failure}\n  repeat the command once `iris admin status` shows no problem"),
        })?;
        Ok(serde_json::to_string(&page)?)
    }
}

async fn pass_on(shell: &Shell<'_>, call: AccountCall) -> Result<String> {
    // Any other call would evade the audit log.
    if !matches!(
        call,
        AccountCall::ScanFiles { .. } | AccountCall::ScanFileRows { .. } | AccountCall::File { .. }
    ) {
        bail!("this is no call about files");
    }
    let answer = shell.ask_directory(call).await.unwrap_or_else(AccountAnswer::Refused);
    Ok(BASE64_STANDARD.encode(answer.encode()))
}
