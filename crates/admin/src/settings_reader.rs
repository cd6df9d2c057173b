//! Lets whoever has changed the organisation's settings wait until they are in effect on this node.

use tokio::sync::{mpsc, oneshot};

/// A handle of the task that reads and applies the settings of this node.
#[derive(Clone)]
pub struct SettingsReader(mpsc::Sender<oneshot::Sender<()>>);

/// The task's end of a [`SettingsReader`]. It answers each request by dropping it.
pub type SettingsRequests = mpsc::Receiver<oneshot::Sender<()>>;

impl SettingsReader {
    #[must_use]
    pub fn channel() -> (Self, SettingsRequests) {
        // Further callers wait for room.
        let (sender, requests) = mpsc::channel(1);
        (Self(sender), requests)
    }

    /// Has the settings read now, and waits until they are applied. Also returns if the read fails or the server stops,
    /// because the change is stored all the same.
    pub async fn refresh(&self) {
        let (request, answered) = oneshot::channel();
        if self.0.send(request).await.is_ok() {
            let _ = answered.await;
        }
    }
}
