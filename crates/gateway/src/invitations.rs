//! Accepts the invitations of the users in `accept_from`.

use std::time::Duration;

use anyhow::Result;
use iris_client::{ConversationId, UserId};
use iris_client_core::Query;
use iris_types::GroupChange;
use iris_types::limits::CLIENT_BUSY_RETRY_AFTER_MS;
use redb::WriteTransaction;
use serde_json::Value;

use crate::config::Config;
use crate::device::Device;
use crate::store::Store;
use crate::store::invitations::{self, Invitation};

/// The rule by which a bot chooses among its invitations.
pub(crate) struct InvitationRule {
    pub(crate) bot: UserId,
    pub(crate) accept_from: Vec<String>,
}

impl InvitationRule {
    /// Records the effect that a change of a group has on the invitations to accept. `change` has the fields of an event `member`.
    pub(crate) fn apply(&self, transaction: &WriteTransaction, change: &Value) -> Result<()> {
        let text = |field: &str| change[field].as_str().unwrap_or_default();
        let invitation = Invitation {
            group: ConversationId::parse(text("group"))?,
            seq: change["seq"].as_u64().unwrap_or(0),
        };
        let is_about_bot = text("user") == self.bot.as_str();
        // The first members of a group get no `invited`.
        let invites =
            (text("change") == "created" && !is_about_bot) || (text("change") == "invited" && is_about_bot);
        if invites && Config::accepts(&self.accept_from, text("by")) {
            invitations::add(transaction, invitation)
        } else if is_about_bot {
            // The bot has joined or declined, was removed, or is now invited by somebody else.
            invitations::remove(transaction, invitation)
        } else {
            Ok(())
        }
    }
}

/// Accepts the recorded invitations, one after the other, for as long as the gateway runs.
pub(crate) async fn accept_all(device: &Device, store: &Store) -> Result<()> {
    let mut extent = store.extent();
    loop {
        extent.mark_unchanged();
        let next = invitations::first(&store.read()?)?;
        let Some(invitation) = next else {
            // Each invitation comes with an event.
            extent.changed().await?;
            continue;
        };
        let group = invitation.group;
        match device.ask(Query::ChangeGroup { group, change: GroupChange::Accept }).await {
            Err(problem) if problem.is_temporary() => {
                tokio::time::sleep(Duration::from_millis(CLIENT_BUSY_RETRY_AFTER_MS.into())).await;
                continue;
            }
            Err(problem) => tracing::info!(%group, code = problem.code(), "an invitation cannot be accepted"),
            Ok(_) => {}
        }
        store.write(move |transaction| invitations::remove(transaction, invitation)).await?;
    }
}
