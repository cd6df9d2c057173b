//! The server's side of `iris admin keys`.

use std::sync::Arc;

use anyhow::{Result, bail};
use iris_admin::audit::Action;
use iris_admin::messages::KeysRequest;
use iris_store::encryption::RotationError;

use super::unchanged::Unchanged;
use crate::key_rotation::KeyRotation;
use crate::upgrade::Deployment;

pub(super) async fn act(
    keys: &Arc<KeyRotation>,
    deployment: &Deployment,
    request: KeysRequest,
) -> Result<String> {
    match request {
        KeysRequest::Show => on_thread(keys, KeyRotation::describe).await,
        KeysRequest::RotateData => on_thread(keys, KeyRotation::rotate_data_key).await,
        KeysRequest::RotateMaster => {
            let master = on_thread(keys, KeyRotation::new_master_key).await?;
            let others = deployment.cores_without_master_key(&master.fingerprint()).await?;
            if !others.is_empty() {
                bail!(Unchanged(format!(
                    "nothing is changed, because these cores may lack this core's master key: {}\n  \
                     give all cores the same file, and repeat the command",
                    others.join(", ")
                )));
            }
            on_thread(keys, move |keys| keys.rotate_master_key(&master)).await
        }
    }
}

/// Returns the description of a request for the audit log, or `None` if it only reads.
pub(super) fn action(request: KeysRequest) -> Option<Action> {
    match request {
        KeysRequest::Show => None,
        KeysRequest::RotateMaster => Some(Action::new("rotate-key").detail("master key")),
        KeysRequest::RotateData => Some(Action::new("rotate-key").detail("data key")),
    }
}

/// Runs `work`, which may wait for the engine, on another thread.
async fn on_thread<T: Send + 'static>(
    keys: &Arc<KeyRotation>,
    work: impl FnOnce(&KeyRotation) -> Result<T> + Send + 'static,
) -> Result<T> {
    let keys = Arc::clone(keys);
    #[allow(clippy::disallowed_methods, reason = "the call waits for the engine, and ends by itself")]
    let result = tokio::task::spawn_blocking(move || work(&keys)).await?;
    result.map_err(|error| {
        let may_have_changed = matches!(error.downcast_ref::<RotationError>(), Some(RotationError::Store(_)));
        if may_have_changed { error } else { Unchanged(format!("{error:#}")).into() }
    })
}
