//! Brings damaged or isolated data back into service, and repeats the revocations that have waited for them.

use std::path::Path;

use anyhow::{Context, Result, bail};
use iris_core_runtime::{Core, IsolationReply};
use tokio::sync::oneshot;

use crate::backup::revocations::{has_revocations_to_repeat, repeat_revocations};
use crate::backup::source::Source;

/// Repairs the running server's run files from the backups in `from`. Then reapplies revocations that were waiting for
/// the repaired data, because the affected users can log in again at once. Returns a summary for the operator.
pub(super) fn repair(source: &Source, core: &Core, from: &Path) -> Result<String> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
    match source.repair(from) {
        Ok(text) => runtime.block_on(repeat_left_revocations(source, core, text)),
        // A repair that fails may have brought a part back.
        Err(error) => bail!(runtime.block_on(repeat_left_revocations(source, core, format!("{error:#}")))?),
    }
}

/// Reapplies revocations that a restore has undone, and that failed at startup because the user's data was damaged or
/// isolated. Returns `text`, the reply for the operator, with a warning appended if some still fail.
pub(super) async fn repeat_left_revocations(source: &Source, core: &Core, text: String) -> Result<String> {
    repeat_revocations(&source.encrypted, core).await.with_context(|| text.clone())?;
    // This makes the core notice at once which users it can serve again.
    isolations(|reply| core.read_isolations(reply)).await.with_context(|| text.clone())?;
    if has_revocations_to_repeat(&source.encrypted)? {
        return Ok(format!(
            "{text}\nwarning: some revocations that the restore has undone are not repeated yet, so their users \
             are refused; the log names them, and each start tries again"
        ));
    }
    Ok(text)
}

/// Calls `ask` with a reply callback for the core, waits for the reply, and returns the isolations in it as text.
pub(super) async fn isolations(ask: impl FnOnce(IsolationReply)) -> Result<Vec<String>> {
    let (sender, receiver) = oneshot::channel();
    // If the administrator's connection has ended, nobody receives the answer.
    ask(Box::new(move |answer| drop(sender.send(answer))));
    let all = receiver.await.context("the server is stopping; ask again when it is back")??;
    Ok(all.iter().map(ToString::to_string).collect())
}
