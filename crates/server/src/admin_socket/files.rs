//! Counts and removes users' files, and answers commands that need their rows.

use anyhow::{Result, anyhow, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use iris_admin::audit::Action;
use iris_admin::cells::is_before_upgrade;
use iris_admin::messages::files::FilesRequest;
use iris_admin::operator::Operator as _;
use iris_worker::account::{AccountAnswer, AccountCall, FileCall};

use super::AdminSocket;
use crate::core_operator::CoreOperator;

/// Returns the description of a request, or `None` if it removes nothing.
pub(super) fn action(request: &FilesRequest) -> Option<Action> {
    match request {
        FilesRequest::Count(_) => None,
        FilesRequest::Remove(selection) => Some(selection.removal()),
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
    pub(super) async fn act_on_files(&self, request: FilesRequest) -> Result<String> {
        let core = CoreOperator(&self.core);
        let page = match request {
            FilesRequest::Call(call) => return pass_on(&core, AccountCall::decode(&call)?).await,
            FilesRequest::Count(selection) => selection.check()?.count(&core).await,
            FilesRequest::Remove(selection) => {
                let page = selection.check()?.remove(&core).await;
                if let Some(warning) = self.recorder.wait().await {
                    tracing::warn!("a restore may bring removed files back: {warning}");
                }
                page
            }
        };
        let page = page.map_err(|refusal| {
            if is_before_upgrade(refusal) {
                anyhow!("this needs the upgrade to be finished: `iris upgrade` says what remains to do")
            } else {
                anyhow!("{refusal}\n  repeat the command once `iris admin status` shows no problem")
            }
        })?;
        Ok(serde_json::to_string(&page)?)
    }
}

async fn pass_on(core: &CoreOperator<'_>, call: AccountCall) -> Result<String> {
    // Any other call would evade the audit log.
    if !matches!(
        call,
        AccountCall::ScanFiles { .. } | AccountCall::ScanFileRows { .. } | AccountCall::File { .. }
    ) {
        bail!("this is no call about files");
    }
    let answer = core.ask_directory(call).await.unwrap_or_else(AccountAnswer::Refused);
    Ok(BASE64_STANDARD.encode(answer.encode()))
}
