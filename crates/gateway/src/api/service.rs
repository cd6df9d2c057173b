//! The state that all routes share.

use std::sync::Arc;

use iris_client::{Client, UserId};
use tokio::sync::Semaphore;

use crate::device::Device;
use crate::files::Files;
use crate::reader::Reader;
use crate::sends::Sends;
use crate::store::Store;
use crate::tokens::Tokens;
use crate::webhooks::WebhookHandle;

pub(crate) struct Service {
    /// The bot.
    pub(crate) user: UserId,
    pub(crate) client: Client,
    pub(crate) device: Arc<Device>,
    pub(crate) sends: Arc<Sends>,
    pub(crate) files: Arc<Files>,
    pub(crate) reader: Reader,
    pub(crate) store: Store,
    pub(crate) tokens: Tokens,
    pub(crate) webhooks: Vec<WebhookHandle>,
    /// A permit for each post in Slack's format that may be read.
    pub(crate) slack_posts: std::sync::Arc<Semaphore>,
    pub(crate) has_tls: bool,
}
