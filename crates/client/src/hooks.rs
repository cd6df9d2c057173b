//! Incoming webhooks of groups.

use iris_client_core::{HookQuery, QueryNumber};
use iris_types::hook::HookSecret;
use iris_types::{ConversationId, HookName};

use crate::clock::random;
use crate::command::Command;
#[cfg(doc)]
use crate::event::Event;
use crate::{Client, ClientError, ConnectError};

/// Each query about webhooks is answered by [`Event::Hooks`] or [`Event::QueryFailed`]. Notices and changes of webhooks
/// arrive as messages that [`crate::HookChange::from_body`] reads. They have no text for [`crate::Body::as_text`], so no
/// program takes one for the words of a member.
#[allow(clippy::missing_errors_doc, reason = "all have the errors of `Client::ask`")]
impl Client {
    /// Lists the webhooks of a group.
    pub async fn webhooks(&self, group: ConversationId) -> Result<QueryNumber, ClientError> {
        self.ask_hooks(group, HookQuery::List).await
    }

    /// Adds a webhook to a group of which the user is an admin. The answer has its secret, which nobody can look up later.
    /// The URL is [`Self::server_url`] followed by [`HookSecret::path`].
    pub async fn add_webhook(
        &self,
        group: ConversationId,
        name: HookName,
    ) -> Result<QueryNumber, ClientError> {
        let secret = HookSecret::new(*random().map_err(ConnectError::Tls)?);
        self.ask_hooks(group, HookQuery::Add(name, secret)).await
    }

    /// Removes a webhook from a group of which the user is an admin.
    pub async fn remove_webhook(
        &self,
        group: ConversationId,
        name: HookName,
    ) -> Result<QueryNumber, ClientError> {
        self.ask_hooks(group, HookQuery::Remove(name)).await
    }

    async fn ask_hooks(&self, group: ConversationId, query: HookQuery) -> Result<QueryNumber, ClientError> {
        Ok(self.call(|reply| Command::Hooks { group, query, reply }).await??)
    }
}

/// Returns the URL of the first of the servers in [`crate::Options::server`]. Every port for clients serves the HTTP API.
pub(crate) fn server_url(servers: &str) -> String {
    let first = servers.split(',').next().unwrap_or_default().trim();
    format!("https://{}", first.strip_suffix(":443").unwrap_or(first))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn url_names_the_first_server_without_the_default_port() {
        assert_eq!(server_url("chat.example.org:443, b.example.org:443"), "https://chat.example.org");
        assert_eq!(server_url("[::1]:4443"), "https://[::1]:4443");
    }
}
